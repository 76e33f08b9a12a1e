package io.hotshot4j.node.members;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.app.SnapshotVerifier;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Adds changes of members to an application that streams snapshots. Its chunks stay unchanged. */
final class StreamingMembersApplication extends MembersApplication
    implements StreamingSnapshotApplication {
  private final StreamingSnapshotApplication inner;

  StreamingMembersApplication(StreamingSnapshotApplication inner, Host host) {
    super(inner, host);
    this.inner = inner;
  }

  @Override
  public SnapshotChunks openSnapshot(DecidedBlock at) throws IOException {
    try {
      verified(at.block(), Bytes.EMPTY);
    } catch (DecodeException e) {
      throw new IOException(e.getMessage(), e);
    }
    return inner.openSnapshot(innerOf(at));
  }

  @Override
  public SnapshotVerifier snapshotVerifier(Hash stateCommitment) {
    return inner.snapshotVerifier(stateCommitment);
  }

  @Override
  public CompletionStage<Void> restore(Block at, SnapshotChunks chunks) {
    try {
      MembersState state = verified(at, Bytes.EMPTY);
      return inner.restore(at, chunks).thenRun(() -> restored(at, state));
    } catch (DecodeException e) {
      return CompletableFuture.failedStage(e);
    }
  }
}
