package io.hotshot4j.examples.sequencer.node;

import static io.hotshot4j.examples.sequencer.node.AcceptedSegment.BYTES;
import static io.hotshot4j.examples.sequencer.node.OneByOne.accept;
import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Damage to the accepted log's files, before a start and while the node runs. */
class AcceptedDamageTest {
  private static final long SEED = Long.getLong("accepted.seed", 49);
  private static final int ROUNDS = Integer.getInteger("accepted.rounds", 8);
  private static final int SECTOR = 512;

  @TempDir private Path directory = Path.of(".");

  private final Random random = new Random(SEED);
  private final FaultyDisk disk = new FaultyDisk();
  private final Map<Hash, Transaction> pool = new LinkedHashMap<>();
  private final List<AcceptedLog> opened = new ArrayList<>();
  private final Logger logger = (Logger) LoggerFactory.getLogger(AcceptedRecords.class);
  private final ListAppender<ILoggingEvent> logged = new ListAppender<>();

  /** A transaction, and the bytes of the file without which it is lost. */
  private record Stored(Transaction transaction, int from, int until) {}

  @BeforeEach
  void listen() {
    logged.start();
    logger.addAppender(logged);
    logger.setAdditive(false);
  }

  @AfterEach
  void close() {
    opened.forEach(AcceptedLog::close);
    logger.detachAppender(logged);
    logger.setAdditive(true);
  }

  private Path file() {
    return directory.resolve("accepted.log");
  }

  /** An earlier log that is still open belongs to a process that was killed. */
  private AcceptedLog open() {
    pool.clear();
    AcceptedLog log = AcceptedLog.open(file(), disk, PoolLimits.defaults(), _ -> false);
    log.follow(pool::containsKey);
    opened.add(log);
    return log;
  }

  private SubmitResult offer(Transaction transaction) {
    return pool.putIfAbsent(transaction.hash(), transaction) == null
        ? SubmitResult.ACCEPTED
        : SubmitResult.DUPLICATE;
  }

  private void add(AcceptedLog log, List<Transaction> all) {
    all.forEach(each -> assertEquals(SubmitResult.ACCEPTED, accept(log, each, this::offer)));
    assertTrue(log.commit());
  }

  /** Returns what a start would find, which must be no damage. */
  private List<Transaction> stored() throws IOException {
    List<Transaction> all = new ArrayList<>();
    assertEquals(AcceptedDamage.NONE, AcceptedLog.read(file(), PoolLimits.defaults(), all::add));
    return all;
  }

  /** Some records have 64 bytes, so that a flipped length points at another one. */
  private List<Transaction> transactions(int bytes) {
    List<Transaction> all = new ArrayList<>();
    for (int sum = 0; sum < bytes; sum += all.getLast().bytes().length()) {
      byte[] content = new byte[random.nextInt(4) > 0 ? 55 : 8 + random.nextInt(30_000)];
      if (random.nextBoolean()) {
        random.nextBytes(content);
      }
      all.add(
          Transaction.of(Bytes.wrap(ByteBuffer.wrap(content).putLong(random.nextLong()).array())));
    }
    return all;
  }

  private static List<Stored> places(List<Transaction> all, int head, int header, int segment) {
    List<Stored> places = new ArrayList<>();
    int at = head;
    for (Transaction each : all) {
      int length = header + each.bytes().length();
      if (at % segment + length + Integer.BYTES > segment) {
        at = (at / segment + 1) * segment + head;
      }
      places.add(new Stored(each, at, at + length));
      at += length;
    }
    return places;
  }

  enum Fault {
    BIT,
    SECTOR,
    TRUNCATION,
    DELETION
  }

  /** Returns the damaged content. Half of the faults are at the edge of a record or a segment. */
  private byte[] damaged(byte[] whole, Fault fault, List<Stored> records, int round) {
    Stored some = records.get(round == 2 ? records.size() - 1 : random.nextInt(records.size()));
    int at =
        switch (round % 8) {
          case 0 -> round == 0 ? 0 : random.nextInt(16);
          case 1 -> (whole.length - 1) / BYTES * BYTES;
          case 2 -> Math.min(some.until(), whole.length - 1);
          case 3, 4 -> some.from() + random.nextInt(4);
          case 5 -> some.from() + 8;
          default -> random.nextInt(whole.length);
        };
    byte[] content = whole.clone();
    int sector = at / SECTOR * SECTOR;
    switch (fault) {
      case BIT -> content[at] ^= (byte) (1 << (round == 0 ? 7 : random.nextInt(8)));
      case SECTOR ->
          Arrays.fill(content, sector, Math.min(whole.length, sector + SECTOR), (byte) 0);
      case TRUNCATION -> content = Arrays.copyOf(whole, at);
      case DELETION -> content = new byte[0];
    }
    return content;
  }

