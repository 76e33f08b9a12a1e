package io.hotshot4j.storage.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.RecoveredState;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.View;
import io.hotshot4j.storage.internal.SimulatedDisk.Fault;
import io.hotshot4j.storage.internal.SimulatedDisk.Loss;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The indexes of closed segments: everything is found with them, and nothing lost without. */
class SegmentIndexTest {
  private static final int SEGMENT_BYTES = 450;
  private static final int HEIGHT = 40;

  /** A block that was stored again long after its segment was closed. */
  private static final int MOVED = 7;

  private SimulatedDisk disk = new SimulatedDisk();

  @BeforeEach
  void fill() throws IOException {
    try (DiskStorage storage = open(disk)) {
      storage.recover();
      append(storage, Batches.vote(1));
      for (int number = 2; number <= HEIGHT + 1; number++) {
        append(storage, Batches.vote(number));
        append(storage, Batches.decision(number - 1, number - 1));
        if (number == HEIGHT / 2) {
          append(storage, WriteBatch.ofBlock(later(MOVED)));
        }
      }
    }
    disk = disk.copy();
    assertTrue(indexes(disk).size() > 8, "many segments");
  }

  private static DiskStorage open(SimulatedDisk disk) {
    return DiskStorage.open(disk, SEGMENT_BYTES, new Random(disk.operations())::nextInt);
  }

  private static void append(DiskStorage storage, WriteBatch batch) {
    storage.append(batch, Durability.SYNCED).toCompletableFuture().join();
  }

  private static WriteBatch.BlockRecord later(int number) {
    WriteBatch.BlockRecord block = Batches.block(number);
    Bytes more = Bytes.ofUtf8("came later");
    return new WriteBatch.BlockRecord(block.leaf(), block.view(), List.of(more), true);
  }

  private static List<String> indexes(SimulatedDisk disk) throws IOException {
    return disk.list().stream().filter(IndexFile::isName).toList();
  }

  private static void expectAll(SimulatedDisk disk, String context) throws IOException {
    try (DiskStorage storage = open(disk)) {
      RecoveredState state = storage.recover();
      assertEquals(Optional.of(new BlockHeight(HEIGHT)), state.lastDecided(), context);
      assertEquals(List.of(Batches.blockBytes(HEIGHT + 1)), state.undecided(), context);
      expectAll(storage, context);
    }
  }

  private static void expectAll(DiskStorage storage, String context) {
    for (int number = HEIGHT; number > 0; number--) {
      Bytes block = number == MOVED ? Bytes.ofUtf8("came later") : Batches.blockBytes(number);
      assertEquals(Optional.of(block), storage.block(Batches.leaf(number)), context);
      assertEquals(
          Optional.of(new StoredBlock(block, Batches.proof(number))),
          storage.decided(new BlockHeight(number)),
          context);
    }
    assertEquals(Optional.empty(), storage.block(Batches.leaf(1_000)), context);
    assertEquals(Optional.empty(), storage.decided(new BlockHeight(HEIGHT + 1)), context);
  }

  /** A rebuilt index covers only its own segment, so the search must go on in the older ones. */
  @Test
  void theSearchThatFindsAnIndexDamagedStillFindsItsBlock() throws IOException {
    for (String name : indexes(disk)) {
      for (int at = 0; at < disk.content(name).length; at += IndexPages.BYTES) {
        SimulatedDisk copy = disk.copy();
        byte[] content = copy.content(name);
        content[at] ^= 1;
        copy.overwrite(name, content);
        try (DiskStorage storage = open(copy)) {
          storage.recover();
          assertEquals(
              Optional.of(Batches.blockBytes(1)), storage.block(Batches.leaf(1)), name + ", " + at);
        }
      }
    }
  }

