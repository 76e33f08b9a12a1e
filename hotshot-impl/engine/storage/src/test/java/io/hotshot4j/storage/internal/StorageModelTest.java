package io.hotshot4j.storage.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.RecoveredState;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.View;
import io.hotshot4j.storage.MemoryStorage;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

/** The durable storage does what the one in memory does, whatever is done to both. */
class StorageModelTest {
  private static final int ACTIONS = 11;

  /** Both storages and what has been put into them. */
  private static final class Pair {
    private final MemoryStorage model = MemoryStorage.create(0);
    private SimulatedDisk disk = new SimulatedDisk();
    private ConsensusStorage real = DiskStorage.open(disk, 400, () -> 3);
    private final TreeSet<Long> undecided = new TreeSet<>();
    private final TreeMap<Long, Long> decided = new TreeMap<>();
    private boolean superseded;
    private long blocks;
    private long height;

    /** The bits in which the view of a block differs from its number. */
    private final long flipped;

    Pair(long flipped) {
      this.flipped = flipped;
    }

    private WriteBatch.BlockRecord block(long number) {
      return new WriteBatch.BlockRecord(
          Batches.leaf(number), new View(number ^ flipped), Batches.block(number).parts());
    }

    private long highestView(Collection<Long> numbers) {
      return numbers.stream().map(number -> number ^ flipped).reduce(0L, Long::max);
    }

    void reopen(int choice) throws IOException {
      model.close();
      real.close();
      disk = disk.copy();
      loseIndexes(choice);
      real = DiskStorage.open(disk, 400, () -> 3);
      RecoveredState expected = model.recover();
      assertEquals(expected, real.recover());
    }

    /** Some, all or none: whatever is left, nothing else may change. */
    private void loseIndexes(int choice) throws IOException {
      Random random = new Random(choice);
      int lost = random.nextInt(5);
      for (String name : disk.list()) {
        if (IndexFile.isName(name) && random.nextInt(4) < lost) {
          disk.remove(name);
        }
      }
    }

    void apply(int choice) throws IOException {
      switch (choice % ACTIONS) {
        case 0, 1 -> vote(Durability.SYNCED);
        case 2 -> vote(Durability.BUFFERED);
        case 3 -> append(WriteBatch.ofBlock(block(choice % (blocks + 1))), choice);
        case 4 -> decide(choice);
        case 5 -> prune(choice);
        case 6 -> supersede(choice);
        case 7 -> beginAnew(choice);
        case 8, 9 -> prepend(choice);
        default -> reopen(choice);
      }
      compare();
    }

    private void vote(Durability durability) {
      blocks++;
      undecided.add(blocks);
      both(
          new WriteBatch(Optional.of(Batches.safety(blocks)), List.of(block(blocks)), List.of()),
          durability);
    }

    private void decide(int choice) {
      Long candidate = undecided.ceiling((long) choice % (blocks + 1));
      if (candidate != null && model.block(Batches.leaf(candidate)).isPresent()) {
        undecided.remove(candidate);
        height++;
        decided.put(height, candidate);
        append(Batches.decision(height, candidate), choice);
      }
    }

    /** Blocks that were pruned, or that a new beginning has skipped. */
    private void prepend(int choice) {
      long lowest = height + 1;
      while (model.decided(new BlockHeight(lowest - 1)).isPresent()) {
        lowest--;
      }
      if (lowest > 1 && lowest <= height && flipped == 0) {
        long first = Math.max(1, lowest - 1 - choice % 5);
        append(
            Batches.older(first, lowest - 1, at -> decided.computeIfAbsent(at, _ -> ++blocks)),
            choice);
        assertFalse(real.decided(new BlockHeight(first)).isEmpty());
      }
    }

    /** At any height above, with a block that is new or one that is stored. */
    private void beginAnew(int choice) {
      long highest = highestView(decided.values()) | flipped;
      blocks |= flipped;
      boolean stored = choice % 2 == 0 && undecided.ceiling(highest + 1) != null;
      long number = stored ? undecided.last() : ++blocks;
      height += 1 + choice % 7;
      undecided.headSet(number, true).clear();
      decided.put(height, number);
      WriteBatch first =
          new WriteBatch(
              Optional.empty(), List.of(block(number)), List.of(Batches.decided(height, number)));
      model.beginAnew(first).toCompletableFuture().join();
      real.beginAnew(first).toCompletableFuture().join();
    }

    /**
     * A record that superseded another may outlive the decision on its block, and is told from an
     * undecided one by its view: nodes prune the views of what they have decided.
     */
    private void prune(int choice) {
      BlockHeight below = new BlockHeight(choice / 3 % (height + 2));
      long min = superseded ? highestView(decided.headMap(below.value()).values()) + 1 : 0;
      View view = new View(Math.max(min, choice % (blocks + 2)));
      model.prune(view, below);
      real.prune(view, below);
      // The next append comes after it on the storage thread.
      both(WriteBatch.ofSafetyRecord(Batches.safety(choice)), Durability.BUFFERED);
    }

