package io.hotshot4j.examples.sequencer.members;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.query.store.ForgettingSequencer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** The application of a node that prunes blocks or starts from a snapshot. */
public final class SnapshotMembersApplication extends MembersApplication
    implements SnapshotApplication {
  private final ForgettingSequencer blocks;

  /** Creates the application. */
  public SnapshotMembersApplication(
      Genesis genesis, ForgettingSequencer blocks, StoredMembers stored, Members members) {
    super(genesis, blocks, stored, members);
    this.blocks = blocks;
  }

  /** Fails at the engine's fallback block, which commits to neither the tree nor the members. */
  @Override
  public CompletionStage<Bytes> snapshot(DecidedBlock at) {
    return blocks
        .snapshot(at)
        .thenApply(
            tree -> {
              try {
                return snapshotOf(at.block(), tree);
              } catch (DecodeException e) {
                throw new CompletionException(e);
              }
            });
  }

  @Override
  public CompletionStage<Hash> restore(Block at, Bytes snapshot) {
    try {
      MembersState state = verified(at, snapshot);
      return blocks
          .restore(at, MembersSnapshot.tree(snapshot))
          .thenApply(
              commitment -> {
                restored(at, state);
                return commitment;
              });
    } catch (DecodeException e) {
      return CompletableFuture.failedStage(e);
    }
  }
}