  @Test
  void aRepairSurvivesRestartsLostIndexesAndPruning() throws IOException {
    int repaired = 12;
    damage(Batches.blockBytes(repaired));
    damage(Batches.proof(repaired));
    try (DiskStorage storage = open(disk)) {
      storage.recover();
      assertThrows(UncheckedIOException.class, () -> storage.decided(new BlockHeight(repaired)));
      var copy =
          new WriteBatch.BlockRecord(
              Batches.leaf(repaired),
              new View(repaired),
              List.of(Batches.blockBytes(repaired)),
              true);
      append(
          storage,
          new WriteBatch(
              Optional.empty(), List.of(copy), List.of(Batches.decided(repaired, repaired))));
      expectAll(storage, "repaired");
    }
    for (int lowest = repaired - 3; lowest <= repaired + 4; lowest++) {
      disk = disk.copy();
      try (DiskStorage storage = open(disk)) {
        storage.recover();
        storage.prune(new View(HEIGHT), new BlockHeight(lowest));
        append(storage, Batches.vote(HEIGHT + lowest));
      }
      expectFrom(disk.copy(), lowest);
      SimulatedDisk without = disk.copy();
      for (String name : indexes(without)) {
        without.remove(name);
      }
      expectFrom(without, lowest);
    }
  }

  private void damage(Bytes record) throws IOException {
    for (String name : disk.list()) {
      byte[] content = disk.content(name).clone();
      int offset = new String(content, StandardCharsets.ISO_8859_1).indexOf(record.utf8());
      if (offset >= 0) {
        content[offset] ^= 1;
        disk.overwrite(name, content);
      }
    }
  }

  private static void expectFrom(SimulatedDisk disk, int lowest) throws IOException {
    try (DiskStorage storage = open(disk)) {
      storage.recover();
      assertEquals(Optional.of(new BlockHeight(lowest)), storage.lowestDecided());
      for (int height = lowest; height <= HEIGHT; height++) {
        assertEquals(
            Optional.of(new StoredBlock(Batches.blockBytes(height), Batches.proof(height))),
            storage.decided(new BlockHeight(height)));
      }
      new ClosedSegmentVerifier(disk).check(storage, _ -> {});
    }
  }

  /** A storage as the first release left it. */
  @Test
  void aLogWithoutIndexesGetsThem() throws IOException {
    List<String> names = indexes(disk);
    for (String name : names) {
      disk.remove(name);
    }
    expectAll(disk, "without indexes");
    assertEquals(names, indexes(disk));
  }

  @Test
  void aMissingIndexIsMadeAgain() throws IOException {
    for (String name : indexes(disk)) {
      SimulatedDisk without = disk.copy();
      without.remove(name);
      expectAll(without, "without " + name);
      assertTrue(without.list().contains(name), name);
    }
  }

  @Test
  @Tag("slow")
  void aDamagedIndexIsNoticedAndMadeAgain() throws IOException {
    List<String> names = indexes(disk);
    for (String name : List.of(names.get(0), names.get(7), names.getLast())) {
      byte[] whole = disk.content(name);
      for (int i = 0; i < whole.length; i += i % IndexPages.BYTES < 100 ? 13 : 1_000) {
        byte[] damaged = whole.clone();
        damaged[i] ^= 4;
        SimulatedDisk copy = disk.copy();
        copy.overwrite(name, damaged);
        expectAll(copy, "byte " + i + " of " + name);
      }
      SimulatedDisk cut = disk.copy();
      cut.overwrite(name, new byte[100]);
      expectAll(cut, name + " cut");
    }
  }

  /** Whoever copies files about may leave the index of another storage or segment. */
  @Test
  void aForeignIndexIsNotUsed() throws IOException {
    SimulatedDisk mine = disk;
    disk = new SimulatedDisk().failing(-1, Fault.CRASH);
    disk.overwrite("other", new byte[1]);
    try (DiskStorage storage = DiskStorage.open(disk, SEGMENT_BYTES, () -> 99)) {
      storage.recover();
      for (int number = 1; number <= 3 * HEIGHT; number++) {
        append(storage, Batches.vote(1_000 + number));
      }
    }
    List<String> names = indexes(mine);
    for (String name : names) {
      SimulatedDisk mixed = mine.copy();
      mixed.overwrite(name, disk.content(name));
      expectAll(mixed, "another storage's " + name);
      mixed = mine.copy();
      mixed.overwrite(name, mine.content(names.get(3)));
      expectAll(mixed, "segment 4's as " + name);
    }
  }

