package io.hotshot4j.storage.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.View;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A storage whose files are deleted or replaced confirms no write, and keeps what it has. */
class DeletedFilesTest implements WriteExecutor {
  private static final int SEGMENT_BYTES = 1_000;

  @TempDir private Path temporary = Path.of(".");

  private BooleanSupplier round = () -> false;
  private long height;

  enum Harm {
    DELETE_ALL,
    MOVE,
    MOVE_PARENT,
    COPY,
    DELETE_SAFETY,
    DELETE_ACTIVE
  }

  @ParameterizedTest
  @EnumSource
  void noRecordIsConfirmedAndNothingIsChanged(Harm harm) throws IOException {
    DiskStorage storage = open();
    storage.keepEnd(Bytes.ofUtf8("first end"));
    while (!Files.exists(directory().resolve(Segment.name(2)))) {
      assertTrue(decide(storage).isDone());
    }
    apply(harm);

    CompletableFuture<Void> first = decide(storage);
    assertFalse(first.isDone());
    assertTrue(storage.lostFiles().orElseThrow().contains(directory().toString()));
    Map<Path, Bytes> before = contents();
    for (int i = 0; i < 20; i++) {
      assertFalse(decide(storage).isDone());
    }
    storage.prune(new View(height), new BlockHeight(height));
    storage.keepEnd(Bytes.ofUtf8("second end"));
    assertThrows(IOException.class, () -> storage.keepSnapshot(Bytes.ofUtf8("state")));
    storage.close();
    assertTrue(first.isCompletedExceptionally());
    assertEquals(before, contents());
  }

  @Test
  void aSegmentFromBeforeARestartIsWatched() throws IOException {
    try (DiskStorage storage = open()) {
      assertTrue(decide(storage).isDone());
    }
    try (DiskStorage storage = open()) {
      Files.delete(directory().resolve(Segment.name(1)));
      assertTrue(storage.lostFiles().isPresent());
    }
  }

  @Test
  void aCopyInTheFilesPlaceIsNoticedWithinAPeriod() throws IOException {
    Path file = Files.createFile(temporary.resolve(SafetyFile.NAME));
    AtomicLong nanos = new AtomicLong();
    OpenFileWatch watch = new OpenFileWatch(temporary, nanos::get);
    watch.add(SafetyFile.NAME);
    nanos.addAndGet(OpenFileWatch.PERIOD_NANOS);
    assertEquals(Optional.empty(), watch.check());
    Files.copy(Files.move(file, temporary.resolve("aside")), file);
    nanos.addAndGet(OpenFileWatch.PERIOD_NANOS);
    assertTrue(watch.check().orElseThrow().startsWith(file.toString()));
  }

  @Test
  void anIdleRoundNoticesAndTheLossIsPermanent() throws IOException {
    try (DiskStorage storage = open()) {
      apply(Harm.MOVE);
      wake();
      Files.move(temporary.resolve("aside"), directory());
      assertFalse(decide(storage).isDone());
    }
  }

  /** The manual's rescue, at the worst moment: the next write would close the full segment. */
  @Test
  void theOpenFilesCanBeRescued() throws IOException {
    Path descriptors = Path.of("/proc/self/fd");
    assumeTrue(Files.isDirectory(descriptors), "the host does not support /proc");
    Path rescued = Files.createDirectory(temporary.resolve("rescued"));
    try (DiskStorage storage = open()) {
      while (!Files.exists(directory().resolve(IndexFile.name(1)))) {
        assertTrue(decide(storage).isDone());
      }
      Files.copy(directory().resolve(FormatFile.NAME), rescued.resolve(FormatFile.NAME));
      Path real = directory().toRealPath();
      apply(Harm.DELETE_ALL);
      assertFalse(decide(storage).isDone());
      for (File each : Objects.requireNonNull(descriptors.toFile().listFiles())) {
        Path descriptor = each.toPath();
        for (String name : List.of(SafetyFile.NAME, Segment.name(1))) {
          if (each.isFile()
              && Files.readSymbolicLink(descriptor).equals(real.resolve(name + " (deleted)"))) {
            Files.write(rescued.resolve(name), Files.readAllBytes(descriptor));
          }
        }
      }
    }
    Files.move(rescued, directory());
    try (DiskStorage storage = open()) {
      for (long at = 1; at < height; at++) {
        assertEquals(
            Batches.blockBytes(at), storage.decided(new BlockHeight(at)).orElseThrow().block());
      }
    }
  }

  @Test
  void theStoragesOwnChangesAreNoLoss() throws IOException {
    try (DiskStorage storage = open()) {
      for (int i = 0; i < 20; i++) {
        decide(storage).getNow(null);
        storage.prune(new View(height), new BlockHeight(height));
      }
      Bytes large = Bytes.wrap(new byte[20_000]);
      var grown = storage.append(WriteBatch.ofSafetyRecord(large), Durability.SYNCED);
      assertTrue(grown.toCompletableFuture().isDone());
      assertTrue(Files.notExists(directory().resolve(Segment.name(1))));
      assertEquals(Optional.empty(), storage.lostFiles());
    }
  }

  private Path directory() {
    return temporary.resolve("home").resolve("consensus");
  }

  private DiskStorage open() throws IOException {
    LocalDisk disk = LocalDisk.open(directory());
    DiskStorage storage = DiskStorage.open(disk, SEGMENT_BYTES, () -> 7, () -> this);
    storage.recover();
    return storage;
  }

  private CompletableFuture<Void> decide(DiskStorage storage) {
    height++;
    var batch =
        new WriteBatch(
            Optional.of(Batches.safety(height)),
            List.of(Batches.block(height)),
            List.of(Batches.decided(height, height)));
    return storage.append(batch, Durability.SYNCED).toCompletableFuture();
  }

  private void apply(Harm harm) throws IOException {
    Path aside = temporary.resolve("aside");
    switch (harm) {
      case DELETE_ALL -> {
        for (Path file : files(directory())) {
          Files.delete(file);
        }
        Files.delete(directory());
      }
      case MOVE -> Files.move(directory(), aside);
      case MOVE_PARENT -> Files.move(temporary.resolve("home"), aside);
      case COPY -> {
        Files.move(directory(), aside);
        Files.createDirectory(directory());
        for (Path file : files(aside)) {
          Files.copy(file, directory().resolve(aside.relativize(file)));
        }
      }
      case DELETE_SAFETY -> Files.delete(directory().resolve(SafetyFile.NAME));
      case DELETE_ACTIVE -> Files.delete(directory().resolve(Segment.name(2)));
    }
  }

  private static List<Path> files(Path root) throws IOException {
    try (Stream<Path> all = Files.walk(root)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  private Map<Path, Bytes> contents() throws IOException {
    Map<Path, Bytes> contents = new TreeMap<>();
    for (Path file : files(temporary)) {
      contents.put(file, Bytes.wrap(Files.readAllBytes(file)));
    }
    return contents;
  }

  @Override
  public void start(BooleanSupplier round) {
    this.round = round;
  }

  @Override
  public void wake() {
    round.getAsBoolean();
  }

  @Override
  public void awaitEnd() {}
}
