package io.hotshot4j.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.chain.ChainReport;
import io.hotshot4j.node.chain.ChainTools;
import io.hotshot4j.node.chain.ReplayReport;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.storage.FileStorage;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Replays the chains of real nodes, and finds what a machine with another locale does. */
@Timeout(120)
class StateReplayTest {
  private static final StateMachine<Long> MACHINE = words(Locale.ROOT);
  private static final StateMachine<Long> TURKISH = words(Locale.forLanguageTag("tr"));

  private final Path directory;
  private final Path home;
  private final MemoryNetwork network = MemoryNetwork.create();

  StateReplayTest(@TempDir Path directory) {
    this.directory = directory;
    home = directory.resolve("home");
    createHomes(List.of(home));
  }

  private static StateMachine<Long> words(Locale locale) {
    return (state, call, _) -> {
      state.add("calls", 1);
      return Outcome.done(state.add(call.utf8().toUpperCase(locale), 1));
    };
  }

  private static void createHomes(List<Path> homes) {
    var keys = homes.stream().map(it -> NodeHome.of(it).publicKey()).toList();
    Genesis genesis = Driver.withNewestRules(Genesis.of(Committee.ofEqualStake(keys)));
    homes.forEach(it -> NodeHome.of(it).store(genesis));
  }

  private StateBuilder<Long> node(Path at, StateMachine<Long> machine, StateBackend backend) {
    return ReplicatedState.builder(machine, backend)
        .home(at)
        .transport(local -> network.endpoint(local.id()));
  }

  private StateBackend sqlite(String name) {
    return Backend.jdbc("jdbc:sqlite:" + directory.resolve(name));
  }

  private static BlockHeight call(ReplicatedState<Long> node, String word) {
    return node.execute(Transaction.ofUtf8(word)).join().height();
  }

  /** Returns the height of the last word. */
  private BlockHeight decide(String... words) {
    try (ReplicatedState<Long> node = node(home, MACHINE, Backend.memory()).start()) {
      return Stream.of(words).map(it -> call(node, it)).reduce((_, b) -> b).orElseThrow();
    }
  }

  private Path report(StateMachine<?> machine, BlockHeight height, String name) {
    Path file = directory.resolve(name);
    try {
      StateReplay.of(home, machine).to(height).report(file).run(Backend.memory());
    } catch (DivergenceException e) {
      assertEquals(height, e.height());
    }
    return file;
  }

  private static void assertContains(String text, String... parts) {
    Stream.of(parts).forEach(part -> assertTrue(text.contains(part), part + " in " + text));
  }

  private static void assertRefused(String why, Executable job) {
    assertContains(String.valueOf(assertThrows(HotShotException.class, job).getMessage()), why);
  }

  private Map<Path, Bytes> contents() throws IOException {
    Map<Path, Bytes> contents = new HashMap<>();
    try (Stream<Path> files = Files.walk(home)) {
      for (Path file : files.toList()) {
        contents.put(
            file, Files.isDirectory(file) ? Bytes.EMPTY : Bytes.wrap(Files.readAllBytes(file)));
      }
    }
    return contents;
  }

