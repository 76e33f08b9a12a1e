package io.hotshot4j.testkit;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.storage.StateBackend.Range;
import io.hotshot4j.api.storage.StateBackend.Update;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/**
 * Checks a {@link StateBackend}. The kit cannot crash it, so test separately that an update is
 * atomic under kill -9.
 */
public abstract class StateBackendTck {
  private static final int IDS_PER_READ = 32;
  private static final int MAX_HEAD_BYTES = 1024;
  private static final Range ALL = new Range(Long.MIN_VALUE, Long.MAX_VALUE);

  private final List<StateBackend> opened = new ArrayList<>();
  private final TreeMap<Long, Bytes> expected = new TreeMap<>();
  private final Set<Long> everUsed = new TreeSet<>();
  private Optional<Bytes> head = Optional.empty();
  private long updates;

  /**
   * Opens a backend on this test's storage, which is empty at first. Further calls in a test open
   * the same storage, sometimes while it is open; a backend that locks it may then throw an {@link
   * IOException}. The kit closes each backend.
   *
   * @throws Exception to fail the test
   */
  protected abstract StateBackend open() throws Exception;

  /** Returns the time limit for the check of concurrent calls. */
  protected Duration patience() {
    return Duration.ofSeconds(60);
  }

  private StateBackend start() throws Exception {
    StateBackend backend = open();
    opened.add(backend);
    assertEquals(head, backend.head(), "the head of a backend that was just opened");
    return backend;
  }

  @AfterEach
  void closeBackends() {
    opened.forEach(StateBackend::close);
    opened.clear();
  }

  private static Bytes bytes(long seed, int length) {
    byte[] bytes = new byte[length];
    new SplittableRandom(seed).nextBytes(bytes);
    return Bytes.wrap(bytes);
  }

  private Map<Long, Bytes> records(LongStream ids) {
    return ids.boxed().collect(Collectors.toMap(id -> id, id -> bytes(31 * id + updates, 40)));
  }

  private Update update(Optional<Bytes> before, Map<Long, Bytes> added, Range... removed) {
    everUsed.addAll(added.keySet());
    // Heights and commitments repeat, as they do while a snapshot is restored.
    BlockHeight height = new BlockHeight(++updates / 3);
    return new Update(
        before, bytes(updates, MAX_HEAD_BYTES), height, Hash.ZERO, List.of(removed), added);
  }

  private void write(StateBackend backend, Map<Long, Bytes> added, Range... removed)
      throws IOException {
    Update update = update(head, added, removed);
    backend.write(update);
    head = Optional.of(update.head());
    update
        .removed()
        .forEach(range -> expected.subMap(range.first(), true, range.last(), true).clear());
    expected.putAll(added);
    verify(backend);
  }

  private void verify(StateBackend backend) throws IOException {
    assertEquals(head, backend.head(), "the head");
    List<Long> ids = List.copyOf(everUsed);
    for (int from = 0; from < ids.size(); from += IDS_PER_READ) {
      List<Long> some = ids.subList(from, Math.min(ids.size(), from + IDS_PER_READ));
      assertEquals(
          expected.subMap(some.getFirst(), true, some.getLast(), true),
          backend.read(some),
          "the records");
    }
  }

  private static void refuses(StateBackend backend, Update update) {
    assertThrows(
        IOException.class, () -> backend.write(update), "a write that expects another head");
  }

  @Test
  @DisplayName("A read returns exactly those of the records that exist")
  void readsExistingRecords() throws Exception {
    StateBackend backend = start();
    assertEquals(Map.of(), backend.read(List.of(1L)));
    write(backend, records(LongStream.of(1, 3)));
    assertEquals(expected, backend.read(List.of(3L, 2L, 1L)));
    assertEquals(Set.of(3L), backend.read(List.of(3L)).keySet());
  }

  @Test
  @DisplayName("An update without records replaces the head")
  void writesTheHeadAlone() throws Exception {
    StateBackend backend = start();
    write(backend, Map.of());
    write(backend, Map.of());
  }

