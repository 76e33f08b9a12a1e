package io.hotshot4j.core;

import io.hotshot4j.core.internal.InternalEffect;

/** Holds an internal effect, which only visitors that implement its visitor receive. */
record CarriedEffect(InternalEffect effect) implements Effect, InternalEffect.Carrier {
  @Override
  public void accept(Visitor visitor) {
    if (visitor instanceof InternalEffect.Visitor internal) {
      effect.accept(internal);
    }
  }
}
