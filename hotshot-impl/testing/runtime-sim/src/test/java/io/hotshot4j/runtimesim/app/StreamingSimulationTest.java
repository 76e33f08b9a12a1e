package io.hotshot4j.runtimesim.app;

import static org.junit.jupiter.api.Assertions.assertTrue;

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
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StreamingSimulationTest {
  enum Flaw {
    NONE,
    STALE,
    ENDS_EARLY,
    TOO_LONG,
    VARIES,
    RESTORES_ONLY_THE_HEIGHT
  }

  /** Its snapshot has the count in each of three chunks. */
  private static final class Chunked extends Counter implements StreamingSnapshotApplication {
    private final Flaw flaw;
    private final int instance;

    Chunked(Flaw flaw, int instance) {
      super(Defect.NONE);
      this.flaw = flaw;
      this.instance = instance;
    }

    @Override
    public SnapshotChunks openSnapshot(DecidedBlock at) {
      Bytes chunk =
          new CanonicalWriter(12)
              .i64(flaw == Flaw.STALE ? count - 1 : count)
              .i32(flaw == Flaw.VARIES ? instance : 0)
              .toBytes();
      int chunks = flaw == Flaw.ENDS_EARLY ? 2 : flaw == Flaw.TOO_LONG ? 4 : 3;
      ArrayDeque<Bytes> left = new ArrayDeque<>(Collections.nCopies(chunks, chunk));
      return () -> Optional.ofNullable(left.poll());
    }

    @Override
    public SnapshotVerifier snapshotVerifier(Hash state) {
      AtomicInteger accepted = new AtomicInteger();
      return chunk -> {
        if (!commitment(new CanonicalReader(chunk).i64()).equals(state)) {
          throw new DecodeException("another count");
        }
        return accepted.incrementAndGet() == 3;
      };
    }

    @Override
    public CompletionStage<Void> restore(Block at, SnapshotChunks chunks) {
      try {
        if (flaw != Flaw.RESTORES_ONLY_THE_HEIGHT) {
          count = chunks.next().orElseThrow().slice(0, Long.BYTES).toLong();
        }
        height = at.height().value();
        return CompletableFuture.completedStage(null);
      } catch (IOException e) {
        return CompletableFuture.failedStage(e);
      }
    }
  }

  private static ApplicationSimulation<Chunked> simulation(Flaw flaw) {
    AtomicInteger instances = new AtomicInteger();
    return ApplicationSimulation.of(() -> new Chunked(flaw, instances.incrementAndGet()))
        .initialState(Counter.commitment(0))
        .state(counter -> counter.count);
  }

  @Test
  void aSnapshotIsRestoredAfterAPowerLossDuringItsDownload() {
    List<String> log = new ArrayList<>();
    simulation(Flaw.NONE).seeds(1, Integer.getInteger("rtsim.applications", 1)).log(log::add).run();
    assertTrue(
        log.stream()
            .dropWhile(line -> !line.endsWith("is downloading a snapshot"))
            .anyMatch(line -> line.contains("restores the snapshot")));
  }

  @ParameterizedTest
  @CsvSource({
    "STALE, CHUNKS, chunk 0 is rejected by the verifier: another count",
    "ENDS_EARLY, CHUNKS, chunk 2 is missing",
    "TOO_LONG, CHUNKS, chunk 3 follows",
    "VARIES, CHUNKS, chunk 0 differs from that of node",
    "RESTORES_ONLY_THE_HEIGHT, A5, after restore its state is"
  })
  void aFlawIsNamed(Flaw flaw, Rule rule, String detail) {
    StateMachineSimulationTest.assertBreaks(rule, detail, simulation(flaw));
  }
}