  @Test
  @DisplayName("Records of 0 bytes to 2 MiB are stored unchanged")
  void storesAllSizes() throws Exception {
    write(
        start(),
        Map.of(
            1L,
            Bytes.EMPTY,
            2L,
            Bytes.wrap(new byte[9]),
            3L,
            bytes(3, 99).slice(7, 50),
            4L,
            bytes(4, StateBackend.MAX_RECORD_BYTES)));
  }

  @Test
  @DisplayName("Ids and ranges are signed 64-bit numbers")
  void idsAreSigned() throws Exception {
    StateBackend backend = start();
    write(
        backend, records(LongStream.of(Long.MIN_VALUE, -3, -1, 0, 1, 3, 1L << 32, Long.MAX_VALUE)));
    write(backend, Map.of(), new Range(-2, 2));
    write(backend, Map.of(), new Range(4, Long.MAX_VALUE));
    write(backend, Map.of(), ALL);
  }

  @Test
  @DisplayName("A range includes both ends, and may be large, unused or overlap another")
  void removesRanges() throws Exception {
    StateBackend backend = start();
    write(backend, records(LongStream.rangeClosed(1, 2500)));
    write(
        backend,
        Map.of(),
        new Range(9, 2400),
        new Range(2, 2),
        new Range(5, 20),
        new Range(3000, 1L << 60));
  }

  @Test
  @DisplayName("An update removes before it adds")
  void removesFirst() throws Exception {
    StateBackend backend = start();
    write(backend, records(LongStream.of(1, 2, 3)));
    write(backend, records(LongStream.of(2, 4)), new Range(2, Long.MAX_VALUE));
  }

  @Test
  @DisplayName("A write that expects another head fails and changes nothing")
  void comparesTheHead() throws Exception {
    StateBackend backend = start();
    refuses(backend, update(Optional.of(bytes(0, 8)), records(LongStream.of(9))));
    write(backend, records(LongStream.of(1)));
    Optional<Bytes> old = head;
    write(backend, records(LongStream.of(2)));
    refuses(backend, update(old, records(LongStream.of(9)), ALL));
    refuses(backend, update(Optional.empty(), records(LongStream.of(9)), ALL));
    write(backend, records(LongStream.of(3)));
  }

  @Test
  @DisplayName("Of two backends on the same storage, only one can write")
  void detectsASecondWriter() throws Exception {
    StateBackend first = start();
    Optional<StateBackend> second;
    try {
      second = Optional.of(start());
    } catch (IOException _) {
      second = Optional.empty();
    }
    Update late = update(head, records(LongStream.of(2)));
    write(first, records(LongStream.of(1)));
    second.ifPresent(backend -> refuses(backend, late));
    verify(first);
  }

  @Test
  @DisplayName("The head and the records survive a restart")
  void survivesARestart() throws Exception {
    write(start(), records(LongStream.of(1, 2)));
    closeBackends();
    write(start(), records(LongStream.of(3)));
  }

  @Test
  @DisplayName("Concurrent readers see every write that has returned")
  void readsDuringWrites() throws Exception {
    StateBackend backend = start();
    write(backend, Map.of(0L, Bytes.ofLong(0)));
    AtomicLong written = new AtomicLong();
    AtomicBoolean isDone = new AtomicBoolean();
    Executable writer =
        () -> {
          try {
            for (long id = 1; id <= 20; id++) {
              write(backend, Map.of(id, Bytes.ofLong(id)));
              written.set(id);
            }
          } finally {
            isDone.set(true);
          }
        };
    Executable reader =
        () -> {
          do {
            long id = written.get();
            assertEquals(Map.of(id, Bytes.ofLong(id)), backend.read(List.of(id)));
          } while (!isDone.get());
        };
    new Waiting(patience())
        .inParallel(
            "concurrent use", "tck-backend-", i -> assertDoesNotThrow(i == 3 ? writer : reader));
  }
}