  /** Returns the transactions whose length, checksum and content are unchanged. */
  private static List<Transaction> intact(List<Stored> records, byte[] whole, byte[] damaged) {
    return records.stream()
        .filter(each -> each.until() <= damaged.length)
        .filter(each -> isSame(whole, damaged, each.from(), each.from() + 8))
        .filter(each ->
            isSame(
                whole, damaged, each.until() - each.transaction().bytes().length(), each.until()))
        .map(Stored::transaction)
        .toList();
  }

  private static boolean isSame(byte[] one, byte[] other, int from, int until) {
    return Arrays.equals(one, from, until, other, from, until);
  }

  @ParameterizedTest
  @Tag("slow")
  @EnumSource
  void damageCostsOnlyTheDamagedRecordsAndIsReported(Fault fault) throws IOException {
    List<Transaction> all = transactions(BYTES + BYTES / 8);
    add(open(), all);
    List<Stored> records = places(all, 12, 9, BYTES);
    Path size = directory.resolve("accepted.size");
    try (Stream<Path> files = Files.list(directory)) {
      assertEquals(List.of(file(), size), files.sorted().toList(), "each file needs a test");
    }
    byte[] whole = Files.readAllBytes(file());
    byte[] recorded = Files.readAllBytes(size);
    for (int round = 0; round < (fault == Fault.DELETION ? 1 : ROUNDS); round++) {
      String place = "seed " + SEED + ", round " + round;
      byte[] content = damaged(whole, fault, records, round);
      write(file(), content, fault);
      Files.write(size, recorded);
      logged.list.clear();
      AcceptedLog log = open();
      log.resume(this::offer);
      List<Transaction> kept = intact(records, whole, content);
      assertEquals(kept.size(), pool.size(), place);
      assertTrue(pool.values().containsAll(kept), place);
      int lost = all.size() - kept.size();
      assertEquals(log.damages(), logged.list.size(), place);
      if (lost > 0) {
        assertTrue(
            logged.list.getFirst().getFormattedMessage().contains(file() + " was damaged"), place);
        assertTrue(log.lostRecords() >= 1, place);
      }
      if (lost > 0 && fault == Fault.BIT) {
        assertEquals(1, log.lostRecords(), place);
      }
      assertEquals(kept.size(), stored().size(), place);
      log.close();
    }
    Files.write(file(), whole);
    write(size, damaged(recorded, fault, List.of(new Stored(all.get(0), 0, 0)), 6), fault);
    assertEquals(all, stored(), "the size is ignored");
  }

  private static void write(Path file, byte[] content, Fault fault) throws IOException {
    if (fault == Fault.DELETION) {
      Files.delete(file);
    } else {
      Files.write(file, content);
    }
  }

