package io.hotshot4j.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.request.Applied;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The manual's recipes for changing the rules, stopping, copying a state and starting anew. */
@Tag("slow")
@Timeout(120)
class BugRecipesTest {
  private static final Transaction CALL = Transaction.ofUtf8("call");
  private static final long NEW_FEE_HEIGHT = 6;
  private static final long LAST_HEIGHT = 6;
  private static final StateMachine<Long> COUNTER =
      (state, _, _) -> Outcome.done(state.add("count", 1));

  private final MemoryNetwork network = MemoryNetwork.create();
  private final List<ReplicatedState<Long>> started = new ArrayList<>();
  @TempDir private Path directory = Path.of(".");

  @AfterEach
  void close() {
    started.forEach(ReplicatedState::close);
  }

  private List<PublicKey> keys(String... homes) {
    return Stream.of(homes).map(it -> NodeHome.of(directory.resolve(it)).publicKey()).toList();
  }

  private Genesis genesis(String... homes) {
    return Driver.withNewestRules(Genesis.of(Committee.ofEqualStake(keys(homes))));
  }

  private ReplicatedState<Long> start(
      StateMachine<Long> machine, StateBackend backend, Genesis genesis, String home) {
    ReplicatedState<Long> node =
        ReplicatedState.builder(machine, backend)
            .home(directory.resolve(home))
            .genesis(genesis)
            .transport(local -> network.endpoint(local.id()))
            .start();
    started.add(node);
    return node;
  }

  @Test
  void aRuleChangesAtAHeightAndOldBlocksStillReplay() {
    StateMachine<Long> changed =
        (state, _, block) -> {
          long fee = block.height().value() >= NEW_FEE_HEIGHT ? 2 : 1;
          state.add("fees", fee);
          return Outcome.done(fee);
        };
    StateMachine<Long> old = (state, _, _) -> Outcome.done(state.add("fees", 1));
    Genesis genesis = genesis("a");
    try (var node = start(old, Backend.memory(), genesis, "a")) {
      assertTrue(node.execute(CALL).join().height().value() < NEW_FEE_HEIGHT);
    }
    var node = start(changed, Backend.memory(), genesis, "a");
    Applied<Long> call = node.execute(CALL).join();
    while (call.height().value() < NEW_FEE_HEIGHT) {
      assertEquals(1, call.result());
      call = node.execute(CALL).join();
    }
    assertEquals(2, call.result());
  }

  @Test
  void allMembersStopInOneStateFromWhichANewNetworkContinues() {
    StateMachine<Long> stopping =
        (state, call, block) -> {
          if (block.height().value() > LAST_HEIGHT) {
            return Outcome.never("the network has stopped");
          }
          return COUNTER.execute(state, call, block);
        };
    AtomicLong count = new AtomicLong();
    List<List<String>> exports = new ArrayList<>();
    try (LocalCluster<Long> cluster = LocalCluster.start(4, stopping)) {
      var refusal =
          assertThrows(
              CompletionException.class,
              () -> {
                for (int i = 0; i <= LAST_HEIGHT; i++) {
                  count.set(cluster.node(0).execute(CALL).join().result());
                }
              });
      assertTrue(refusal.toString().contains("the network has stopped"), refusal.toString());
      for (ReplicatedState<Long> node : cluster.nodes()) {
        Consistency stopped = Consistency.atLeast(new BlockHeight(LAST_HEIGHT));
        List<String> agreed = node.read(stopped, state -> export(state)).join();
        exports.add(agreed);
      }
    }
    assertEquals(1, exports.stream().distinct().count());
    assertContinues(exports.getFirst(), count.get());
  }

  static List<String> export(StateView state) {
    return state
        .scan(Bytes.EMPTY)
        .map(entry -> entry.getKey().toHex() + " " + entry.getValue().toHex())
        .toList();
  }

  private record Continued(List<String> agreed) implements StateMachine<Long> {
    @Override
    public void genesis(Store state) {
      // snippet:import
      for (String line : agreed) {
        String[] entry = line.split(" ", -1);
        state.put(Bytes.ofHex(entry[0]), Bytes.ofHex(entry[1]));
      }
      // end:import
    }

