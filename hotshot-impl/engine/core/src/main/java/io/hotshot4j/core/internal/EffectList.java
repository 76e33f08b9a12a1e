package io.hotshot4j.core.internal;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The list of effects that a replica step returns. As a list it contains only the public effects,
 * so callers written for earlier releases meet no new type. It also records the internal effects
 * and their positions among the public ones.
 */
@SuppressWarnings("serial")
public final class EffectList<E> extends ArrayList<E> {
  private record IndexedEffect(int before, InternalEffect effect) {}

  private final List<IndexedEffect> internal = new ArrayList<>(0);

  /** Appends an internal effect. */
  public void addInternal(InternalEffect effect) {
    internal.add(new IndexedEffect(size(), effect));
  }

  /** Executes all effects in the order in which they were added, until the node has halted. */
  public void execute(
      Consumer<E> publicly, InternalEffect.Visitor visitor, BooleanSupplier halted) {
    int next = 0;
    int nextInternal = 0;
    while (next + nextInternal < size() + internal.size() && !halted.getAsBoolean()) {
      if (nextInternal < internal.size() && internal.get(nextInternal).before() == next) {
        internal.get(nextInternal++).effect().accept(visitor);
      } else {
        publicly.accept(get(next++));
      }
    }
  }
}
