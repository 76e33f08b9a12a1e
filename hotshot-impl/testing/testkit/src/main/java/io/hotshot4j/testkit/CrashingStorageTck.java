package io.hotshot4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.RecoveredState;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Checks that a {@link ConsensusStorage} survives power loss and I/O errors. It needs a medium that
 * can inject them, such as a simulated disk.
 */
public abstract class CrashingStorageTck {
  private static final int RUNS = 60;
  private static final int BATCHES = 24;

  /** A storage medium with fault injection. */
  public interface Medium {
    /** Opens the storage without recovering it. After a crash, it sees the surviving data. */
    ConsensusStorage open();

    /** Makes the nth write or sync from now fail, counting from 1. The medium remains usable. */
    void failAt(int operation);

    /** Simulates power loss: any unsynced data may be lost. The open storage is never closed. */
    void crash();
  }

  /**
   * Returns a new, empty medium.
   *
   * @param random the source for choosing which unsynced data survives a crash
   */
  protected abstract Medium medium(Random random);

  /** Returns the time limit for one operation. */
  protected Duration patience() {
    return Duration.ofSeconds(20);
  }

  @Test
  @DisplayName("A-03, C-03: a synced batch and all earlier ones survive power loss")
  void syncedBatchesSurviveACrash() throws Exception {
    for (long seed = 1; seed <= RUNS; seed++) {
      Random random = new Random(seed);
      Medium medium = medium(random);
      ConsensusStorage storage = recovered(medium);
      long synced = 0;
      long written = 1 + random.nextInt(BATCHES);
      for (long number = 1; number <= written; number++) {
        boolean sync = random.nextBoolean();
        CompletionStage<Void> stage =
            storage.append(Records.step(number), sync ? Durability.SYNCED : Durability.BUFFERED);
        if (sync) {
          new Waiting(patience()).result("an append", stage);
          synced = number;
        }
      }
      medium.crash();
      expectPast(medium, synced, written, "seed " + seed);
    }
  }

  @Test
  @DisplayName("A-01, C-07: a failed write or sync is permanent and loses no earlier data")
  void failureIsFinal() throws Exception {
    for (int operation = 1; operation <= RUNS; operation++) {
      Medium medium = medium(new Random(operation));
      ConsensusStorage storage = recovered(medium);
      medium.failAt(operation);
      List<CompletionStage<Void>> stages = new ArrayList<>();
      for (long number = 1; number <= BATCHES; number++) {
        stages.add(storage.append(Records.step(number), Durability.SYNCED));
      }
      long acknowledged = acknowledged(stages, "operation " + operation);
      medium.crash();
      expectPast(medium, acknowledged, BATCHES, "operation " + operation);
    }
  }

  @Test
  @DisplayName("C-03: the storage resumes after a crash and survives the next one")
  void goesOnAfterACrash() throws Exception {
    for (long seed = 1; seed <= RUNS / 4; seed++) {
      Medium medium = medium(new Random(seed));
      long last = 0;
      for (int crash = 0; crash < 4; crash++) {
        ConsensusStorage storage = medium.open();
        long vote = voteOf(storage.recover());
        assertTrue(vote == last || vote == last + 1, "seed " + seed + ": vote " + vote);
        last = vote + 5;
        new Waiting(patience()).appendSteps(storage, vote + 1, last);
        storage.append(Records.step(last + 1), Durability.BUFFERED);
        medium.crash();
      }
      expectPast(medium, last, last + 1, "seed " + seed);
    }
  }

  @Test
  @DisplayName("C-03, C-07: power loss leaves the last stored snapshot or the one being written")
  void snapshotsSurviveACrash() throws Exception {
    boolean fails = true;
    for (int operation = 1; fails && operation <= RUNS; operation++) {
      String context = "operation " + operation;
      Medium medium = medium(new Random(operation));
      ConsensusStorage storage = recovered(medium);
      storage.keepSnapshot(Records.snapshot(1));
      boolean keeps = storage.snapshot().isPresent();
      medium.failAt(operation);
      fails = keeps && !isKept(storage, 2);
      if (fails) {
        new Waiting(patience())
            .result(
                context + ": an append after a failed snapshot",
                storage.append(Records.step(1), Durability.SYNCED));
      }
      medium.crash();
      ConsensusStorage again = recovered(medium);
      Optional<Bytes> found = again.snapshot();
      if (keeps) {
        assertTrue(
            found.equals(Optional.of(Records.snapshot(2)))
                || fails && found.equals(Optional.of(Records.snapshot(1))),
            () -> context + ": found neither the new snapshot nor the previous one: " + found);
      } else {
        assertEquals(Optional.empty(), found, context);
      }
      again.close();
    }
  }

  @Test
  @DisplayName("power loss leaves the synced files of a snapshot store")
  void snapshotFilesSurviveACrash() throws Exception {
    for (int seed = 0; seed < RUNS; seed++) {
      Medium medium = medium(new Random(seed));
      ConsensusStorage storage = recovered(medium);
      SnapshotStoreChecks.write(storage);
      medium.crash();
      try (ConsensusStorage again = recovered(medium)) {
        SnapshotStoreChecks.expectContent(again);
      }
    }
  }