  @Test
  @Tag("slow")
  void aDivergedMemberShowsTheCallAndTheKeyAndIsRepaired() throws IOException {
    List<Path> homes = IntStream.range(0, 4).mapToObj(i -> directory.resolve("n" + i)).toList();
    createHomes(homes);
    Path diverged = homes.get(3);
    StateMachine<Long> machine = MACHINE;
    try (var first = node(homes.get(0), machine, Backend.memory()).start();
        var second = node(homes.get(1), machine, Backend.memory()).start();
        var third = node(homes.get(2), machine, Backend.memory()).start()) {
      BlockHeight height;
      Path theirs;
      try (var odd = node(diverged, TURKISH, sqlite("odd.db")).start()) {
        call(odd, "word");
        height = call(first, "title");
        Throwable end =
            assertThrows(CompletionException.class, odd.ended().toCompletableFuture()::join);
        assertEquals(height, assertInstanceOf(DivergenceException.class, end.getCause()).height());
        theirs = diverged.resolve("divergence-" + height + ".txt");
        assertTrue(Files.exists(theirs));
      }
      call(second, "more");
      Path healthy = homes.get(1);
      Path good = directory.resolve("good.txt");
      // snippet:compare
      StateReplay.of(healthy, machine).to(height).report(good).run(Backend.memory());
      StateReplay.compare(good, theirs).ifPresent(System.out::println);
      // end:compare
      String shown = Files.readString(Path.of("../../../doc/embedding/bugs.md"));
      assertEquals(
          shown.replaceAll("(?s).*```text\\R(.*?)\\R```.*", "$1").lines().toList(),
          StateReplay.compare(good, theirs)
              .orElseThrow()
              .replace("" + good, "good.txt")
              .replace("" + theirs, "divergence-7.txt")
              .replaceFirst("request \\w+", "request 5d1f09c2")
              .lines()
              .toList());
      assertEquals(List.of(), ReplicatedState.chainTools(diverged).unknownFiles());
      try (var repaired = node(diverged, machine, sqlite("odd.db")).start()) {
        assertEquals(2, repaired.execute(Transaction.ofUtf8("title")).join().result());
        assertEquals(2, third.read(Consistency.LINEARIZABLE, it -> it.getLong("TITLE")).join());
      }
    }
  }

  @Test
  @Tag("slow")
  void aReplayFindsTheFirstBlockThatDiffers() throws IOException {
    BlockHeight height = decide("word", "title");
    decide("it");
    Path source = directory.resolve("backup");
    Path report = directory.resolve("report.txt");
    ReplicatedState.chainTools(home).backupWithKey(source);
    StateMachine<Long> newCode = TURKISH;
    Executable replay =
        () -> {
          // snippet:replay
          StateReplay.of(source, newCode)
              .progress(
                  (step, done, total) -> System.out.println(step + ": " + done + " of " + total))
              .report(report)
              .run(Backend.memory());
          // end:replay
        };
    assertEquals(height, assertThrows(DivergenceException.class, replay).height());
    assertEquals(Optional.empty(), StateReplay.compare(report, report(TURKISH, height, "again")));
    Path other = directory.resolve("other.txt");
    assertThrows(
        DivergenceException.class,
        () -> StateReplay.of(home, TURKISH).report(other).run(sqlite("scratch.db")));
    assertEquals(Files.readString(report), Files.readString(other));

    Path good = report(MACHINE, height, "good");
    StateMachine<Long> postponing =
        (state, call, block) ->
            call.utf8().equals("title") ? Outcome.later() : MACHINE.execute(state, call, block);
    Path rejected = report(postponing, height, "rejected");
    assertContains(Files.readString(rejected), "is postponed by the state machine");
    assertContains(StateReplay.compare(good, rejected).orElseThrow(), "\"title\"", "status LATER");
    StateMachine<Bytes> otherResults =
        (state, call, block) -> {
          MACHINE.execute(state, call, block);
          return Outcome.done(call.bytes());
        };
    assertContains(
        StateReplay.compare(good, report(otherResults, height, "results")).orElseThrow(),
        "states are equal",
        "result \"title\"");

    assertRefused(
        "different blocks",
        () -> StateReplay.compare(good, report(MACHINE, height.next(), "next")));
    assertRefused("not a complete report", () -> StateReplay.compare(good, source));
    Path cut = Files.write(directory.resolve("cut"), Files.readAllLines(good).subList(0, 5));
    assertRefused("not a complete report", () -> StateReplay.compare(good, cut));
  }

  @Test
  void aNodeThatDivergesWhileItStartsLeavesAReport() throws IOException {
    BlockHeight height = decide("title");
    assertThrows(DivergenceException.class, () -> node(home, TURKISH, Backend.memory()).start());
    assertEquals(
        Files.readString(report(TURKISH, height, "replayed")),
        Files.readString(home.resolve("divergence-" + height + ".txt")));
  }

