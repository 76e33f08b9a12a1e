package io.hotshot4j.query.internal.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.query.TransactionPlace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the index with a map. The test stands in for the database. */
class HashIndexTest implements HashIndex.Owner {
  private static final List<Hash> HASHES =
      IntStream.range(0, 600).mapToObj(i -> Sha256.hash(Bytes.ofUtf8("" + i))).toList();

  private static final Comparator<TransactionPlace> ORDER =
      Comparator.comparingLong(TransactionPlace::height).thenComparingInt(TransactionPlace::index);

  @TempDir private Path directory = Path.of(".");

  /** What the database holds after a commit, and what the index must answer then. */
  private record Commit(
      String manifest, TreeMap<Long, byte[]> journal, Map<Hash, TransactionPlace> model) {
    Commit with(Manifest next) {
      return new Commit(next.encode(), journal, model);
    }
  }

  /** Power loss may go back to any of these. */
  private final List<Commit> commits = new ArrayList<>(List.of(empty()));

  private final List<IOException> postponed = new ArrayList<>();

  private static Commit empty() {
    Manifest manifest = new Manifest(Bytes.ofUtf8("a key of 16 byte"), 1, 0, List.of());
    return new Commit(manifest.encode(), new TreeMap<>(), Map.of());
  }

  private Commit last() {
    return commits.getLast();
  }

  @Override
  public void save(Manifest manifest, long journalEnd, boolean isSynced) {
    TreeMap<Long, byte[]> journal = new TreeMap<>(last().journal().tailMap(journalEnd, false));
    Commit next = new Commit(manifest.encode(), journal, last().model());
    if (isSynced) {
      commits.clear();
    }
    commits.add(next);
  }

  @Override
  public void postponed(IOException cause) {
    postponed.add(cause);
  }

  private HashIndex open(Executor background) throws IOException {
    HashIndex index =
        new HashIndex(directory, "test", Manifest.decode(last().manifest()), 40, background);
    for (Map.Entry<Long, byte[]> record : last().journal().entrySet()) {
      index.replay(record.getKey(), record.getValue());
    }
    return index;
  }

  private void commit(HashIndex.Batch batch, boolean clears, Map<Hash, TransactionPlace> model) {
    TreeMap<Long, byte[]> journal = clears ? new TreeMap<>() : new TreeMap<>(last().journal());
    batch
        .record()
        .ifPresent(record -> assertEquals(null, journal.put(batch.recordNumber(), record)));
    Commit next = new Commit(last().manifest(), journal, model);
    Commit whole = batch.manifest().map(next::with).orElse(next);
    batch.commit(() -> commits.add(whole));
  }

  private static void add(
      HashIndex.Batch batch, Map<Hash, TransactionPlace> model, long height, List<Hash> hashes)
      throws IOException {
    List<Long> expected = new ArrayList<>();
    int here = 0;
    for (int i = 0; i < hashes.size(); i++) {
      TransactionPlace known = model.get(hashes.get(i));
      if (known != null && known.height() != height) {
        TransactionPlace higher = known.height() > height ? known : new TransactionPlace(height, i);
        model.merge(repeated(hashes.get(i)), higher, (a, b) -> a.height() < b.height() ? b : a);
      }
      if (known == null || known.height() > height) {
        model.put(hashes.get(i), new TransactionPlace(height, i));
        Optional.ofNullable(known).ifPresent(place -> expected.add(place.height()));
        here++;
      }
    }
    List<Long> displaced = new ArrayList<>();
    assertEquals(here, batch.add(height, hashes, displaced));
    assertEquals(expected, displaced);
  }

  private void append(HashIndex index, long height, List<Hash> hashes) throws IOException {
    HashIndex.Batch batch = index.batch();
    Map<Hash, TransactionPlace> model = new HashMap<>(last().model());
    add(batch, model, height, hashes);
    commit(batch, false, model);
    index.maintain(this);
  }

  private void requireModel(HashIndex index) throws IOException {
    for (Hash hash : HASHES) {
      Stream<Hash> keys = Stream.of(hash, repeated(hash));
      assertEquals(
          keys.map(last().model()::get).filter(Objects::nonNull).min(ORDER), index.find(hash));
    }
  }

