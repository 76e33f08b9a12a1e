package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.app.SnapshotVerifier;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.support.internal.chain.SnapshotWithAttachment;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/** A tally with streamed snapshots: the state, then chunks of filler that depends on it. */
class StreamedTally extends Tally implements StreamingSnapshotApplication {
  final AtomicInteger open = new AtomicInteger();
  Bytes attachment = Bytes.EMPTY;
  private final List<Integer> lengths;

  /** With chunks that are longer and shorter than a frame. */
  StreamedTally() {
    this(List.of(MAX_CHUNK_BYTES, 1, 300_000));
  }

  StreamedTally(List<Integer> lengths) {
    this.lengths = lengths;
  }

  Bytes chunk(State of, int index) {
    if (index == 0) {
      return new CanonicalWriter(40).hash(of.digest()).i64(of.count()).toBytes();
    }
    byte[] filler = new byte[lengths.get(index - 1)];
    for (int i = 0; i < filler.length; i += 1_000) {
      filler[i] = (byte) (of.count() + index + i / 1_000);
    }
    return Bytes.wrap(filler);
  }

  private static State decode(Bytes first) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(first);
    return new State(reader.hash(), reader.i64());
  }

  @Override
  public SnapshotChunks openSnapshot(DecidedBlock at) {
    State fixed = state;
    snapshots.incrementAndGet();
    open.incrementAndGet();
    SnapshotChunks chunks =
        new SnapshotChunks() {
          private int next;

          @Override
          public Optional<Bytes> next() {
            return next > lengths.size() ? Optional.empty() : Optional.of(produce(fixed, next++));
          }

          @Override
          public void close() {
            open.decrementAndGet();
          }
        };
    return SnapshotWithAttachment.attach(attachment, chunks);
  }

  Bytes produce(State of, int index) {
    return chunk(of, index);
  }

  @Override
  public SnapshotVerifier snapshotVerifier(Hash commitment) {
    return new SnapshotVerifier() {
      private State claimed = State.EMPTY;
      private int next;

      @Override
      public boolean accept(Bytes chunk) throws DecodeException {
        claimed = next == 0 ? decode(chunk) : claimed;
        if (!claimed.commitment().equals(commitment) || !chunk.equals(chunk(claimed, next))) {
          throw new DecodeException("chunk " + next + " is wrong");
        }
        return ++next > lengths.size();
      }
    };
  }

  @Override
  public CompletionStage<Void> restore(Block at, SnapshotChunks chunks) {
    restores.incrementAndGet();
    attachment = SnapshotWithAttachment.of(chunks);
    try {
      State restored = decode(chunks.next().orElseThrow());
      for (int index = 1; index <= lengths.size(); index++) {
        chunks.next().orElseThrow();
      }
      assertEquals(Optional.empty(), chunks.next());
      state = restored;
      height = at.height().value();
      restoredAt = height;
      return CompletableFuture.completedStage(null);
    } catch (IOException | DecodeException e) {
      return CompletableFuture.failedStage(e);
    }
  }
}