  @Test
  @DisplayName("C-03, C-07: power loss leaves all stored ends, and no part of another")
  void endsSurviveACrash() throws Exception {
    List<Bytes> ends = Records.ends(3);
    int kept = 0;
    for (int operation = 1; kept < ends.size() && operation <= RUNS; operation++) {
      Medium medium = medium(new Random(operation));
      ConsensusStorage storage = recovered(medium);
      if (!storage.keepsEnds()) {
        storage.close();
        return;
      }
      medium.failAt(operation);
      kept = keep(storage, ends);
      medium.crash();
      try (ConsensusStorage again = recovered(medium)) {
        int found = again.ends().size();
        String context = "operation " + operation + ": kept " + kept + " ends, found " + found;
        assertTrue(found == kept || found == kept + 1 && found <= ends.size(), context);
        for (Bytes end : ends.subList(found, ends.size())) {
          again.keepEnd(end);
        }
        assertEquals(ends, again.ends(), context);
      }
    }
  }

  /** Returns how many were stored before the first failure. */
  private static int keep(ConsensusStorage storage, List<Bytes> ends) {
    for (int i = 0; i < ends.size(); i++) {
      try {
        storage.keepEnd(ends.get(i));
      } catch (IOException _) {
        return i;
      }
    }
    return ends.size();
  }

  @Test
  @DisplayName("C-03: beginAnew is atomic, whenever power is lost")
  void beginningAnewIsOneStep() throws Exception {
    for (int operation = 1; operation <= RUNS; operation++) {
      String context = "operation " + operation;
      Medium medium = medium(new Random(operation));
      ConsensusStorage storage = recovered(medium);
      if (!storage.canBeginAnew()) {
        storage.close();
        return;
      }
      new Waiting(patience()).appendSteps(storage, 1, 5);
      medium.failAt(1 + operation % 6);
      boolean begun = acknowledged(List.of(storage.beginAnew(Records.beginning(50))), context) == 1;
      medium.crash();
      ConsensusStorage again = medium.open();
      RecoveredState state = again.recover();
      long last = state.lastDecided().map(BlockHeight::value).orElse(0L);
      assertTrue(last == 50 || last == 4 && !begun, context + ": decided up to " + last);
      assertEquals(Optional.of(Records.safety(5)), state.safetyRecord(), context);
      for (long height : new long[] {1, 4, 50}) {
        assertEquals(
            height <= last && (last == 4 || height == 50),
            again.decided(new BlockHeight(height)).isPresent(),
            context + ", height " + height);
      }
      again.close();
    }
  }

  private static ConsensusStorage recovered(Medium medium) throws IOException {
    ConsensusStorage storage = medium.open();
    storage.recover();
    return storage;
  }

  private static boolean isKept(ConsensusStorage storage, long number) {
    try {
      storage.keepSnapshot(Records.snapshot(number));
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private long acknowledged(List<CompletionStage<Void>> stages, String context) {
    long acknowledged = 0;
    boolean failed = false;
    for (CompletionStage<Void> stage : stages) {
      Waiting waiting = new Waiting(patience());
      assertTrue(
          waiting.happens(() -> stage.toCompletableFuture().isDone()),
          context + ": an append does not complete");
      if (stage.toCompletableFuture().isCompletedExceptionally()) {
        failed = true;
      } else {
        assertTrue(!failed, context + ": an append succeeded after an earlier one failed");
        acknowledged++;
      }
    }
    return acknowledged;
  }

  /** The state after some first batches: all that were synced, and perhaps more. */
  private static void expectPast(Medium medium, long synced, long written, String context)
      throws Exception {
    ConsensusStorage storage = medium.open();
    RecoveredState state = storage.recover();
    long vote = voteOf(state);
    assertTrue(
        vote >= synced,
        context + ": recovered vote " + vote + ", but the last synced vote was " + synced);
    assertTrue(
        vote <= written,
        context + ": recovered vote " + vote + ", but the last written vote was " + written);
    long decided = state.lastDecided().map(BlockHeight::value).orElse(0L);
    // The blocks of a batch may be ahead of its safety record, never behind it.
    assertTrue(
        decided >= Math.max(0, vote - 1),
        context + ": recovered vote " + vote + ", but the decided height is only " + decided);
    assertTrue(
        decided < Math.max(1, written),
        context + ": recovered an unwritten decision at height " + decided);
    for (long height = 1; height <= decided; height++) {
      assertEquals(
          Optional.of(Records.stored(height)),
          storage.decided(new BlockHeight(height)),
          context + ", height " + height);
    }
    if (vote > 0 || !state.undecided().isEmpty()) {
      assertEquals(List.of(Records.block(decided + 1)), state.undecided(), context);
    }
    storage.close();
  }

  private static long voteOf(RecoveredState state) {
    return state
        .safetyRecord()
        .map(record -> Long.parseLong(record.utf8().substring("safety record ".length())))
        .orElse(0L);
  }
}
