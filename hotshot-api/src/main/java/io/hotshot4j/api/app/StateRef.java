package io.hotshot4j.api.app;

import io.hotshot4j.api.types.Hash;
import org.jspecify.annotations.Nullable;

/**
 * The application's handle for the state after a block. The engine passes it back as the parent
 * state of the block's children, so it never has to copy state for competing branches.
 *
 * @param commitment the state commitment that the block's header must contain
 * @param reference an object of the application's choice; it may be null for the last decided
 *     block, as after a restart, when the state of the last decided block is the one that {@code
 *     onDecide} produced
 */
public record StateRef(Hash commitment, @Nullable Object reference) {
  /** Returns a handle that consists only of a commitment. */
  public static StateRef of(Hash commitment) {
    return new StateRef(commitment, null);
  }
}
