package io.hotshot4j.query.internal.db;

import static io.hotshot4j.query.SampleChain.GENESIS;
import static io.hotshot4j.query.SampleChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.query.ArchivedBlock;
import io.hotshot4j.query.ChainReader;
import io.hotshot4j.query.LatestReader;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.query.SecondHashes;
import io.hotshot4j.query.TransactionPlace;
import io.hotshot4j.query.internal.index.HashIndex;
import io.hotshot4j.query.internal.index.Manifest;
import io.hotshot4j.query.internal.index.RunCheck;
import io.hotshot4j.query.store.SequencerApplication;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Damages each file of a query database. The engine must never wait or fail, and each answer must
 * be that of an intact database or a transient failure. {@code -Dquery.seed} chooses other places.
 */
class DamagedFilesTest {
  private static final long SEED = Long.getLong("query.seed", 49);
  private static final int BLOCKS = 30;

  @TempDir private Path temporary = Path.of(".");

  private final SampleLog log = new SampleLog();
  private final Random random = new Random(SEED);
  private int copies;

  /** The query side of a node, whose background work the test runs. */
  private final class Node implements AutoCloseable {
    final QueryDatabase database;
    final LogCopier logCopier;
    final LocalWriter writer;
    long nanos;

    Node(Path directory) {
      database =
          QueryDatabase.inDirectory(
              directory, Optional.empty(), new FileIndex.Tuning(20, Runnable::run));
      database.bind(GENESIS);
      logCopier = new LogCopier(database, log, true, () -> nanos);
      writer = new LocalWriter(database, logCopier);
    }

    /** Does what the engine does at its start. */
    Node start() {
      long resumed = writer.resumeFrom(log.blocks.size());
      assertEquals(resumed, writer.treeBelow(resumed).size());
      writer.expect(log.blocks.size());
      log.blocks.stream()
          .skip(resumed)
          .forEach(block -> writer.add(block).toCompletableFuture().join());
      return this;
    }

    void decide(int count) {
      for (int i = 0; i < count; i++) {
        writer.add(log.decide()).toCompletableFuture().join();
      }
    }

    void scrub() {
      database.scrubber.orElseThrow().pass(() -> {});
    }

    void settle() {
      nanos += TimeUnit.MINUTES.toNanos(1);
      while (logCopier.step()) {
        // Until it has caught up.
      }
      assertEquals(Optional.empty(), database.trouble());
      assertTrue(logCopier.standsBy());
    }

    @Override
    public void close() {
      writer.close();
      database.close();
    }
  }

  private static Hash second(Transaction transaction) {
    return Sha256.hash(transaction.bytes());
  }

  private static SecondHashes.Answer bySecondHash(ChainReader chain, Transaction transaction) {
    SecondHashes hashes = chain.bySecondHash(DamagedFilesTest::second);
    SecondHashes.Answer answer = hashes.find(second(transaction));
    while (answer instanceof SecondHashes.Indexing) {
      answer = hashes.find(second(transaction));
    }
    return answer;
  }

  private List<Function<ChainReader, ?>> questions() {
    List<Function<ChainReader, ?>> all = new ArrayList<>();
    for (DecidedBlock block : log.blocks.subList(0, BLOCKS)) {
      long height = block.height().value();
      all.add(chain ->
          chain.blockAt(height).map(it -> List.of(it.block(), it.encodedProof(), it.payload())));
      all.add(chain -> chain.heightOfBlock(block.block().commitment()));
      all.add(chain -> chain.heightOfPayload(block.block().header().payloadCommitment()));
      all.add(chain -> chain.totals(height));
      all.add(chain -> chain.proofOf(height - 1, BLOCKS));
      all.add(chain -> chain.namespaces().read(height, height + 1));
      for (Transaction each : block.transactions()) {
        all.add(chain -> chain.transaction(each.hash()));
        all.add(chain -> bySecondHash(chain, each));
      }
    }
    all.add(chain ->
        chain
            .latest()
            .transactions(new TransactionPlace(BLOCKS, 9), 100, new LatestReader.OfNamespace(2)));
    all.add(chain -> chain.transaction(Hash.ZERO));
    all.add(ChainReader::syncState);
    return all;
  }

  private List<Object> answers(ChainReader chain) {
    return questions().stream().<Object>map(question -> question.apply(chain)).toList();
  }

  private void requireRightOrNone(List<Object> expected, Node node, String what) {
    ChainReader chain = node.database.served();
    List<Function<ChainReader, ?>> questions = questions();
    for (int i = 0; i < questions.size(); i++) {
      try {
        assertEquals(expected.get(i), questions.get(i).apply(chain), what);
      } catch (QueryException e) {
        assertTrue(e.isTransient() && node.database.trouble().isPresent(), what + ": " + e);
      }
    }
  }