  /** The key under which the model has the highest place of a repeated hash. */
  private static Hash repeated(Hash hash) {
    return Sha256.hash(Bytes.wrap(hash.toByteArray()));
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4})
  @Tag("slow")
  void answersLikeAMapWhateverHappens(long seed) throws IOException {
    System.out.println("seed " + seed);
    Random random = new Random(seed);
    Executor background = seed % 4 == 0 ? task -> new Thread(task).start() : Runnable::run;
    HashIndex index = open(background);
    for (int step = 0; step < 250; step++) {
      int choice = random.nextInt(100);
      if (choice < 4) {
        index.close();
        commits.subList(1 + random.nextInt(commits.size()), commits.size()).clear();
        index = open(background);
        assertEquals(Manifest.decode(last().manifest()).runs().size(), files().size());
        requireModel(index);
        continue;
      }
      HashIndex.Batch batch = index.batch();
      Map<Hash, TransactionPlace> model = new HashMap<>(last().model());
      long floor = Manifest.decode(last().manifest()).floor();
      if (choice == 4) {
        batch.clear();
        model.clear();
      } else if (choice < 12) {
        long until = Math.max(floor, step - random.nextInt(60));
        batch.forget(until);
        model.values().removeIf(place -> place.height() < until);
        floor = until;
      }
      for (int blocks = random.nextInt(3); blocks > 0; blocks--) {
        List<Hash> hashes =
            random.ints(random.nextInt(30), 0, HASHES.size()).mapToObj(HASHES::get).toList();
        add(batch, model, Math.max(floor, step - random.nextInt(50)), hashes);
      }
      if (choice < 95) {
        commit(batch, choice == 4, model);
      }
      index.maintain(this);
      if (step % 5 == 0) {
        requireModel(index);
      }
    }
    index.close();
    assertEquals(List.of(), postponed);
  }

  @Test
  void runsAreMergedAndGoWithTheirBlocks() throws IOException {
    try (HashIndex index = open(Runnable::run)) {
      for (int height = 0; height < 15; height++) {
        append(index, height, HASHES.subList(40 * height, 40 * height + 40));
        index.maintain(this);
      }
      assertEquals(6, files().size());
      assertEquals(Map.of(), last().journal());
      HashIndex.Batch batch = index.batch();
      batch.forget(15);
      commit(batch, false, Map.of());
      index.maintain(this);
      assertEquals(List.of(), files());
    }
  }

  /** Large enough for every buffer to fill. */
  @Test
  void aLargeRunHasAllItsEntriesAndNoOthers() throws IOException {
    Random random = new Random(5);
    MemTable table = new MemTable();
    long[] prints = random.longs(80_000, 0, Long.MAX_VALUE).toArray();
    for (int i = 0; i < prints.length; i += 2) {
      table.put(prints[i], prints[i + 1], i);
    }
    Run run = new RunFiles(directory, "test", Bytes.EMPTY, Runnable::run).flush(1, table).join();
    for (int i = 0; i < prints.length; i += 2) {
      assertEquals(i, run.get(prints[i], prints[i + 1]));
      assertEquals(PackedPosition.NONE, run.get(prints[i + 1], prints[i]));
    }
    run.close();
  }

  @Test
  void damageIsReportedInsteadOfAWrongPlace() throws IOException {
    try (HashIndex index = open(Runnable::run)) {
      append(index, 1, HASHES.subList(0, 40));
      index.maintain(this);
    }
    Path file = files().getFirst();
    byte[] content = Files.readAllBytes(file);
    // The header, a bucket's checksum and start, and entries.
    for (int at : new int[] {0, 9, 17, 25, 64, 71, 132, content.length - 30, content.length - 1}) {
      byte[] damaged = content.clone();
      damaged[at] ^= 0x10;
      Files.write(file, damaged);
      assertThrows(DamagedIndexException.class, this::reopen, "byte " + at);
    }
    Files.delete(file);
    assertThrows(DamagedIndexException.class, this::reopen);
  }

  /** A look-up that the filter rejects reads no checksum. */
  @Test
  void aDamagedFilterOrAnotherKeyDoesNotHideEntries() throws IOException {
    try (HashIndex index = open(Runnable::run)) {
      append(index, 1, HASHES.subList(0, 40));
      index.maintain(this);
    }
    Path file = files().getFirst();
    byte[] content = Files.readAllBytes(file);
    byte[] zeroed = content.clone();
    Arrays.fill(zeroed, Run.LINE_BYTES + Long.BYTES, 2 * Run.LINE_BYTES, (byte) 0);
    Files.write(file, zeroed);
    assertThrows(DamagedIndexException.class, () -> open(Runnable::run).close());

    Files.write(file, content);
    reopen();
    Manifest own = Manifest.decode(last().manifest());
    save(new Manifest(Bytes.ofUtf8("not the same key"), own.serial(), 0, own.runs()), 0, true);
    assertThrows(DamagedIndexException.class, () -> open(Runnable::run).close());
  }

  /** Pruning is what frees a full disk. */
  @Test
  void pruningWorksWhileNoRunCanBeWritten() throws IOException {
    try (HashIndex index = open(Runnable::run)) {
      append(index, 1, HASHES.subList(0, 40));
      index.maintain(this);
      Files.delete(files().getFirst());
      Files.delete(directory);
      append(index, 2, HASHES.subList(40, 80));
      assertThrows(IOException.class, () -> append(index, 3, HASHES.subList(80, 120)));
      HashIndex.Batch batch = index.batch();
      batch.forget(2);
      commit(batch, false, last().model());
      index.maintain(this);
      assertEquals(List.of(), Manifest.decode(last().manifest()).runs());
      assertThrows(IOException.class, () -> append(index, 4, HASHES.subList(120, 121)));
    }
  }

  private void reopen() throws IOException {
    try (HashIndex index = open(Runnable::run)) {
      requireModel(index);
    }
  }

  @Test
  void aFailingDiskLosesNothingAndLimitsMemory() throws IOException {
    try (HashIndex index = open(Runnable::run)) {
      Files.delete(directory);
      append(index, 1, HASHES.subList(0, 40));
      append(index, 2, HASHES.subList(40, 50));
      assertEquals(1, postponed.size());
      assertThrows(IOException.class, () -> append(index, 3, HASHES.subList(50, 90)));
      requireModel(index);
      Files.createDirectory(directory);
      append(index, 4, HASHES.subList(90, 100));
      assertTrue(files().size() > 0);
    }
    reopen();
  }
}