  @Test
  void aReportIsPlainTextWithShortLines() throws IOException {
    BlockHeight height = decide("\u001b[2J\"\nend: é");
    List<Path> reports = new ArrayList<>();
    for (byte last = 0; last < 2; last++) {
      byte[] large = new byte[100_000];
      large[large.length - 1] = last;
      StateMachine<String> machine =
          (state, call, _) -> {
            state.put(call.bytes(), Bytes.wrap(large));
            return Outcome.done(call.utf8());
          };
      reports.add(report(machine, height, "report" + last));
    }
    String text = Files.readString(reports.get(0));
    assertTrue(
        text.length() < 4_000 && text.chars().allMatch(c -> c == '\n' || c >= ' ' && c <= '~'),
        text);
    assertContains(
        StateReplay.compare(reports.get(0), reports.get(1)).orElseThrow(),
        "put \"\\x1b[2J\"\\x0aend: \\xc3\\xa9\" = ",
        "100000 bytes");
  }

  @Test
  void aHomeWithATornLogAndNoKeyStaysUnchanged() throws IOException {
    BlockHeight height = decide("word");
    Files.delete(home.resolve("key.pem"));
    try (var logs = Files.newDirectoryStream(home.resolve("consensus"), "log-*[0-9]")) {
      Path log = logs.iterator().next();
      Files.write(log, new byte[] {0, 0, 1, 7, 7, 7}, StandardOpenOption.APPEND);
    }
    List<String> repairs = new ArrayList<>();
    ReplicatedState.chainTools(home).check(repairs::add);
    assertFalse(repairs.isEmpty());
    Map<Path, Bytes> before = contents();
    assertTrue(StateReplay.of(home, MACHINE).run(Backend.memory()).last() >= height.value());
    assertEquals(before, contents());
  }

  @Test
  @Tag("slow")
  void aPrunedChainBeginsWithItsSnapshot() throws IOException {
    Path backup = directory.resolve("backup");
    Path export = directory.resolve("export");
    try (var node =
        node(home, MACHINE, Backend.memory())
            .with(Members.create())
            .options(it -> it.withSnapshotEvery(1_000).withRetainedBlocks(5))
            .start()) {
      IntStream.range(0, 20).forEach(_ -> call(node, "word"));
      while (ReplicatedState.chainTools(home).check(_ -> {}).first() == 1) {
        call(node, "word");
        node.engine().takeSnapshot().toCompletableFuture().join();
      }
      IntStream.range(0, 4).forEach(_ -> call(node, "title"));
    }
    ReplicatedState.chainTools(home).backup(backup);
    ReplicatedState.chainTools(home).export(export, OptionalLong.empty(), OptionalLong.empty());
    Map<Path, Bytes> before = contents();
    for (Path source : List.of(home, backup, export)) {
      StateReplay replay = StateReplay.of(source, MACHINE);
      ChainReport done = replay.run(Backend.memory());
      assertTrue(done.first() > 20 && done.blocks() >= 4, done.toString());
      assertRefused(
          "begins after block", () -> replay.to(new BlockHeight(1)).run(Backend.memory()));
      assertThrows(
          DivergenceException.class,
          () -> StateReplay.of(source, TURKISH).members(Members.create()).run(Backend.memory()));
    }
    assertEquals(before, contents());
  }

  private static long wordsAt(StateReplay replay, BlockHeight height) {
    return replay.read(height, Backend.memory(), it -> it.getLong("WORD"));
  }

