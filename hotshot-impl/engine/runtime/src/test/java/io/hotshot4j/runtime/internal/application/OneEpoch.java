package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import java.util.Optional;

/** The rules of a network that never changes. */
public record OneEpoch(Genesis genesis) implements EpochEndEligibility {
  @Override
  public Membership after(Block parent) {
    return Membership.of(genesis);
  }

  @Override
  public Optional<NextEpoch> endToPropose(Epoch epoch, StateRef parentState) {
    return Optional.empty();
  }

  @Override
  public Optional<Objection> objectionToEnd(Block ending, StateRef parentState) {
    return Optional.of(new Objection("this network does not change", true));
  }
}
