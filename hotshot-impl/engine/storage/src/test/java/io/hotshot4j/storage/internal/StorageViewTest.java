package io.hotshot4j.storage.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.View;
import io.hotshot4j.storage.internal.shared.StorageView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A directory is read whole whoever writes to it, and stays as it is. */
class StorageViewTest {
  private static final int SEGMENT_BYTES = 2000;

  @TempDir private Path directory = Path.of(".");

  private DiskStorage write(int from, int to) throws IOException {
    DiskStorage storage = DiskStorage.open(LocalDisk.open(directory), SEGMENT_BYTES, () -> 5);
    storage.recover();
    for (int i = from; i <= to; i++) {
      append(storage, i);
    }
    return storage;
  }

  private static void append(DiskStorage storage, int number) {
    storage.append(Batches.vote(number), Durability.SYNCED).toCompletableFuture().join();
    storage
        .append(Batches.decision(number, number), Durability.SYNCED)
        .toCompletableFuture()
        .join();
  }

  private Map<String, Bytes> files() throws IOException {
    Map<String, Bytes> files = new TreeMap<>();
    try (Stream<Path> all = Files.list(directory)) {
      for (Path file : all.toList()) {
        files.put(file.getFileName().toString(), Bytes.wrap(Files.readAllBytes(file)));
      }
    }
    return files;
  }

  private static void requireBlocks(StorageView view, int from, int to) {
    for (int i = from; i <= to; i++) {
      assertEquals(
          Optional.of(new StoredBlock(Batches.blockBytes(i), Batches.proof(i))),
          view.decided(new BlockHeight(i)));
    }
    assertEquals(Optional.of(new BlockHeight(from)), view.lowestDecided());
    assertEquals(Optional.of(new BlockHeight(to)), view.state().lastDecided());
  }

  @Test
  void whatIsThereIsSeenWhileItIsWrittenTo() throws IOException {
    try (DiskStorage storage = write(1, 40)) {
      Map<String, Bytes> before = files();
      try (StorageView view = StorageView.openInUse(directory)) {
        requireBlocks(view, 1, 40);
        assertEquals(Optional.of(Batches.safety(40)), view.state().safetyRecord());
        assertEquals(before, files());
        append(storage, 41);
        requireBlocks(view, 1, 40);
      }
    }
  }

  /** The storage keeps an index of each closed segment; an older release has none. */
  @Test
  void nothingChangesWhereARecoveryWouldRepair() throws IOException {
    write(1, 40).close();
    for (String name : files().keySet()) {
      if (name.endsWith(".index")) {
        Files.delete(directory.resolve(name));
      }
    }
    Path last = directory.resolve(last());
    byte[] torn = Files.readAllBytes(last);
    Files.write(last, Arrays.copyOf(torn, torn.length + 7));
    Map<String, Bytes> before = files();
    try (StorageView view = StorageView.open(directory)) {
      requireBlocks(view, 1, 40);
      assertTrue(
          view.state().notes().getFirst().contains("truncated 7 bytes"), "" + view.state().notes());
      view.checkLog(_ -> {});
    }
    assertEquals(before, files());
  }

  @Test
  void prependedBlocksAreSeenUnlessPruningHasOvertakenThem() throws IOException {
    try (DiskStorage storage = write(1, 10)) {
      storage.beginAnew(Batches.older(41, 41, height -> height));
      for (int first = 31; first > 0; first -= 10) {
        prepend(storage, first, first + 9);
      }
      try (StorageView view = StorageView.openInUse(directory)) {
        requireBlocks(view, 1, 41);
      }
      storage.prune(new View(41), new BlockHeight(25));
      prepend(storage, 11, 20);
      assertEquals(Optional.of(new BlockHeight(25)), storage.lowestDecided());
      prepend(storage, 15, 24);
    }
    try (StorageView view = StorageView.open(directory)) {
      requireBlocks(view, 15, 41);
      view.checkLog(_ -> {});
    }
  }

  private static void prepend(DiskStorage storage, int first, int last) {
    WriteBatch batch = Batches.older(first, last, height -> height);
    storage.append(batch, Durability.SYNCED).toCompletableFuture().join();
  }

  private String last() throws IOException {
    return files().keySet().stream().filter(Segment::isName).reduce((_, b) -> b).orElseThrow();
  }

  @Test
  @Tag("slow")
  void everyByteOfTheLogIsChecked() throws IOException {
    write(1, 40).close();
    try (StorageView view = StorageView.open(directory)) {
      AtomicLong read = new AtomicLong();
      view.checkLog(read::addAndGet);
      long heads = (files().keySet().stream().filter(Segment::isName).count() - 1) * 32;
      assertEquals(view.logBytes(), read.get() + heads);
    }
    Path segment = directory.resolve(Segment.name(2));
    byte[] whole = Files.readAllBytes(segment);
    for (int at = 0; at < whole.length; at += 7) {
      byte[] damaged = whole.clone();
      damaged[at] ^= 1;
      Files.write(segment, damaged);
      try (StorageView view = StorageView.open(directory)) {
        IOException found = assertThrows(IOException.class, () -> view.checkLog(_ -> {}));
        assertTrue(found.toString().contains(segment + " is damaged at offset"), "" + found);
      }
    }
  }

  @Test
  void whatTheOwnerForgetsMeanwhileIsNoDamage() throws IOException {
    try (DiskStorage storage = write(1, 40);
        StorageView view = StorageView.openInUse(directory)) {
      storage.prune(new View(40), new BlockHeight(40));
      WriteBatch vote = WriteBatch.ofSafetyRecord(Batches.safety(41));
      storage.append(vote, Durability.SYNCED).toCompletableFuture().join();
      storage.append(vote, Durability.SYNCED).toCompletableFuture().join();
      assertFalse(files().containsKey(Segment.name(1)), "it is gone");
      view.checkLog(_ -> {});
    }
  }

  @Test
  void aDirectoryThatIsNotThereIsNotMade() {
    Path missing = directory.resolve("missing");
    IOException refused = assertThrows(IOException.class, () -> StorageView.open(missing));
    assertTrue(refused.toString().contains("there is no such directory"), "" + refused);
    assertFalse(Files.exists(missing));
  }
}
