package io.hotshot4j.node.members;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** Adds changes of members to an application that takes snapshots in one piece. */
final class SnapshotMembersApplication extends MembersApplication implements SnapshotApplication {
  private final SnapshotApplication inner;
  private final ChainFormat format;

  SnapshotMembersApplication(SnapshotApplication inner, Host host) {
    super(inner, host);
    this.inner = inner;
    this.format = host.format();
  }

  @Override
  public boolean canSnapshot(Block at) {
    return MembersSnapshotCodec.isPossibleAt(format, at) && inner.canSnapshot(at);
  }

  /**
   * Returns the application's snapshot with the members' state added. Fails at an empty block that
   * the engine has built in place of the application, because its header does not commit to the
   * members.
   */
  @Override
  public CompletionStage<Bytes> snapshot(DecidedBlock at) {
    return inner.snapshot(innerOf(at)).thenApply(own -> completed(at.block(), own));
  }

  private Bytes completed(Block at, Bytes own) {
    try {
      Bytes snapshot = MembersSnapshotCodec.join(own, stateAt(at));
      if (format == ChainFormat.GENERAL || own.isEmpty()) {
        MembersSnapshotCodec.split(format, at, snapshot, epochs());
      }
      return snapshot;
    } catch (DecodeException e) {
      throw new CompletionException(e);
    }
  }

  @Override
  public CompletionStage<Void> checkSnapshot(Block at, Bytes snapshot) {
    try {
      return inner.checkSnapshot(
          at, MembersSnapshotCodec.split(format, at, snapshot, epochs()).own());
    } catch (DecodeException e) {
      return CompletableFuture.failedStage(e);
    }
  }

  @Override
  public Optional<Hash> snapshotCommitment(Block at, Bytes snapshot) throws DecodeException {
    return inner.snapshotCommitment(
        at, MembersSnapshotCodec.split(format, at, snapshot, epochs()).own());
  }

  @Override
  public CompletionStage<Hash> restore(Block at, Bytes snapshot) {
    try {
      MembersSnapshotCodec.Decoded parts =
          MembersSnapshotCodec.split(format, at, snapshot, epochs());
      return inner
          .restore(at, parts.own())
          .thenApply(commitment -> {
            if (commitment.equals(at.header().stateCommitment())) {
              restored(at, parts.state());
            }
            return commitment;
          });
    } catch (DecodeException e) {
      return CompletableFuture.failedStage(e);
    }
  }
}