  @Test
  void aStateBelowTheSnapshotOfAnUnprunedChainIsRebuiltFromTheGenesis() {
    try (var node = node(home, MACHINE, Backend.memory()).start()) {
      BlockHeight first = call(node, "word");
      call(node, "word");
      BlockHeight snapshot = node.engine().takeSnapshot().toCompletableFuture().join();

      assertEquals(1, wordsAt(StateReplay.of(home, MACHINE), first));
      StateMachine<Long> unable = (_, _, _) -> Outcome.done(0L);
      assertEquals(2, wordsAt(StateReplay.of(home, unable), snapshot), "no block is executed");
      assertEquals(1, wordsAt(StateReplay.of(home, new Later("throws")), first));
    }
  }

  @Test
  void anUnprunedChainIsRebuiltFromTheGenesisIfItsSnapshotIsDamaged() throws IOException {
    BlockHeight height;
    try (var node = node(home, MACHINE, Backend.memory()).start()) {
      call(node, "word");
      height = node.engine().takeSnapshot().toCompletableFuture().join();
    }
    Path chunks;
    try (var files = Files.newDirectoryStream(home.resolve("consensus"), "snapshot-*")) {
      chunks = files.iterator().next();
    }
    byte[] content = Files.readAllBytes(chunks);
    content[content.length - 1] ^= 1;
    Files.write(chunks, content);
    assertEquals(1, wordsAt(StateReplay.of(home, MACHINE), height));
    Files.delete(chunks);
    assertEquals(1, wordsAt(StateReplay.of(home, MACHINE), height));
    Files.writeString(home.resolve("consensus/snapshot"), "no snapshot");
    assertEquals(1, wordsAt(StateReplay.of(home, MACHINE), height));
  }

  @Test
  @Tag("slow")
  void aNodeThatRetainsNoStatePrunesWithoutSnapshots() {
    var builder =
        node(home, MACHINE, sqlite("state.db"))
            .options(it -> it.withSnapshotEvery(0).withRetainedBlocks(0))
            .engine(it -> it.retainStatesFrom(() -> new BlockHeight(View.MAX_VALUE)));
    try (var node = builder.start()) {
      BlockHeight first = call(node, "word");
      Eventually.until(
          "pruning",
          () -> {
            call(node, "word");
            return node.engine().decided(first).isEmpty();
          });
    }
  }

  @Test
  @Tag("slow")
  void everyRetainedStateIsRebuiltFromAHomeABackupOrAStorage() throws IOException {
    AtomicReference<BlockHeight> oldest = new AtomicReference<>(BlockHeight.GENESIS);
    Supplier<ReplicatedState<Long>> start =
        () ->
            node(home, MACHINE, sqlite("state.db"))
                .with(Members.create())
                .options(it -> it.withSnapshotEvery(4).withRetainedBlocks(0))
                .engine(it -> it.retainStatesFrom(oldest::get))
                .start();
    ChainTools tools = ReplicatedState.chainTools(home);
    List<BlockHeight> heights = new ArrayList<>();
    try (var node = start.get()) {
      do {
        heights.add(call(node, "word"));
        oldest.set(heights.getLast());
      } while (tools.check(_ -> {}).first() <= heights.getFirst().next().value());
      heights.add(call(node, "word"));
      oldest.set(heights.getLast());
    }
    int anchor = heights.size() - 1;
    Path older = directory.resolve("older");
    tools.backup(older);
    for (BlockHeight known : List.of(BlockHeight.GENESIS, heights.get(anchor))) {
      oldest.set(known);
      try (var node = start.get()) {
        IntStream.range(0, 8).forEach(_ -> heights.add(call(node, "word")));
        node.engine().takeSnapshot().toCompletableFuture().join();
        IntStream.range(0, 4).forEach(_ -> heights.add(call(node, "word")));
      }
    }
    Path backup = directory.resolve("backup");
    tools.backup(backup);

    StateReplay ofHome = StateReplay.of(home, MACHINE);
    for (int i : List.of(anchor, anchor + 9, heights.size() - 1)) {
      assertEquals(i + 1, wordsAt(ofHome, heights.get(i)));
      assertEquals(i + 1, wordsAt(StateReplay.of(backup, MACHINE), heights.get(i)));
    }
    Genesis genesis = ofHome.genesis();
    try (ConsensusStorage storage = FileStorage.open(home.resolve("consensus"))) {
      StateReplay replay = StateReplay.of(genesis, storage, MACHINE);
      assertEquals(anchor + 1, wordsAt(replay, heights.get(anchor)));
      assertEquals(heights.size(), wordsAt(replay, heights.getLast()));
      assertRefused("only the states from its snapshot", () -> wordsAt(replay, heights.getFirst()));
    }
    assertRefused(
        "but height " + heights.getLast() + " is needed: use a newer backup",
        () -> wordsAt(StateReplay.of(older, MACHINE), heights.getLast()));
  }

