package io.hotshot4j.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeReadiness.Reason;
import io.hotshot4j.api.NodeState;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.runtime.internal.DefaultHotShotNode;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.lane.SystemScheduling;
import io.hotshot4j.storage.MemoryStorage;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A callback that blocks its thread. The node's clock is moved forward to make it overdue. */
@Tag("slow")
@Isolated("reads the log")
class BlockedCallbackTest {
  private static final List<String> ON_THE_LANE = List.of("onDecide", "openSnapshot", "committee");

  private final TestNetwork network = TestNetwork.of(1);
  private final AtomicLong skewNanos = new AtomicLong();
  private final AtomicLong watchdogReadings = new AtomicLong();
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Thread> entered = new CompletableFuture<>();
  private final CompletableFuture<Void> released = new CompletableFuture<>();
  private final PrintStream stderr = System.err;
  private final ByteArrayOutputStream log = new ByteArrayOutputStream();
  private volatile List<String> blocking = List.of();
  private volatile List<String> interruptible = List.of();

  @AfterEach
  void stop() {
    released.complete(null);
    network.close();
    System.setErr(stderr);
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private <T> T blockable(Class<T> type, T real) {
    return proxy(
        type,
        (_, method, arguments) -> {
          calls.add(method.getName());
          if (blocking.contains(method.getName())) {
            blockIgnoringInterrupts();
          }
          if (interruptible.contains(method.getName())) {
            entered.complete(Thread.currentThread());
            assertThrows(InterruptedException.class, released::get);
          }
          Object result = method.invoke(real, arguments);
          return result instanceof SnapshotChunks chunks
              ? blockable(SnapshotChunks.class, chunks)
              : result;
        });
  }

  private void blockIgnoringInterrupts() {
    entered.complete(Thread.currentThread());
    released.join();
  }

  private long skewedTime(Scheduling real) {
    if (Thread.currentThread().getName().contains("watchdog")) {
      watchdogReadings.incrementAndGet();
    }
    return real.nanoTime() + skewNanos.get();
  }

  private HotShotNode startAndBlock(String... methods) {
    System.setErr(new PrintStream(log, true, UTF_8));
    Scheduling real = new SystemScheduling("blocked");
    Scheduling skewed =
        proxy(
            Scheduling.class,
            (_, method, arguments) ->
                method.getName().equals("nanoTime")
                    ? (Object) skewedTime(real)
                    : method.invoke(real, arguments));
    Application application =
        blockable(StreamingSnapshotApplication.class, new StreamedTally(List.of(10)));
    var key = network.keys.getFirst();
    HotShotNode node =
        DefaultHotShotNode.start(
            new NodeComponents(
                network.genesis,
                Ed25519.suite(key),
                network.network.endpoint(key.publicKey().toPeerId()),
                MemoryStorage.create(),
                application,
                TestNetwork.OPTIONS.withSnapshotEvery(1)),
            skewed);
    network.nodes.put(0, node);
    Await.until("ready", () -> node.readiness().isReady());
    blocking = List.of(methods);
    new Thread(() -> node.submit(Transaction.ofUtf8("one"))).start();
    Await.until("the call", entered::isDone);
    return node;
  }

  @ParameterizedTest
  @ValueSource(strings = {"onDecide", "commit", "objectionTo", "next", "unreadyReason"})
  void isLoggedOnceWithItsStackAndStallsTheNodeUntilItReturns(String method) {
    HotShotNode node = startAndBlock(method);
    Await.until(
        "the log",
        () -> {
          skewNanos.addAndGet(100_000_000L);
          return log.toString(UTF_8).contains("blockIgnoringInterrupts");
        });

    assertEquals(Reason.STALLED, node.readiness().reason());
    String cause = "the application's " + method + " has not returned";
    assertTrue(node.readiness().detail().contains(cause), node.readiness().detail());

    long before = watchdogReadings.get();
    Await.until("further checks", () -> watchdogReadings.get() > before + 4);
    released.complete(null);
    Await.until(() -> node.readiness().toString(), () -> node.readiness().isReady());
    assertEquals(1, log.toString(UTF_8).lines().filter(line -> line.contains(cause)).count());
  }

  /** The blocked {@code unreadyReason} makes the remaining steps of closing take seconds. */
  @Test
  void nothingFollowsACallbackThatEndsWhenItIsInterrupted() {
    HotShotNode node = startAndBlock("unreadyReason");
    interruptible = List.of("onDecide");
    calls.clear();
    node.submit(Transaction.ofUtf8("two"));
    Await.until("onDecide", () -> calls.contains("onDecide"));
    List<String> before = new ArrayList<>(calls.stream().filter(ON_THE_LANE::contains).toList());
    node.close();
    assertEquals(before, calls.stream().filter(ON_THE_LANE::contains).toList());
  }

  @Test
  void chunksAreNotClosedWhileTheyAreRead() {
    startAndBlock("next").close();
    assertEquals(-1, calls.subList(calls.lastIndexOf("next"), calls.size()).indexOf("close"));
  }

  @Test
  void isAbandonedByCloseAndNothingFollowsWhenItReturns() throws InterruptedException {
    HotShotNode node = startAndBlock("onDecide");

    assertTimeoutPreemptively(Duration.ofSeconds(20), node::close);
    assertEquals(NodeState.STOPPED, node.status().state());
    assertTrue(log.toString(UTF_8).contains("blockIgnoringInterrupts"), log.toString(UTF_8));

    List<String> before = new ArrayList<>(calls);
    released.complete(null);
    entered.join().join();
    assertEquals(before, calls, "no snapshot is opened, and no block is applied");
  }
}
