package io.hotshot4j.sim.world;

import io.hotshot4j.core.Effect;
import io.hotshot4j.core.internal.InternalEffect;
import java.util.ArrayList;
import java.util.List;

/**
 * The internal effects that simulated nodes skip, each with its reason. They are not crash points
 * and do not enter a run's fingerprint. A new effect fails to compile here until it is classified.
 */
enum Unsimulated implements InternalEffect.Visitor {
  VISITOR;

  static List<Effect> removeFrom(List<Effect> effects) {
    List<Effect> simulated = new ArrayList<>(effects.size());
    for (Effect effect : effects) {
      if (effect instanceof InternalEffect.Carrier carrier) {
        carrier.effect().accept(VISITOR);
      } else {
        simulated.add(effect);
      }
    }
    return simulated;
  }

  @Override
  public void onTrustQc(InternalEffect.TrustQc effect) {
    // Simulated nodes verify their own certificates like any others.
  }

  @Override
  public void onEnterView(InternalEffect.EnterView effect) {
    // The simulated pool forwards on every NextProposer.
  }

  @Override
  public void onHalt(InternalEffect.Halt effect) {
    // The node keeps running, so that the checkers see what it signs.
  }
}