    /** What is kept of a block came later than the block, which may be decided by then. */
    private void supersede(int choice) {
      superseded = true;
      WriteBatch.BlockRecord before = block(choice % (blocks + 1));
      Bytes more = Bytes.ofUtf8("came later, " + choice);
      append(
          WriteBatch.ofBlock(
              new WriteBatch.BlockRecord(before.leaf(), before.view(), List.of(more), true)),
          choice);
    }

    private void append(WriteBatch batch, int choice) {
      both(batch, choice % 2 == 0 ? Durability.BUFFERED : Durability.SYNCED);
    }

    private void both(WriteBatch batch, Durability durability) {
      model.append(batch, durability).toCompletableFuture().join();
      real.append(batch, durability).toCompletableFuture().join();
    }

    private void compare() {
      for (long i = 0; i <= Math.max(blocks, height) + 1; i++) {
        assertEquals(model.block(Batches.leaf(i)), real.block(Batches.leaf(i)), "block " + i);
        BlockHeight at = new BlockHeight(i);
        assertEquals(model.decided(at), real.decided(at), "height " + i);
      }
    }
  }

  @Property(tries = 300)
  @Tag("slow")
  void behavesLikeMemoryStorage(
      @ForAll @Size(max = 60) List<@IntRange(max = 10_000) Integer> choices) throws IOException {
    // S-29, J-23.
    play(new Pair(0), choices);
  }

  /** A new epoch may begin below the views of the old one's closing blocks. */
  @Property(tries = 60)
  @Tag("slow")
  void alsoIfLaterBlocksHaveLowerViews(
      @ForAll @Size(max = 60) List<@IntRange(max = 10_000) Integer> choices) throws IOException {
    play(new Pair(3), choices);
  }

  private static void play(Pair pair, List<Integer> choices) throws IOException {
    pair.model.recover();
    assertEquals(Optional.empty(), pair.real.recover().safetyRecord());
    for (int choice : choices) {
      pair.apply(choice);
    }
    pair.reopen(choices.size());
    pair.compare();
    pair.real.close();
  }

  /** Each block is stored again two heights later, and once more after it has been pruned. */
  @Test
  @org.junit.jupiter.api.Tag("slow")
  void latePayloadsStayWithinTheRetentionAndNoLonger() throws IOException {
    SimulatedDisk disk = new SimulatedDisk();
    Bytes later = Bytes.ofUtf8("came later");
    for (long height = 1; height <= 40; height++) {
      disk = disk.copy();
      try (DiskStorage storage = DiskStorage.open(disk, 1, () -> 3)) {
        storage.recover();
        storage.append(Batches.vote(height), Durability.BUFFERED);
        storage.append(Batches.decision(height, height), Durability.SYNCED);
        storage.prune(new View(height), new BlockHeight(Math.max(0, height - 5)));
        for (long old : new long[] {Math.max(1, height - 2), Math.max(1, height - 7)}) {
          var record =
              new WriteBatch.BlockRecord(Batches.leaf(old), new View(old), List.of(later), true);
          storage
              .append(WriteBatch.ofBlock(record), Durability.SYNCED)
              .toCompletableFuture()
              .join();
        }
        for (long kept = Math.max(1, height - 5); kept <= height - 2; kept++) {
          assertEquals(later, storage.decided(new BlockHeight(kept)).orElseThrow().block());
        }
      }
    }
    // Each height has filled at least four segments.
    assertFalse(disk.list().contains(Segment.name(4 * 34)));
  }

  /** The segment a block was in goes once the block stands in a later one, behind its decision. */
  @Test
  void aBlockMayStandBehindItsDecision() throws IOException {
    SimulatedDisk disk = new SimulatedDisk();
    Bytes later = Bytes.ofUtf8("came later");
    try (DiskStorage storage = DiskStorage.open(disk, 1, () -> 3)) {
      storage.recover();
      for (WriteBatch batch :
          List.of(
              Batches.vote(1),
              Batches.decision(1, 1),
              WriteBatch.ofBlock(
                  new WriteBatch.BlockRecord(
                      Batches.leaf(1), new View(1), List.of(later), true)))) {
        storage.append(batch, Durability.SYNCED).toCompletableFuture().join();
      }
    }
    assertFalse(disk.list().contains(Segment.name(1)), "nothing in it is needed");
    try (DiskStorage storage = DiskStorage.open(disk.copy(), 1, () -> 3)) {
      RecoveredState state = storage.recover();
      assertEquals(List.of(), state.undecided());
      assertEquals(
          Optional.of(new StoredBlock(later, Batches.proof(1))),
          storage.decided(new BlockHeight(1)));
    }
  }
}