  /** A full segment has its index; the older release knows of none, and may write it on. */
  @Test
  void anIndexOfASegmentThatWasWrittenOnIsNotUsed() throws IOException {
    int number = HEIGHT + 1;
    int closed = indexes(disk).size();
    while (indexes(disk).size() == closed) {
      try (DiskStorage storage = open(disk)) {
        storage.recover();
        append(storage, Batches.vote(++number));
      }
    }
    String last = indexes(disk).get(closed);
    SimulatedDisk grown = disk.copy();
    try (DiskStorage storage = DiskStorage.open(grown, SEGMENT_BYTES * 3, () -> 4)) {
      storage.recover();
      assertFalse(grown.list().contains(last), "it is written on and has no index");
      while (number < HEIGHT + 20) {
        append(storage, Batches.vote(++number));
      }
    }
    for (String name : indexes(grown)) {
      grown.remove(name);
    }
    grown.overwrite(last, disk.content(last));
    try (DiskStorage storage = open(grown)) {
      assertEquals(20, storage.recover().undecided().size());
      expectAll(storage, "written on");
    }
  }

  /** Crashes at every step of closing a segment, and of the recovery that makes indexes. */
  @Test
  @Tag("slow")
  void aCrashWhileAnIndexIsWrittenCostsNothing() throws IOException {
    SimulatedDisk without = disk.copy();
    List<String> names = indexes(disk);
    for (String name : names.subList(names.size() - 2, names.size())) {
      without.remove(name);
    }
    for (boolean recovering : new boolean[] {false, true}) {
      int operation = 0;
      boolean crashed = true;
      while (crashed) {
        operation++;
        for (Loss loss : List.of(Loss.ALL, Loss.NOTHING, Loss.ANY_SUBSET_TORN)) {
          SimulatedDisk copy = recovering ? without.copy() : disk.copy();
          crashed = crashes(copy, operation, recovering);
          expectPast(copy.afterCrash(loss, new Random(operation)), operation + " " + loss);
        }
      }
      assertTrue(operation > 10, "only " + operation + " operations");
    }
  }

  private static boolean crashes(SimulatedDisk disk, int operation, boolean recovering) {
    disk.failing(recovering ? operation : -1, Fault.CRASH);
    try (DiskStorage storage = open(disk)) {
      storage.recover();
      if (recovering) {
        return false;
      }
      disk.failing(operation, Fault.CRASH);
      int before = indexes(disk).size();
      for (int number = HEIGHT + 2; indexes(disk).size() <= before; number++) {
        append(storage, Batches.vote(number));
      }
      return false;
    } catch (IOException | CompletionException _) {
      return true;
    }
  }

  private static void expectPast(SimulatedDisk found, String context) throws IOException {
    try (DiskStorage storage = open(found)) {
      assertEquals(Optional.of(new BlockHeight(HEIGHT)), storage.recover().lastDecided(), context);
      expectAllButLast(storage, context);
    }
  }

  private static void expectAllButLast(DiskStorage storage, String context) {
    for (int number = 1; number <= HEIGHT; number++) {
      assertTrue(storage.block(Batches.leaf(number)).isPresent(), context);
      assertTrue(storage.decided(new BlockHeight(number)).isPresent(), context);
    }
  }

  /** The index of its decision is made again when the segment of its first record is gone. */
  @Test
  void aBlockThatWasStoredAgainStaysDecidedWithoutIndexes() throws IOException {
    disk = new SimulatedDisk();
    try (DiskStorage storage = DiskStorage.open(disk, 1, () -> 3)) {
      storage.recover();
      append(storage, Batches.vote(1));
      append(storage, Batches.decision(1, 1));
      append(storage, Batches.vote(2));
      append(storage, WriteBatch.ofBlock(later(1)));
    }
    assertFalse(disk.list().contains(Segment.name(1)), "nothing in it is needed");
    disk = disk.copy();
    disk.remove(IndexFile.name(2));
    disk.remove(IndexFile.name(4));
    try (DiskStorage storage = DiskStorage.open(disk, 1, () -> 3)) {
      assertEquals(List.of(Batches.blockBytes(2)), storage.recover().undecided());
      assertEquals(
          Optional.of(new StoredBlock(Bytes.ofUtf8("came later"), Batches.proof(1))),
          storage.decided(new BlockHeight(1)));
    }
  }

  /** Prunes all but the last decided block, and waits until the old segments are deleted. */
  private static void prune(DiskStorage storage) {
    storage.prune(new View(HEIGHT), new BlockHeight(HEIGHT));
    append(storage, WriteBatch.ofSafetyRecord(Batches.safety(1)));
    append(storage, WriteBatch.ofSafetyRecord(Batches.safety(2)));
  }

