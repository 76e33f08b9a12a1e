package io.hotshot4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.RecoveredState;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.View;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The steps of {@link ConsensusStorageTck} that concern the end of an epoch. */
final class EpochChecks {
  private static final List<Bytes> ENDS = Records.ends(4);

  /** Added to a view to get the number of the closing block in it. */
  private static final long CLOSING = 100;

  private EpochChecks() {}

  /** Stores all ends but the last, between the operations that delete blocks. */
  static void keepEnds(ConsensusStorage storage, Waiting waiting) throws IOException {
    assertEquals(List.of(), storage.ends(), "no end was stored yet");
    storage.keepEnd(ENDS.get(0));
    waiting.appendSteps(storage, 1, 5);
    storage.keepEnd(ENDS.get(1));
    storage.prune(new View(5), new BlockHeight(4));
    if (storage.canBeginAnew()) {
      waiting.result("beginAnew", storage.beginAnew(Records.beginning(50)));
    }
    storage.keepEnd(ENDS.get(2));
    expectFirst(3, storage);
  }

  /** Checks the same storage after it was reopened. */
  static void expectEnds(ConsensusStorage storage) throws IOException {
    expectFirst(3, storage);
    storage.keepEnd(ENDS.get(3));
    expectFirst(4, storage);
  }

  private static void expectFirst(int count, ConsensusStorage storage) throws IOException {
    assertEquals(storage.keepsEnds() ? ENDS.subList(0, count) : List.of(), storage.ends(), "ends");
  }

  /**
   * Block 1 ends an epoch. Its closing blocks in views 2 and 3 are pruned, and those in views 4, 5
   * and 9 are not. The next epoch decides blocks in views 2 to 4 and votes in view 5.
   */
  static void crossBoundary(ConsensusStorage storage, Waiting waiting) {
    waiting.append(storage, Records.vote(1));
    for (long view : new long[] {2, 3, 4, 5, 9}) {
      waiting.append(storage, Records.only(CLOSING + view, view, Records.block(CLOSING + view)));
    }
    waiting.append(storage, Records.decide(1));
    storage.prune(new View(4), BlockHeight.GENESIS);
    waiting.appendSteps(storage, 2, 5);
    expectDecided(storage);
  }

  /** Checks the same storage after it was reopened. */
  static void expectNewEpoch(ConsensusStorage storage, RecoveredState state) {
    assertEquals(Optional.of(new BlockHeight(4)), state.lastDecided());
    expectDecided(storage);
    assertTrue(
        state.undecided().containsAll(List.of(Records.block(5), Records.block(CLOSING + 5))),
        () -> "an undecided block of view 5 is missing: " + state.undecided());
  }

  private static void expectDecided(ConsensusStorage storage) {
    for (long height = 1; height <= 4; height++) {
      assertEquals(
          Optional.of(Records.stored(height)),
          storage.decided(new BlockHeight(height)),
          "height " + height);
    }
  }
}
