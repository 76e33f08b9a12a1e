package io.hotshot4j.l1;

import io.hotshot4j.api.types.Committee;
import java.util.Optional;

/**
 * Supplies an application with signed batches of L1 messages ({@link L1Entry}) for the blocks that
 * it builds. No method may block.
 */
@FunctionalInterface
public interface L1Source {
  /**
   * A source that never supplies an entry, for a node that does not read L1. Such a node still
   * validates the entries in other leaders' blocks.
   */
  L1Source NONE = (_, _) -> Optional.empty();

  /**
   * Returns a signed batch of L1 messages for the block being built, which {@link L1Rules} accepts
   * for these arguments; empty if there is none.
   *
   * @param parent how far the chain had read L1 after that block's parent
   * @param committee the members of that block's epoch
   */
  Optional<L1Entry> entry(Optional<L1Position> parent, Committee committee);

  /**
   * Tells this source how far the chain has read L1 as of the last decided block. The application
   * calls this when it starts, after it has restored a snapshot, and whenever the position moves.
   */
  default void onDecided(Optional<L1Position> position) {}
}
