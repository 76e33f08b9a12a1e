package io.hotshot4j.runtimesim.app;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.app.SnapshotVerifier;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.runtimesim.app.History.Seen;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The same checks for an application whose snapshots have chunks. */
class CheckedStreamingApplication extends CheckedApplication
    implements StreamingSnapshotApplication {
  private final StreamingSnapshotApplication application;

  CheckedStreamingApplication(
      StreamingSnapshotApplication application, Member<?> member, History history) {
    super(application, member, history);
    this.application = application;
  }

  @Override
  public SnapshotChunks openSnapshot(DecidedBlock at) {
    long height = at.height().value();
    return new CheckedChunks(
        height,
        call("openSnapshot", height, () -> application.openSnapshot(at)),
        verifier(at.block().header().stateCommitment()));
  }

  private SnapshotVerifier verifier(Hash commitment) {
    return call(
        "snapshotVerifier", member.height(), () -> application.snapshotVerifier(commitment));
  }

  @Override
  public SnapshotVerifier snapshotVerifier(Hash stateCommitment) {
    SnapshotVerifier verifier = verifier(stateCommitment);
    return chunk -> {
      member.onChunk();
      return verifier.accept(chunk);
    };
  }

  @Override
  public CompletionStage<Void> restore(Block at, SnapshotChunks chunks) {
    long height = at.height().value();
    member.note("restores the snapshot of height " + height);
    // Read here, because the application's own threads must not touch the simulated disk.
    ArrayDeque<Bytes> all = new ArrayDeque<>();
    try {
      for (var chunk = chunks.next(); chunk.isPresent(); chunk = chunks.next()) {
        all.add(chunk.get());
      }
    } catch (IOException e) {
      return CompletableFuture.failedStage(e);
    }
    SnapshotChunks copy = () -> Optional.ofNullable(all.poll());
    result("restore", height, () -> application.restore(at, copy).thenApply(_ -> true));
    onRestored(height);
    return CompletableFuture.completedStage(null);
  }

  /** Requires a snapshot to pass the application's verifier, and to be equal on all nodes. */
  private final class CheckedChunks implements SnapshotChunks {
    private final long height;
    private final SnapshotChunks chunks;
    private final SnapshotVerifier verifier;
    private int index;
    private boolean isComplete;

    CheckedChunks(long height, SnapshotChunks chunks, SnapshotVerifier verifier) {
      this.height = height;
      this.chunks = chunks;
      this.verifier = verifier;
    }

    @Override
    public Optional<Bytes> next() {
      Optional<Bytes> chunk = call("SnapshotChunks.next", height, chunks::next);
      if (chunk.isEmpty() != isComplete) {
        broke(
            isComplete
                ? "follows the verifier's last one"
                : "is missing, but the verifier expects it");
      } else if (chunk.isPresent()) {
        isComplete = call("SnapshotVerifier.accept", height, () -> check(chunk.get()));
        index++;
      }
      return chunk;
    }

    private boolean check(Bytes chunk) {
      if (chunk.length() > MAX_CHUNK_BYTES) {
        broke("has " + chunk.length() + " bytes, but the limit is " + MAX_CHUNK_BYTES);
      }
      Hash hash = Sha256.hash(chunk);
      Seen<Hash> first =
          history.chunks.putIfAbsent(
              new History.Chunk(height, index), new Seen<>(member.index(), hash));
      if (first != null && !first.value().equals(hash)) {
        broke("differs from that of node " + first.node());
      }
      try {
        return verifier.accept(chunk);
      } catch (DecodeException e) {
        broke("is rejected by the verifier: " + e.getMessage());
        return false;
      }
    }

    private void broke(String how) {
      member.broke(Rule.CHUNKS, height, "chunk " + index + " " + how);
    }

    @Override
    public void close() {
      chunks.close();
    }
  }
}
