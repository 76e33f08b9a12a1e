package io.hotshot4j.node.members;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.app.SnapshotVerifier;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.support.internal.chain.SnapshotWithAttachment;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Adds changes of members to an application that streams snapshots. Its chunks stay unchanged. */
final class StreamingMembersApplication extends MembersApplication
    implements StreamingSnapshotApplication {
  private final StreamingSnapshotApplication inner;
  private final ChainFormat format;

  StreamingMembersApplication(StreamingSnapshotApplication inner, Host host) {
    super(inner, host);
    this.inner = inner;
    this.format = host.format();
  }

  @Override
  public SnapshotChunks openSnapshot(DecidedBlock at) throws IOException {
    Bytes rest;
    try {
      rest = MembersSnapshotCodec.of(Bytes.EMPTY, stateAt(at.block()));
      MembersSnapshotCodec.readRest(format, at.block(), rest, epochs());
    } catch (DecodeException e) {
      throw new IOException(e.getMessage(), e);
    }
    if (rest.length() > SnapshotWithAttachment.MAX_BYTES) {
      throw new IOException(
          "the members' state has %d bytes, but at most %d are allowed"
              .formatted(rest.length(), SnapshotWithAttachment.MAX_BYTES));
    }
    return SnapshotWithAttachment.attach(rest, inner.openSnapshot(innerOf(at)));
  }

  @Override
  public long snapshotBytes() {
    return inner.snapshotBytes();
  }

  @Override
  public SnapshotVerifier snapshotVerifier(Hash stateCommitment) {
    return inner.snapshotVerifier(stateCommitment);
  }

  @Override
  public CompletionStage<Void> restore(Block at, SnapshotChunks chunks) {
    try {
      MembersState state =
          MembersSnapshotCodec.readRest(format, at, SnapshotWithAttachment.of(chunks), epochs());
      return inner.restore(at, chunks).thenRun(() -> restored(at, state));
    } catch (DecodeException e) {
      return CompletableFuture.failedStage(e);
    }
  }
}
