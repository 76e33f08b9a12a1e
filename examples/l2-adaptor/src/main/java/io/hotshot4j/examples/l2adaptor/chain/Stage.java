package io.hotshot4j.examples.l2adaptor.chain;

import java.util.Optional;

/**
 * What a derivation remembers of earlier blocks.
 *
 * @param used whether the rollup has had a transaction under rules 1
 * @param activation the activation of rules 2, if there was one
 */
public record Stage(boolean used, Optional<Activation> activation) {
  /** The stage at the rollup's first height: anyone may activate rules 2. */
  public static final Stage NEW = new Stage(false, Optional.empty());

  /** The stage of a rollup under rules 1: only its contract's deployer may activate rules 2. */
  public static final Stage USED = new Stage(true, Optional.empty());

  /** Returns the stage after an activation. */
  public static Stage active(Activation activation) {
    return new Stage(false, Optional.of(activation));
  }
}