    @Override
    public Outcome<Long> execute(Store state, Transaction call, BlockInfo block) throws Exception {
      return COUNTER.execute(state, call, block);
    }
  }

  private void assertContinues(List<String> agreed, long count) {
    assertNotEquals(0, count);
    StateMachine<Long> machine = new Continued(agreed);
    List<PublicKey> newKeys = keys("new");
    Genesis larger = Genesis.of(Committee.ofEqualStake(newKeys)).withMaxBlockBytes(8 << 20);
    Genesis genesis = StateRules.newest(larger, machine);
    var node = start(machine, Backend.memory(), genesis, "new");
    assertEquals(count + 1, node.execute(CALL).join().result());
  }

  @Test
  void aNewNetworkUndoesBlocks() {
    List<String> agreed;
    try (var node = start(COUNTER, Backend.memory(), genesis("a"), "a")) {
      BlockHeight good = node.execute(CALL).join().height();
      node.execute(CALL).join();
      agreed = node.read(Consistency.at(good), BugRecipesTest::export).join();
    }
    assertContinues(agreed, 1);
  }

  @Test
  void aNewNetworkContinuesFromADatabaseAfterAllLogsAreLost() throws IOException {
    String database = "jdbc:sqlite:" + directory.resolve("state.db");
    Genesis old = genesis("a");
    try (var node = start(COUNTER, Backend.jdbc(database), old, "a")) {
      node.execute(CALL).join();
    }
    Files.move(directory.resolve("a/consensus"), directory.resolve("lost"));
    PublicKey owner = keys("a").getFirst();
    List<String> agreed;
    // snippet:stored
    try (StateBackend backend = Backend.jdbc(database)) {
      agreed = ReplicatedState.readStored(backend, old, owner, state -> export(state));
    }
    // end:stored
    assertThrows(
        HotShotException.class,
        () -> ReplicatedState.readStored(Backend.memory(), old, owner, StateView::height));
    assertContinues(agreed, 1);
  }

  @Test
  void aStateThatCannotBeReplayedIsCopied() throws IOException {
    AtomicLong outside = new AtomicLong(7);
    StateMachine<Long> faulty =
        (state, call, block) -> {
          if (state.getLong("count") == 0) {
            state.putLong("rate", outside.get());
          }
          return COUNTER.execute(state, call, block);
        };
    Genesis genesis = genesis("a", "b", "c", "d");
    List<ReplicatedState<Long>> nodes =
        Stream.of("a", "b", "c", "d")
            .map(it -> start(faulty, Backend.memory(), genesis, it))
            .toList();
    BlockHeight bad = nodes.get(0).execute(CALL).join().height();
    nodes.forEach(it -> it.read(Consistency.atLeast(bad), StateView::height).join());
    outside.set(8);
    nodes.get(3).close();
    Throwable failure =
        assertThrows(
            RuntimeException.class,
            () -> {
              try (var node = start(faulty, Backend.memory(), genesis, "d")) {
                node.ended().toCompletableFuture().join();
              }
            });
    assertTrue(
        failure instanceof DivergenceException
            || failure.getCause() instanceof DivergenceException);
    assertTrue(failure.toString().contains("take a snapshot now"), failure.toString());

    ReplicatedState<Long> node = nodes.get(0);
    BlockHeight height = node.engine().takeSnapshot().toCompletableFuture().join();
    assertTrue(height.compareTo(bad) >= 0);
    Files.move(directory.resolve("d/consensus"), directory.resolve("old"));
    var copy = start(faulty, Backend.memory(), genesis, "d");
    assertEquals(7, copy.read(Consistency.atLeast(height), it -> it.getLong("rate")).join());

    // A member that has taken the snapshot restarts from it.
    node.close();
    var again = start(faulty, Backend.memory(), genesis, "a");
    assertEquals(7, again.read(Consistency.atLeast(height), it -> it.getLong("rate")).join());
  }
}
