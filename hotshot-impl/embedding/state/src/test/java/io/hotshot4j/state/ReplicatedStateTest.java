package io.hotshot4j.state;

import static io.hotshot4j.state.internal.app.Driver.mentions;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.internal.app.Script;
import io.hotshot4j.state.request.Applied;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Real nodes with real threads. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReplicatedStateTest {
  private static final Genesis GENESIS = Driver.withNewestRules(Driver.GENESIS);

  private final MemoryNetwork network = MemoryNetwork.create();
  private final List<ReplicatedState<String>> nodes = new ArrayList<>();
  private final UnaryOperator<NodeOptions> noSnapshots = _ -> NodeOptions.defaults();

  private StateBuilder<String> builder(int index, Script machine) {
    return ReplicatedState.builder(machine, Backend.memory())
        .genesis(GENESIS)
        .crypto(Ed25519.suite(Ed25519.insecureKeyPair(index)))
        .storage(MemoryStorage.create())
        .transport(node -> network.endpoint(node.id()));
  }

  private void start(IntUnaryOperator local, UnaryOperator<NodeOptions> options) throws Exception {
    ExecutorService starting = Executors.newCachedThreadPool();
    List<Future<ReplicatedState<String>>> all = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      all.add(starting.submit(builder(i, new Script(local.applyAsInt(i))).options(options)::start));
    }
    starting.shutdown();
    for (Future<ReplicatedState<String>> each : all) {
      nodes.add(each.get());
    }
  }

  private Applied<String> execute(int node, String call) {
    return nodes.get(node).execute(Transaction.ofUtf8(call)).join();
  }

  private long read(int node, String key) {
    return nodes.get(node).read(Consistency.LINEARIZABLE, state -> state.getLong(key)).join();
  }

  @AfterEach
  void closingLeavesNoThread() {
    nodes.forEach(ReplicatedState::close);
    assertEquals(
        List.of(),
        Thread.getAllStackTraces().keySet().stream()
            .map(Thread::getName)
            .filter(name -> name.matches("hotshot-(queries|requests|results).*"))
            .toList());
  }

  @Test
  @Tag("slow")
  void equalCallsRunTwiceAndNoReadMissesAConfirmedWrite() throws Exception {
    start(_ -> 0, noSnapshots);
    execute(0, "add a +100");
    execute(0, "add a -100");
    assertEquals("100", execute(0, "add a +100").result());
    for (int i = 1; i <= 20; i++) {
      execute(0, "add a 1");
      assertEquals(100 + i, read(1 + i % 3, "a"));
    }
    Transaction add = Transaction.ofUtf8("add a 1");
    List<CompletableFuture<?>> blocking = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      var first = nodes.get(0).execute(add);
      var sameBatch = nodes.get(0).execute(add);
      blocking.add(first.thenRun(sameBatch::join).thenRun(() -> execute(0, "add a 1")));
    }
    blocking.forEach(CompletableFuture::join);
    assertEquals(180, read(1, "a"));
  }

  @Test
  @Tag("slow")
  void aRetryThroughANodeThatWasRestoredFromASnapshotRunsOnce() throws Exception {
    start(_ -> 0, options -> options.withSnapshotEvery(4));
    Instant expiry = nodes.get(0).prepare(Transaction.ofUtf8("")).expiry();
    Request request =
        Request.sign(GENESIS, Driver.signer(9), 1, expiry, Transaction.ofUtf8("add a 1"));
    BlockHeight height = nodes.get(0).execute(request).join().height();
    IntStream.range(0, 20).forEach(i -> execute(i % 4, "add b 1"));

    nodes.add(builder(4, new Script(0)).start());
    Applied<String> retried = nodes.get(4).execute(request).join();
    assertEquals(height, retried.height());
    assertFalse(retried.hasResult(), "the new node has not executed that block");
    assertEquals(1, read(4, "a"));
  }

  @Test
  @Tag("slow")
  void aNodeThatComputesAnotherStateStopsAlone() throws Exception {
    start(node -> node == 3 ? 2 : 1, noSnapshots);
    var waiting = nodes.get(3).execute(Transaction.ofUtf8("await nothing"));
    BlockHeight height = execute(0, "local").height();
    mentions(assertThrows(CompletionException.class, waiting::join), "diverged", "deterministic");
    assertEquals(NodeReadiness.Reason.DIVERGED, nodes.get(3).readiness().reason());
    mentions(nodes.get(3).readiness().detail(), "at height");
    assertTrue(height.isAfter(nodes.get(3).summary().height()));
    assertEquals(1, read(1, "local"));
  }

  @Test
  @Tag("slow")
  void aRequestThatNoTwoNodesAgreeOnExpiresWithTheCause() throws Exception {
    start(node -> node, _ -> NodeOptions.defaults().withViewTimeout(Duration.ofMillis(300)));
    execute(0, "add a 1");
    Instant expiry = nodes.get(0).prepare(Transaction.ofUtf8("")).expiry().minusSeconds(624);
    var poison =
        nodes
            .get(0)
            .execute(
                Request.sign(GENESIS, Driver.signer(9), 1, expiry, Transaction.ofUtf8("local")));
    mentions(
        assertThrows(CompletionException.class, poison::join),
        "has not run",
        "not deterministic",
        "at height");
    assertEquals("2", execute(1, "add a 1").result());
  }
}
