package io.hotshot4j.settlement;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.node.internal.CertifiedSettlementTree;
import io.hotshot4j.node.internal.SettlementTreeFiles;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * A {@link TreeApplication} that appends the quorum-signed Merkle tree of blocks to the
 * application's snapshots, and rejects snapshots that lack it.
 */
final class SnapshotTreeApplication extends TreeApplication implements SnapshotApplication {
  private final SnapshotApplication inner;

  SnapshotTreeApplication(
      SnapshotApplication inner, ConsensusStorage storage, SettlementTreeFiles files) {
    super((DispersedApplication) inner, storage, files);
    this.inner = inner;
  }

  @Override
  public boolean canSnapshot(Block at) {
    return inner.canSnapshot(at);
  }

  @Override
  public CompletionStage<Bytes> snapshot(DecidedBlock at) {
    return inner
        .snapshot(at)
        .thenCompose(own ->
            tree().certifier().certify(at.height().value()).thenApply(it -> it.appendedTo(own)));
  }

  @Override
  public CompletionStage<Void> checkSnapshot(Block at, Bytes snapshot) {
    return split(at, snapshot).thenCompose(parts -> inner.checkSnapshot(at, parts.own()));
  }

  @Override
  public Optional<Hash> snapshotCommitment(Block at, Bytes snapshot) throws DecodeException {
    return inner.snapshotCommitment(
        at, CertifiedSettlementTree.split(at, snapshot, tree().epochs()).own());
  }

  @Override
  public CompletionStage<Hash> restore(Block at, Bytes snapshot) {
    return split(at, snapshot).thenCompose(parts -> restore(at, parts));
  }

  private CompletionStage<Hash> restore(Block at, CertifiedSettlementTree.SplitSnapshot parts) {
    return inner
        .restore(at, parts.own())
        .thenApply(commitment -> {
          if (commitment.equals(at.header().stateCommitment())) {
            tree().adopt(parts.tree());
          }
          return commitment;
        });
  }

  private CompletionStage<CertifiedSettlementTree.SplitSnapshot> split(Block at, Bytes snapshot) {
    try {
      return CompletableFuture.completedStage(
          CertifiedSettlementTree.split(at, snapshot, tree().epochs()));
    } catch (DecodeException e) {
      return CompletableFuture.failedStage(e);
    }
  }
}
