package io.hotshot4j.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A chain that has all its blocks, and needs its snapshot because one cannot be replayed. */
@Tag("slow")
@Timeout(120)
class UnprunedBackupTest {
  private final Path directory;
  private final Path home;
  private final Path backup;
  private volatile long outside = 7;
  private final StateMachine<Long> machine =
      (state, call, _) -> Outcome.done(state.add("n", call.utf8().isEmpty() ? 1 : outside));

  UnprunedBackupTest(@TempDir Path directory) {
    this.directory = directory;
    this.home = directory.resolve("home");
    this.backup = directory.resolve("backup");
  }

  private StateBuilder<Long> node(Path at) {
    return ReplicatedState.builder(machine, Backend.memory())
        .home(at)
        .transport(run -> MemoryNetwork.create().endpoint(run.id()));
  }

  @BeforeEach
  void backUp() {
    var members = Committee.ofEqualStake(List.of(NodeHome.of(home).publicKey()));
    var genesis = Driver.withNewestRules(Genesis.of(members));
    try (var node = node(home).genesis(genesis).start()) {
      node.execute(Transaction.ofUtf8("outside")).join();
      node.engine().takeSnapshot().toCompletableFuture().join();
      outside = 8;
      node.execute(Transaction.ofUtf8("")).join();
      ReplicatedState.chainTools(home).backupWithKey(backup);
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {NodeOptions.AUTOMATIC, 1_000, NodeOptions.RETAIN_ALL})
  void aRestoredNodeStartsFromTheSnapshot(long retention) {
    Path restored = directory.resolve("restored");
    assertEquals(1, ReplicatedState.chainTools(restored).restore(backup).chain().first());
    try (var node = node(restored).options(it -> it.withRetainedBlocks(retention)).start()) {
      assertEquals(8, node.read(Consistency.LOCAL, state -> state.getLong("n")).join());
    }
  }

  @Test
  void aReplayAndAnExportStillBeginAtTheGenesis() throws IOException {
    for (Path source : List.of(home, backup)) {
      StateReplay replay = StateReplay.of(source, machine);
      assertThrows(DivergenceException.class, () -> replay.run(Backend.memory()));
    }
    Path export = directory.resolve("export");
    Path imported = directory.resolve("imported");
    var tools = ReplicatedState.chainTools(home);
    long exported = tools.export(export, OptionalLong.empty(), OptionalLong.empty()).bytes();
    try (InputStream in = Files.newInputStream(export)) {
      ReplicatedState.chainTools(imported).importChain(in, "export");
    }
    assertFalse(Files.exists(imported.resolve("consensus/snapshot")));
    Files.delete(home.resolve("consensus/snapshot"));
    Path plain = directory.resolve("plain");
    assertEquals(exported, tools.export(plain, OptionalLong.empty(), OptionalLong.empty()).bytes());
  }
}
