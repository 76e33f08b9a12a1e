package io.hotshot4j.node;

import io.hotshot4j.api.app.DurableApplication;
import io.hotshot4j.api.app.DurableState;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.storage.RecoveredState;
import io.hotshot4j.api.types.BlockHeight;
import java.io.IOException;

/**
 * Refuses a start on a database that is ahead of the log, if an extension keeps state of its own.
 * That state would lack the blocks in between. The check runs when the engine opens the storage,
 * which is before any snapshot could replace the database.
 */
final class DatabaseGuard extends ForwardingStorage {
  private final DurableApplication application;
  private final NodeExtension extension;

  DatabaseGuard(ConsensusStorage storage, DurableApplication application, NodeExtension extension) {
    super(storage);
    this.application = application;
    this.extension = extension;
  }

  @Override
  public RecoveredState recover() throws IOException {
    RecoveredState state = super.recover();
    BlockHeight last = state.lastDecided().orElse(BlockHeight.GENESIS);
    BlockHeight height = application.durableState().map(DurableState::height).orElse(last);
    // With a stored snapshot, the node may have stopped while it was restoring that.
    if (height.isAfter(last) && snapshot().isEmpty()) {
      throw new NodeException(
          ("the application's database is at height %s and the log at %s, but the node cannot"
                  + " continue from the database, because %s keeps state of its own. Nothing was"
                  + " changed. Restore the state directory, or start with an empty database")
              .formatted(height, last, extension.getClass().getSimpleName()));
    }
    return state;
  }
}
