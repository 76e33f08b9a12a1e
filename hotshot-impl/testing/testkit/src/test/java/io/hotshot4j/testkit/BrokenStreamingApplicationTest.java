package io.hotshot4j.testkit;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.app.SnapshotVerifier;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each check of the streaming kit finds something, and only what it is about. */
class BrokenStreamingApplicationTest {
  enum StreamDefect implements Defect {
    NONE,
    READS_THE_LIVE_STATE("chunksDependOnTheStateAlone"),
    ADVANCES_ON_REJECTION("verifierAcceptsOnlyTheNextChunk"),
    VERIFIES_ONLY_THE_FIRST_CHUNK(
        "verifierAcceptsOnlyTheNextChunk", "alteredSnapshotLeavesTheState"),
    RESTORES_IN_PLACE("failedRestoreLeavesTheState"),
    KEEPS_ITS_OLD_HEIGHT("startsAtTheSnapshot");

    private final Set<String> foundBy;

    StreamDefect(String... foundBy) {
      this.foundBy = Set.of(foundBy);
    }

    @Override
    public Set<String> foundBy() {
      return foundBy;
    }
  }

  /** Counts transactions. A snapshot is the commitment, then the count. */
  private static final class Count implements StreamingSnapshotApplication {
    private final StreamDefect defect;
    private long count;
    private BlockHeight height = BlockHeight.GENESIS;

    Count(StreamDefect defect) {
      this.defect = defect;
    }

    private static Hash hash(Bytes bytes) {
      return new CanonicalWriter(8).raw(bytes).sha256();
    }

    private Hash after(Payload payload) {
      return hash(Bytes.ofLong(count + payload.transactions().size()));
    }

    @Override
    public BlockHeight onStart(BlockHeight lastDecided) {
      return height;
    }

    @Override
    public CompletionStage<BlockDraft> build(BuildContext context) {
      Payload payload = Payload.of(context.pending());
      return CompletableFuture.completedStage(new BlockDraft(payload, after(payload), Bytes.EMPTY));
    }

    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      return CompletableFuture.completedStage(Verdict.accept(StateRef.of(after(block.payload()))));
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      count += block.payload().transactions().size();
      height = block.height();
      return CompletableFuture.completedStage(null);
    }

    @Override
    public SnapshotChunks openSnapshot(DecidedBlock at) {
      long fixed = count;
      AtomicInteger next = new AtomicInteger();
      return () -> {
        Bytes state = Bytes.ofLong(defect == StreamDefect.READS_THE_LIVE_STATE ? count : fixed);
        return Stream.of(Bytes.wrap(hash(state).toByteArray()), state)
            .skip(next.getAndIncrement())
            .findFirst();
      };
    }

    @Override
    public SnapshotVerifier snapshotVerifier(Hash commitment) {
      AtomicInteger next = new AtomicInteger();
      return chunk -> {
        boolean isRight =
            next.get() == 0
                ? chunk.equals(Bytes.wrap(commitment.toByteArray()))
                : hash(chunk).equals(commitment)
                    || defect == StreamDefect.VERIFIES_ONLY_THE_FIRST_CHUNK;
        if (!isRight) {
          next.addAndGet(defect == StreamDefect.ADVANCES_ON_REJECTION ? 1 : 0);
          throw new DecodeException("wrong chunk");
        }
        return next.incrementAndGet() == 2;
      };
    }

    @Override
    public CompletionStage<Void> restore(Block at, SnapshotChunks chunks) {
      try {
        chunks.next();
        count = defect == StreamDefect.RESTORES_IN_PLACE ? 0 : count;
        count = chunks.next().orElseThrow().toLong();
        height = defect == StreamDefect.KEEPS_ITS_OLD_HEIGHT ? height : at.height();
        return CompletableFuture.completedStage(null);
      } catch (IOException e) {
        return CompletableFuture.failedStage(e);
      }
    }
  }

  @ExtendWith(Kit.Resolver.class)
  static class App extends StreamingSnapshotApplicationTck {
    private final StreamDefect defect;

    App(StreamDefect defect) {
      this.defect = defect;
    }

    @Override
    protected StreamingSnapshotApplication application() {
      return new Count(defect);
    }

    @Override
    protected Object state(Application application) {
      return ((Count) application).count;
    }
  }

  @ParameterizedTest
  @EnumSource
  void defectIsFoundByTheRightChecks(StreamDefect defect) {
    Kit.expect(App.class, defect);
  }
}