  /** Leaves a database in "closed", and in "killed" what a kill -9 would have left of it. */
  private List<Object> prepare() throws IOException {
    System.out.println("seed " + SEED);
    try (Node node = new Node(temporary.resolve("closed")).start()) {
      for (int i = 0; i < BLOCKS; i++) {
        node.decide(1);
        bySecondHash(node.database.reader(), transaction(1, "none"));
        if (i == BLOCKS / 2) {
          node.database.housekeeping().onWriter(() -> checkpoint(node));
        }
      }
      node.database.housekeeping().onWriter(() -> "has finished its merges");
      Files.move(copy("closed"), temporary.resolve("killed"));
      assertEquals(List.of(), FileCheck.of(temporary.resolve("closed")));
      return answers(node.database.served());
    }
  }

  private static boolean checkpoint(Node node) {
    try {
      while (!node.database.file.orElseThrow().checkpoints().orElseThrow().run()) {
        Thread.yield(); // A background thread is reading.
      }
      return true;
    } catch (IOException | SQLException e) {
      throw new AssertionError(e);
    }
  }

  private List<String> names(String directory) throws IOException {
    try (Stream<Path> files = Files.list(temporary.resolve(directory))) {
      return files.map(file -> String.valueOf(file.getFileName())).sorted().toList();
    }
  }

  private Path copy(String directory) throws IOException {
    Path copy = Files.createDirectory(temporary.resolve("copy" + copies++));
    for (String name : names(directory)) {
      Files.copy(temporary.resolve(directory).resolve(name), copy.resolve(name));
    }
    return copy;
  }

  private List<String> runs(String directory, String index) throws IOException {
    return names(directory).stream().filter(name -> name.startsWith(index + "-")).toList();
  }