  @Test
  void theRecordsOfAZeroedSectorAreCounted() throws IOException {
    List<Transaction> all = new ArrayList<>();
    while (all.size() < 100) {
      all.add(transaction(all.size(), "x".repeat(47)));
    }
    add(open(), all);
    overwrite(SECTOR, new byte[SECTOR]);
    AcceptedLog log = open();
    assertEquals(9, log.lostRecords());
    assertEquals(91, log.unfinished());
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  @Tag("slow")
  void theLogOfAnEarlierReleaseLosesOnlyItsDamagedRecords(int release) throws IOException {
    List<Transaction> all = transactions(BYTES + BYTES / 8);
    List<Stored> records =
        release == 2 ? places(all, 0, 8, Integer.MAX_VALUE) : places(all, 12, 9, BYTES);
    ByteBuffer old =
        ByteBuffer.allocate(release == 2 ? records.get(all.size() - 1).until() : 2 * BYTES);
    for (int i = 0; release == 3 && i < 2; i++) {
      old.putInt(i * BYTES, 0xacce9702).putLong(i * BYTES + 4, i + 1);
    }
    for (Stored each : records) {
      Bytes bytes = each.transaction().bytes();
      old.position(each.from()).putInt(bytes.length()).putInt(AcceptedSegment.crcOf(bytes));
      bytes.putInto(old.position(each.until() - bytes.length()));
    }
    if (release == 3) {
      // It left old records behind the end.
      old.put(old.position() + 4, old.array(), 12, records.get(3).until() - 12);
    }
    Files.write(file(), old.array());
    assertEquals(all, stored());
    for (int round : List.of(0, 1, 3, 4)) {
      byte[] content = damaged(old.array(), Fault.BIT, records, round);
      Files.write(file(), content);
      List<Transaction> found = new ArrayList<>();
      AcceptedDamage damage = AcceptedLog.read(file(), PoolLimits.defaults(), found::add);
      assertTrue(damage.isFound(), "seed " + SEED + ", round " + round);
      assertEquals(
          intact(records, old.array(), content), found, "seed " + SEED + ", round " + round);
    }
  }

  enum Interference {
    DELETED,
    MOVED,
    EMPTIED,
    CUT,
    EXTENDED,
    REPLACED,
    OVERWRITTEN,
    OVERWRITTEN_WITH_AN_OLD_COPY
  }

  private void interfere(Interference how, byte[] old) throws IOException {
    Path other = directory.resolve("other");
    byte[] noise = new byte[BYTES];
    random.nextBytes(noise);
    switch (how) {
      case DELETED -> Files.delete(file());
      case MOVED -> Files.move(file(), other, StandardCopyOption.REPLACE_EXISTING);
      case EMPTIED -> Files.write(file(), new byte[0]);
      case CUT -> Files.write(file(), Arrays.copyOf(old, 20));
      case EXTENDED -> overwrite(Files.size(file()), noise);
      case REPLACED ->
          Files.move(Files.write(other, old), file(), StandardCopyOption.REPLACE_EXISTING);
      case OVERWRITTEN -> overwrite(0, noise);
      case OVERWRITTEN_WITH_AN_OLD_COPY -> overwrite(0, old);
    }
    if (Files.exists(file())) {
      // The file system's clock may not have ticked since the last write.
      Files.setLastModifiedTime(file(), FileTime.fromMillis(random.nextInt(1 << 30)));
    }
  }

  private void overwrite(long at, byte[] content) throws IOException {
    try (RandomAccessFile out = new RandomAccessFile(file().toFile(), "rw")) {
      out.seek(at);
      out.write(content);
    }
  }

  @ParameterizedTest
  @Tag("slow")
  @EnumSource
  void whatIsConfirmedIsInTheFileAfterInterference(Interference how) throws IOException {
    AcceptedLog log = open();
    add(log, List.of(transaction(1, "first"), transaction(1, "decided")));
    byte[] old = Files.readAllBytes(file());
    add(log, List.of(transaction(1, "third")));
    pool.remove(transaction(1, "decided").hash());
    log.sweep();

    interfere(how, old);
    add(log, List.of(transaction(1, "new")));
    assertEquals(List.copyOf(pool.values()), stored(), "a new one");

    interfere(how, old);
    assertEquals(SubmitResult.DUPLICATE, accept(log, transaction(1, "third"), this::offer));
    assertTrue(log.commit());
    assertEquals(List.copyOf(pool.values()), stored(), "a retry");

    interfere(how, old);
    log.check();
    assertEquals(List.copyOf(pool.values()), stored(), "without submissions");
    assertEquals(how == Interference.EXTENDED ? 0 : 3, log.damages());
    assertEquals(log.damages(), logged.list.size());
    assertEquals(0, log.lostRecords());
  }

  @Test
  void damageThatLeavesNoTraceInTheTimeIsFoundByARetryOrACheck() throws IOException {
    AcceptedLog log = open();
    add(log, List.of(transaction(1, "a"), transaction(1, "b")));
    for (Runnable step :
        List.<Runnable>of(() -> accept(log, transaction(1, "a"), this::offer), log::check)) {
      FileTime before = Files.getLastModifiedTime(file());
      overwrite(0, new byte[SECTOR]);
      Files.setLastModifiedTime(file(), before);
      step.run();
      assertTrue(log.commit());
      assertEquals(List.copyOf(pool.values()), stored());
    }
  }

  /** Those of an earlier run are only on the disk. */
  @Test
  void unfinishedTransactionsSurviveADeletionAndAreCountedIfOverwritten() throws IOException {
    List<Transaction> all = List.of(transaction(1, "a"), transaction(1, "b"), transaction(1, "c"));
    add(open(), all);
    AcceptedLog log = open();
    Files.delete(file());
    log.check();
    assertEquals(all, stored());
    overwrite(12, new byte[2 * 18]);
    assertEquals(SubmitResult.DUPLICATE, accept(log, all.get(1), this::offer));
    assertTrue(log.commit());
    assertEquals(all.subList(1, 3), stored());
    assertEquals(1, log.lostRecords());
    assertFalse(log.isUnfinished(all.get(0).hash()));
    overwrite(12 + 2 * 18, new byte[18]);
    log.resume(this::offer);
    assertEquals(all.subList(1, 2), List.copyOf(pool.values()));
    assertEquals(2, log.lostRecords());
  }

  /** The pool has the transaction, and so calls the retry a duplicate. */
  @Test
  void aRetryAfterAFailedWriteIsNotConfirmedUntilItIsWritten() throws IOException {
    AcceptedLog log = open();
    add(log, List.of(transaction(1, "a")));
    disk.capacity = 40;
    accept(log, transaction(1, "b"), this::offer);
    assertFalse(log.commit());
    log.check();
    assertEquals(SubmitResult.POOL_FULL, accept(log, transaction(1, "b"), this::offer));
    assertFalse(log.letGo(10, 20), "nor may blocks be pruned");
    disk.capacity = Long.MAX_VALUE;
    log.check();
    assertEquals(SubmitResult.DUPLICATE, accept(log, transaction(1, "b"), this::offer));
    assertTrue(log.commit());
    assertEquals(List.of(transaction(1, "a"), transaction(1, "b")), stored());
    assertEquals(1, logged.list.size(), logged.list.toString());
  }

  @Test
  void aDuplicateThatOnlyThePoolHasIsStored() throws IOException {
    AcceptedLog log = open();
    offer(transaction(1, "a"));
    assertEquals(SubmitResult.DUPLICATE, accept(log, transaction(1, "a"), this::offer));
    assertEquals(
        SubmitResult.DUPLICATE,
        accept(log, transaction(1, "decided"), _ -> SubmitResult.DUPLICATE));
    assertTrue(log.commit());
    assertEquals(List.of(transaction(1, "a")), stored());
  }

  @Test
  void aFullDiskRefusesUntilItHasSpaceAndLeavesNoDamage() throws IOException {
    AcceptedLog log = open();
    disk.capacity = BYTES / 2;
    for (int i = 0; i < 3; i++) {
      assertEquals(SubmitResult.POOL_FULL, accept(log, transaction(1, "a"), this::offer));
      assertEquals(List.of(), stored());
      log.check();
    }
    disk.capacity = Long.MAX_VALUE;
    add(log, List.of(transaction(1, "a")));
    assertEquals(1, logged.list.size(), logged.list.toString());
    assertEquals(0, log.damages());
  }

  @Test
  void anUnreadablePageIsReadAsZeros() throws IOException {
    byte[] content = new byte[3 * 4096];
    Arrays.fill(content, (byte) 1);
    Files.write(file(), content);
    disk.badSector = 5000;
    Arrays.fill(content, 4096, 2 * 4096, (byte) 0);
    try (FileChannel in = disk.open(file())) {
      assertEquals(ByteBuffer.wrap(content), AcceptedFile.read(in, ByteBuffer.allocate(BYTES), 0));
    }
  }

  /** An interrupt closes the channel. */
  @Test
  void anInterruptLosesNothing() throws IOException {
    add(open(), List.of(transaction(1, "a")));
    AcceptedLog log = AcceptedLog.open(file(), PoolLimits.defaults(), _ -> false);
    opened.add(log);
    Thread.currentThread().interrupt();
    log.resume(this::offer);
    assertTrue(Thread.interrupted());
    log.check();
    assertEquals(1, log.unfinished());
    assertEquals(0, log.damages());
    add(log, List.of(transaction(1, "b")));
    assertEquals(List.of(transaction(1, "a"), transaction(1, "b")), stored());
  }
}