  @Test
  @Tag("slow")
  void aReplayWithoutCallsFailsAndCanBeginAtARetainedState() {
    StateMachine<Long> machine = MACHINE;
    BlockHeight title;
    try (var node =
        node(home, machine, sqlite("state.db"))
            .options(it -> it.withSnapshotEvery(1_000).withRetainedBlocks(10))
            .start()) {
      do {
        title = call(node, "title");
        call(node, "title");
        node.engine().takeSnapshot().toCompletableFuture().join();
      } while (ReplicatedState.chainTools(home).check(_ -> {}).first() == 1);
      node.read(Consistency.LINEARIZABLE, _ -> true).join();
      assertRefused("tested nothing", () -> StateReplay.of(home, TURKISH).run(Backend.memory()));
      ReplayReport done = StateReplay.of(home, machine).from(node).run(Backend.memory());
      assertTrue(done.first() > 1 && done.calls() >= 2, done::toString);
      assertEquals(
          1, StateReplay.of(home, machine).from(node).after(title).run(Backend.memory()).calls());
      ((CurrentRunStateNodeProxy<Long>) node).versions().flush();
    }
    try (StateBackend stored = sqlite("state.db")) {
      assertTrue(StateReplay.of(home, machine).from(stored).run(Backend.memory()).calls() >= 2);
      assertThrows(
          DivergenceException.class,
          () -> StateReplay.of(home, TURKISH).from(stored).run(Backend.memory()));
    }
    assertRefused(
        "has no state",
        () -> StateReplay.of(home, machine).from(Backend.memory()).run(Backend.memory()));
  }

  /** Version 3, which needs three steps for each version, and has the fault that it names. */
  private record Later(String fault) implements StateMachine<Long> {
    @Override
    public int machineVersion() {
      return 3;
    }

    @Override
    public Outcome<Long> execute(Store state, Transaction call, BlockInfo block) throws Exception {
      return MACHINE.execute(state, call, block);
    }

    @Override
    public boolean migrate(Store state, BlockInfo block) {
      if (fault.equals("throws") && state.getLong("steps") == 5 && state.getLong("WORD") > 0) {
        throw new IllegalStateException("a bad row");
      }
      return !fault.equals("endless") && state.add("steps", 1) % 3 == 0;
    }

    @Override
    public void endBlock(Store state, BlockInfo block) {
      if (fault.equals("hook") && state.machineVersion() == 3) {
        throw new IllegalStateException("a bad row");
      }
    }
  }

  @Test
  void aHigherVersionMigratesTheScratchState() {
    decide("word", "title");
    assertEquals(2, StateReplay.of(home, new Later("")).run(Backend.memory()).calls());
    Map.of(
            "throws", "migration to version 3 has failed",
            "endless", "migration to version 2 does not end",
            "hook", "after the migration, endBlock has failed")
        .forEach((fault, why) ->
            assertRefused(why, () -> StateReplay.of(home, new Later(fault)).run(Backend.memory())));
  }