  /** Returns whether the node had to rebuild the database. */
  private boolean recovers(Path directory, List<Object> expected, String what) {
    boolean rebuilds;
    try (Node node = new Node(directory).start()) {
      requireRightOrNone(expected, node, what);
      node.scrub();
      node.settle();
      assertEquals(expected, answers(node.database.served()), what);
      rebuilds = node.database.file.orElseThrow().wasReplaced();
    }
    assertEquals(List.of(), FileCheck.of(directory), what);
    return rebuilds;
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"closed", "killed"})
  void eachFileOfAStoppedNode(String state) throws IOException {
    List<Object> expected = prepare();
    assertFalse(recovers(copy(state), expected, "intact"));
    assertFalse(runs(state, "transactions").isEmpty() || runs(state, "second").isEmpty());
    for (String name : names(state)) {
      for (Harm harm : Harm.values()) {
        Path directory = copy(state);
        if (harm.apply(directory.resolve(name), random)) {
          String what = harm + " of " + name + " with seed " + SEED;
          String checked = FileCheck.of(directory).toString();
          boolean rebuilds = recovers(directory, expected, what);
          if (state.equals("closed")) {
            boolean matters = name.equals(PageSums.DATABASE) || name.endsWith(".run");
            assertTrue(rebuilds || !matters, what);
            assertEquals(rebuilds, checked.contains(name), what + ": " + checked);
          }
        }
      }
    }
  }

  /** Not the files of the write-ahead log, which SQLite trusts while it has them open. */
  @Tag("slow")
  @Test
  void eachFileOfARunningNode() throws IOException {
    List<Object> expected = prepare();
    for (String name : names("closed")) {
      for (Harm harm : Harm.values()) {
        Path directory = copy("closed");
        try (Node node = new Node(directory).start()) {
          node.database.housekeeping().onWriter(() -> checkpoint(node));
          if (Files.exists(directory.resolve(name))
              && harm.apply(directory.resolve(name), random)) {
            String what = harm + " of " + name + " with seed " + SEED;
            node.scrub();
            requireRightOrNone(expected, node, what);
            node.settle();
            assertEquals(expected, answers(node.database.served()), what);
          }
        }
      }
    }
  }

  @Test
  void aDeletedDirectoryIsRebuiltOnlyFromALogThatHasItsFiles() throws IOException {
    List<Object> expected = prepare();
    Path directory = temporary.resolve("closed");
    try (Node node = new Node(directory).start()) {
      log.hasItsFiles = false;
      for (String name : names("closed")) {
        Files.delete(directory.resolve(name));
      }
      Files.delete(directory);
      node.scrub();
      node.logCopier.step();
      assertTrue(node.database.damage().isPresent() && Files.notExists(directory));

      log.hasItsFiles = true;
      node.settle();
      assertEquals(expected, answers(node.database.served()));
      assertThrows(QueryException.class, () -> new Node(directory), "it is locked again");
    }
  }

  @Test
  void theFirstAndTheLatestReplacedDatabaseAreKept() throws IOException, SQLException {
    prepare();
    Path directory = temporary.resolve("closed");
    List<Long> heights = new ArrayList<>();
    try (Node node = new Node(directory).start()) {
      for (int i = 0; i < 3; i++) {
        node.decide(1);
        heights.add(node.database.height());
        node.database.file.orElseThrow().damage.note("a test says so");
        node.settle();
      }
    }
    assertEquals(2, names("closed").stream().filter(name -> name.startsWith("replaced")).count());
    assertEquals(heights.get(0), heightIn(directory.resolve("replaced-first")));
    assertEquals(heights.get(2), heightIn(directory.resolve("replaced-last")));
  }

  private static long heightIn(Path directory) throws SQLException {
    String url = "jdbc:sqlite:" + directory.resolve(PageSums.DATABASE).toUri();
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT max(height) FROM blocks")) {
      assertTrue(rows.next());
      return rows.getLong(1);
    }
  }

  @Test
  void swappedAndStaleFilesAreNoticed() throws IOException {
    List<Object> expected = prepare();
    List<String> runs = runs("closed", "transactions");
    Path swapped = copy("closed");
    Files.copy(
        swapped.resolve(runs.get(0)),
        swapped.resolve(runs.get(1)),
        StandardCopyOption.REPLACE_EXISTING);
    assertEquals(List.of(swapped.resolve(runs.get(1)) + " is damaged"), FileCheck.of(swapped));
    try (Node node = new Node(swapped)) {
      assertTrue(node.database.file.orElseThrow().wasReplaced());
    }
    assertTrue(Files.notExists(swapped.resolve(Damage.MARKER)));

    Path stale = copy("closed");
    Files.copy(
        temporary.resolve("killed").resolve(PageSums.DATABASE),
        stale.resolve(PageSums.DATABASE),
        StandardCopyOption.REPLACE_EXISTING);
    assertTrue(recovers(stale, expected, "an older database"));
  }

  /** SQLite would replay the start of the log over pages that are newer. */
  @Test
  void aLogThatIsCutAfterItsCheckpointIsNoticed() throws IOException {
    List<Object> expected = prepare();
    Path killed;
    try (Node node = new Node(temporary.resolve("closed")).start()) {
      node.decide(6);
      node.database.housekeeping().onWriter(() -> checkpoint(node));
      killed = copy("closed");
    }
    try (RandomAccessFile file =
        new RandomAccessFile(killed.resolve(PageSums.LOG).toFile(), "rw")) {
      file.setLength(file.length() / 2);
    }
    assertTrue(recovers(killed, expected, "half of the log"));
  }

  /** The start verifies no entries, so a merge or the look-up of a write meets them. */
  @Test
  void blocksAreDecidedWhileTheDatabaseIsRebuilt() throws IOException {
    prepare();
    Path directory = temporary.resolve("closed");
    for (String run : runs("closed", "transactions")) {
      try (RandomAccessFile file = new RandomAccessFile(directory.resolve(run).toFile(), "rw")) {
        file.seek(file.length() - Long.BYTES);
        file.writeLong(-2);
      }
    }
    try (Node node = new Node(directory).start()) {
      node.decide(2 * BLOCKS);
      assertTrue(node.database.trouble().orElseThrow().contains(".run is damaged"));
      assertTrue(node.logCopier.step());
      assertTrue(node.logCopier.step());
      node.decide(1);
      assertEquals(
          Optional.of("the query database is being rebuilt from the chain: it has block 32 of 90"),
          node.database.trouble());
      assertTrue(
          assertThrows(QueryException.class, () -> node.database.served().transaction(Hash.ZERO))
              .isTransient());
      node.settle();
      node.decide(1);
      log.requireAllIn(node.database);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DELETE FROM blocks WHERE height = 3",
        "UPDATE blocks SET header = (SELECT header FROM blocks WHERE height = 2) WHERE height = 3",
        "UPDATE payloads SET content = (SELECT content FROM payloads WHERE height = 2)"
      })
  void aQueryThatMeetsAWrongRowStartsTheRebuild(String damage) throws SQLException {
    try (Node node = new Node(temporary).start()) {
      node.decide(4);
      try (Connection connection = node.database.pool.getConnection()) {
        Sql.update(connection, damage);
      }
      assertTrue(
          assertThrows(
                  QueryException.class,
                  () -> node.database.served().blockAt(3).map(ArchivedBlock::payload))
              .isTransient());
      node.settle();
      log.requireAllIn(node.database);
    }
  }

  /** A program that is told to stop interrupts the thread that opens the database. */
  @Test
  void anInterruptIsNoDamage() throws IOException, SQLException {
    prepare();
    Path directory = temporary.resolve("closed");
    try (DatabaseFile file = DatabaseFile.inDirectory(directory);
        Connection connection = file.getConnection()) {
      String name = FileIndex.NAMES.getFirst();
      Manifest manifest = FileIndex.manifest(connection, name).orElseThrow();
      for (Executable read :
          List.<Executable>of(
              () -> new HashIndex(directory, name, manifest, 20, Runnable::run).close(),
              () -> RunCheck.verify(directory, name, manifest, 0, () -> {}))) {
        Thread.currentThread().interrupt();
        try {
          assertThrows(ClosedByInterruptException.class, read);
        } finally {
          Thread.interrupted();
        }
      }
    }
  }

  @Test
  void aWriteThatFailsIsRepeatedFromTheLog() throws SQLException {
    try (Node node = new Node(temporary).start();
        Connection connection = node.database.pool.getConnection()) {
      Sql.update(connection, "ALTER TABLE totals RENAME TO gone");
      node.decide(3);
      assertFalse(node.logCopier.step());
      assertTrue(node.database.trouble().isPresent());
      Sql.update(connection, "ALTER TABLE gone RENAME TO totals");
      node.settle();
      log.requireAllIn(node.database);
    }
  }

  /** Prunes the log as far as an engine would that retains no blocks. */
  private void prune(Node node) {
    log.lowest =
        new SequencerApplication(node.writer)
            .oldestNeededBlock()
            .map(BlockHeight::value)
            .orElse((long) log.blocks.size());
  }

  @Test
  void theLogKeepsWhatTheDatabaseCouldNotWrite() throws SQLException {
    try (Node node = new Node(temporary).start();
        Connection connection = node.database.pool.getConnection()) {
      node.decide(5);
      Sql.update(connection, "ALTER TABLE totals RENAME TO gone");
      node.decide(10);
      prune(node);
      Sql.update(connection, "ALTER TABLE gone RENAME TO totals");
      node.settle();
      assertEquals(1, node.database.oldest());
      log.requireAllIn(node.database);
      prune(node);
      assertEquals(15, log.lowest);
    }
  }

  @Test
  void theLogKeepsALatePayloadThatTheDatabaseCouldNotWrite() throws SQLException {
    try (Node node = new Node(temporary).start();
        Connection connection = node.database.pool.getConnection()) {
      DecidedBlock late = log.decide();
      node.writer.addHeader(late.block(), late.proof()).toCompletableFuture().join();
      node.decide(4);
      Sql.update(connection, "ALTER TABLE payloads RENAME TO gone");
      node.writer.addPayload(1, late.payload()).toCompletableFuture().join();
      prune(node);
      assertEquals(1, log.lowest);
      Sql.update(connection, "ALTER TABLE gone RENAME TO payloads");
      node.settle();
      log.requireAllIn(node.database);
      prune(node);
      assertEquals(5, log.lowest);
    }
  }

  @Test
  void aPrunedNodeCannotTellUntilItHasRestoredWhatItRetains() {
    try (Node node = new Node(temporary).start()) {
      node.decide(20);
      log.lowest = 8;
      BlockTree earlier = node.database.treeBelow(8);
      Backfill backfill =
          new Backfill(
              node.database,
              height -> log.at(height).map(_ -> log.blocks.get((int) height - 1)),
              () -> Optional.of(earlier));
      backfill.run(20);
      node.database.file.orElseThrow().damage.note("a test says so");
      node.settle();
      node.decide(1);
      ChainReader chain = node.database.served();
      assertEquals(
          Optional.of("the blocks below 21 are being restored to the query database"),
          chain.incompleteness());
      backfill.run(21);
      assertEquals(Optional.empty(), chain.incompleteness());
      assertEquals(
          Optional.of(new TransactionPlace(8, 1)), chain.transaction(transaction(2, "u7").hash()));
    }
  }

  @Test
  void theStartDoesNotWaitForALostDatabase() {
    try (Node node = new Node(temporary.resolve("lost")).start()) {
      node.decide(LocalWriter.MAX_REPLAYED + 1);
      log.save(node.database.treeBelow(90));
    }
    try (Node node = new Node(temporary.resolve("new"))) {
      node.database.readGate().expect(log.blocks::size, false);
      assertTrue(node.database.served().incompleteness().isPresent());
      assertEquals(90, node.writer.resumeFrom(log.blocks.size()));
      node.start();
      assertEquals(0, node.database.height());
      node.settle();
      assertEquals(Optional.empty(), node.database.served().incompleteness());
      assertEquals(log.blocks.size(), node.database.served().height());
    }
  }
}
