package io.hotshot4j.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.chain.ChainReport;
import io.hotshot4j.node.chain.ChainTools;
import io.hotshot4j.node.chain.Restored;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** A backup of the only member rebuilds its state in an empty home with an empty backend. */
@Timeout(120)
class StateBackupTest {
  /** Its first calls store enough for a snapshot of several chunks. */
  private static final StateMachine<Long> COUNTER =
      (state, _, _) -> {
        long count = state.add("n", 1);
        if (count <= 3) {
          state.put("large " + count, Bytes.wrap(new byte[1 << 20]));
        }
        return Outcome.done(count);
      };

  @TempDir private Path temporary = Path.of(".");
  private Path home = temporary;
  private Path newHome = temporary;
  private Path file = temporary;

  @BeforeEach
  void createHome() {
    home = temporary.resolve("home");
    newHome = temporary.resolve("new");
    file = temporary.resolve("backup");
    NodeHome own = NodeHome.of(home);
    own.store(Driver.withNewestRules(Genesis.of(Committee.ofEqualStake(List.of(own.publicKey())))));
  }

  private static StateBuilder<Long> builder(Path at) {
    return ReplicatedState.builder(COUNTER, Backend.memory())
        .home(at)
        .transport(local -> MemoryNetwork.create().endpoint(local.id()));
  }

  private static long add(ReplicatedState<Long> node) {
    node.execute(Transaction.ofUtf8("+1")).join();
    return node.read(Consistency.LINEARIZABLE, state -> state.getLong("n")).join();
  }

  private static void assertContinues(Path at, long count) {
    NodeHome home = NodeHome.of(at);
    home.nextStart().forceRejoin(home.genesis().orElseThrow(), home.publicKey());
    try (ReplicatedState<Long> node = builder(at).start()) {
      assertEquals(count + 1, add(node));
    }
  }

  private static void assertRefused(String why, Executable job) {
    String message = String.valueOf(assertThrows(NodeException.class, job).getMessage());
    assertTrue(message.contains(why), message);
  }

  @Test
  void aCompleteChainIsReplayed() {
    try (ReplicatedState<Long> node = builder(home).start()) {
      add(node);
      ReplicatedState.chainTools(home).backupWithKey(file);
      add(node);
    }
    Restored restored = ReplicatedState.chainTools(newHome).restore(file);
    assertTrue(restored.needsForce());
    assertContinues(newHome, 1);
  }

  @Test
  @Tag("slow")
  void aPrunedChainBeginsWithItsStreamedSnapshot() throws IOException {
    ChainTools tools = ReplicatedState.chainTools(home);
    long count;
    try (ReplicatedState<Long> node =
        builder(home).options(it -> it.withSnapshotEvery(20).withRetainedBlocks(5)).start()) {
      do {
        count = add(node);
      } while (count < 4 || tools.check(_ -> {}).first() == 1);
      tools.backupWithKey(file);
    }
    ChainReport restored = ReplicatedState.chainTools(newHome).restore(file).chain();
    assertTrue(restored.first() > 1 && restored.bytes() > 3 << 20, restored.toString());
    assertContinues(newHome, count);

    Path export = temporary.resolve("export");
    ChainTools importing = ReplicatedState.chainTools(temporary.resolve("imported"));
    long last = tools.export(export, OptionalLong.empty(), OptionalLong.empty()).last();
    try (InputStream in = Files.newInputStream(export)) {
      importing.importChain(in, "export");
    }
    assertEquals(last, importing.check(_ -> {}).last());

    assertDamageIsFound(tools);
  }

  private void assertDamageIsFound(ChainTools tools) throws IOException {
    byte[] whole = Files.readAllBytes(file);
    Path cut = Files.write(temporary.resolve("cut"), Arrays.copyOf(whole, whole.length - 1));
    Path target = temporary.resolve("target");
    assertRefused(
        "truncated after its blocks", () -> ReplicatedState.chainTools(target).restore(cut));
    assertFalse(Files.exists(target));

    try (DirectoryStream<Path> snapshots =
        Files.newDirectoryStream(home.resolve("consensus"), "snapshot-*")) {
      for (Path snapshot : snapshots) {
        byte[] bytes = Files.readAllBytes(snapshot);
        if (bytes.length > 0) {
          bytes[bytes.length / 2] ^= 1;
          Files.write(snapshot, bytes);
        }
      }
    }
    assertRefused("is damaged at offset", () -> tools.check(_ -> {}));
    assertRefused("is damaged at offset", () -> tools.backup(target));
    assertFalse(Files.exists(target));
  }
}