  @Test
  @Tag("slow")
  void twoMembersAgainstTwoLeaveReportsOfTheCall() {
    List<Path> homes = IntStream.range(0, 4).mapToObj(i -> directory.resolve("n" + i)).toList();
    createHomes(homes);
    List<ReplicatedState<Long>> nodes = new ArrayList<>();
    Optional<String> common = Optional.empty();
    try {
      for (Path each : homes) {
        nodes.add(
            node(each, nodes.size() < 2 ? MACHINE : TURKISH, Backend.memory())
                .options(it -> it.withViewTimeout(Duration.ofMillis(500)))
                .start());
      }
      call(nodes.getFirst(), "word");
      var _ = nodes.getFirst().execute(Transaction.ofUtf8("title"));
      while (common.isEmpty() || homes.stream().anyMatch(it -> reportsIn(it).isEmpty())) {
        LockSupport.parkNanos(50_000_000);
        common =
            reportsIn(homes.get(0)).stream().filter(reportsIn(homes.get(3))::contains).findAny();
      }
    } finally {
      nodes.forEach(ReplicatedState::close);
    }
    assertContains(
        StateReplay.compare(homes.get(0).resolve(common.get()), homes.get(3).resolve(common.get()))
            .orElseThrow(),
        "\"title\"",
        "put \"TITLE\"");
    assertEquals(List.of(), ReplicatedState.chainTools(homes.get(0)).unknownFiles());
  }

  private static List<String> reportsIn(Path home) {
    return Stream.of(home.toFile().list())
        .filter(it -> it.matches("divergence-view-\\d+.txt"))
        .toList();
  }

  @Test
  void badInputIsRefused() throws IOException {
    StateBackend used = Backend.memory();
    try (var node = node(home, MACHINE, used).start()) {
      call(node, "word");
    }
    Path key = home.resolve("key.pem");
    Path backup = directory.resolve("backup");
    ReplicatedState.chainTools(home).backup(backup);
    byte[] whole = Files.readAllBytes(backup);
    Path cut = Files.write(directory.resolve("cut"), Arrays.copyOf(whole, whole.length - 9));
    Map.of(
            key,
            "is not a backup",
            cut,
            "truncated at block",
            directory,
            "consensus/ is missing",
            directory.resolve("none"),
            "does not exist")
        .forEach((source, why) ->
            assertRefused(why, () -> StateReplay.of(source, MACHINE).run(Backend.memory())));
    assertRefused("needs an empty backend", () -> StateReplay.of(home, MACHINE).run(used));
    assertRefused(
        "the last block is",
        () -> StateReplay.of(home, MACHINE).to(new BlockHeight(999)).run(Backend.memory()));
    for (Path report : List.of(key, directory.resolve("none/report"))) {
      assertRefused(
          "must be a new file",
          () -> StateReplay.of(home, MACHINE).report(report).run(Backend.memory()));
    }
  }

  @Test
  @Tag("slow")
  void aReplayTakesNoMoreCpuTimeThanThatOfAStart() {
    BlockHeight height =
        decide(IntStream.range(0, 150).mapToObj(i -> "word " + i).toArray(String[]::new));
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long replay = Long.MAX_VALUE;
    long start = Long.MAX_VALUE;
    for (int round = 0; round < 3; round++) {
      long begun = threads.getCurrentThreadCpuTime();
      StateReplay.of(home, MACHINE).to(height).run(Backend.memory());
      long replayed = threads.getCurrentThreadCpuTime();
      replay = Math.min(replay, replayed - begun);
      Set<Thread> older = Thread.getAllStackTraces().keySet();
      try (var node = node(home, MACHINE, Backend.memory()).start()) {
        node.read(Consistency.LINEARIZABLE, _ -> true).join();
        long others =
            Thread.getAllStackTraces().keySet().stream()
                .filter(it -> !older.contains(it))
                .mapToLong(it -> Math.max(0, threads.getThreadCpuTime(it.threadId())))
                .sum();
        start = Math.min(start, others + threads.getCurrentThreadCpuTime() - replayed);
      }
    }
    System.out.println("CPU time of a replay over that of a start: " + (double) replay / start);
    assertTrue(replay <= start, replay + " ns against " + start);
  }
}