  @Test
  void aBlockThatIsPrunedWhileItsIndexIsRebuiltIsAbsent() throws IOException {
    disk.remove(IndexFile.name(1));
    try (DiskStorage storage = open(disk)) {
      storage.recover();
      disk.beforeOpening(Segment.name(1), () -> prune(storage));
      assertEquals(Optional.empty(), storage.decided(new BlockHeight(1)));
      assertFalse(disk.list().contains(Segment.name(1)));
    }
  }

  @Test
  void indexesGoWithTheirSegments() throws IOException {
    try (DiskStorage storage = open(disk)) {
      storage.recover();
      prune(storage);
    }
    List<String> left = disk.list();
    assertFalse(left.contains(Segment.name(1)));
    for (String index : indexes(disk)) {
      assertTrue(left.contains(IndexFile.segmentName(index)), index);
    }
  }

  /** Opening reads what is behind the last closed segment, however much is before it. */
  @Test
  @Tag("slow")
  void openingReadsAsMuchOfALongLogAsOfAShortOne() throws IOException {
    long read = readOnOpening(disk);
    try (DiskStorage storage = open(disk)) {
      storage.recover();
      for (int number = HEIGHT + 2; number <= HEIGHT * 20; number++) {
        append(storage, Batches.vote(number));
        append(storage, Batches.decision(number - 1, number - 1));
      }
    }
    long later = readOnOpening(disk);
    assertTrue(later < read + 2 * SEGMENT_BYTES, later + " bytes after " + read);
  }

  private static long readOnOpening(SimulatedDisk disk) throws IOException {
    long before = disk.bytesRead();
    try (DiskStorage storage = open(disk)) {
      storage.recover();
      return disk.bytesRead() - before;
    }
  }

  /** The heap would know each of them as long as their segment is open. */
  @Test
  @Tag("slow")
  void aSegmentOfTinyBlocksIsClosedEarly() throws IOException {
    int many = 70_000;
    disk = new SimulatedDisk();
    try (DiskStorage storage = DiskStorage.open(disk, 64 << 20, () -> 1)) {
      storage.recover();
      List<WriteBatch.BlockRecord> blocks = new ArrayList<>();
      List<WriteBatch.DecidedRecord> decided = new ArrayList<>();
      for (int number = 1; number <= many; number++) {
        blocks.add(Batches.block(number));
        decided.add(Batches.decided(number, number));
        if (number % 1_000 == 0) {
          append(storage, new WriteBatch(Optional.empty(), blocks, decided));
          blocks.clear();
          decided.clear();
        }
      }
      assertEquals(2, indexes(disk).size());
      Random random = new Random(1);
      for (int i = 0; i < 50; i++) {
        int number = 1 + random.nextInt(many);
        assertEquals(Optional.of(Batches.blockBytes(number)), storage.block(Batches.leaf(number)));
        assertEquals(
            Optional.of(new StoredBlock(Batches.blockBytes(number), Batches.proof(number))),
            storage.decided(new BlockHeight(number)));
        assertEquals(Optional.empty(), storage.block(Batches.leaf(-number)));
      }
    }
  }

  /** Recovery does not look there: it is said when a block is asked for, and the node goes on. */
  @Test
  void damageOfAClosedSegmentIsReportedWhenItIsRead() throws IOException {
    String name = Segment.name(2);
    byte[] content = disk.content(name);
    content[Segment.HEADER_BYTES + 20] ^= 1;
    disk.overwrite(name, content);
    try (DiskStorage storage = open(disk)) {
      storage.recover();
      String message = "";
      for (int number = 1; message.isEmpty(); number++) {
        BlockHeight height = new BlockHeight(number);
        try {
          assertTrue(storage.decided(height).isPresent());
        } catch (UncheckedIOException e) {
          message = String.valueOf(e.getMessage());
          assertThrows(UncheckedIOException.class, () -> storage.decided(height));
        }
      }
      assertTrue(
          message.contains("simulated/" + name + " is damaged at offset " + Segment.HEADER_BYTES),
          message);
      append(storage, Batches.vote(HEIGHT + 2));
    }
  }
}
