package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.View;
import java.util.function.LongSupplier;

/**
 * Consensus storage that prunes a block only after the query database has. The database can thus be
 * rebuilt from it, and other members can fetch every block that this node claims to store.
 */
final class RetainingStorage extends ForwardingStorage {
  private final LongSupplier oldest;

  /** With the lowest height that the query database has or may still need. */
  RetainingStorage(ConsensusStorage storage, LongSupplier oldest) {
    super(storage);
    this.oldest = oldest;
  }

  @Override
  public void prune(View view, BlockHeight height) {
    super.prune(view, new BlockHeight(Math.min(height.value(), oldest.getAsLong())));
  }
}
