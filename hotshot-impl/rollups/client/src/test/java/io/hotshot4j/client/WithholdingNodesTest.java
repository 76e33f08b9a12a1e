package io.hotshot4j.client;

import static io.hotshot4j.client.TestChain.transaction;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that answer every request, but drop transactions or misstate their height. */
@Timeout(60)
class WithholdingNodesTest {
  private static final long MINE = 7;
  private static final Duration LONG = Duration.ofSeconds(30);

  private final TestChain chain = new TestChain().grow(9, MINE);
  private final ScriptedNode bad = new ScriptedNode(chain);
  private final ScriptedNode good = new ScriptedNode(chain);
  private final List<String> told = new CopyOnWriteArrayList<>();
  private final CountDownLatch hasLeft = new CountDownLatch(1);
  private final ClientListener listener =
      (node, reason) -> {
        told.add((node.equals(bad.uri()) ? "bad: " : "good: ") + reason);
        hasLeft.countDown();
      };

  private final AtomicLong nanos = new AtomicLong();
  private final Connections connections = new Connections();
  private final FailoverList failover =
      new FailoverList(
          Stream.of(bad, good).map(this::connect).toList(),
          List::of,
          _ -> connect(good),
          listener,
          nanos::get);
  private final OverdueWatch watch =
      new OverdueWatch(failover, connections, ClientTimeouts.DEFAULT, nanos::get, _ -> {});
  private final ProvenHeight heights =
      new ProvenHeight(failover, ClientTimeouts.DEFAULT, connections::executeVerifying, nanos::get);

  @AfterEach
  void close() {
    connections.close();
    bad.close();
    good.close();
  }

  private NodeConnection connect(ScriptedNode node) {
    Network network = new Network(chain.genesis(), Network.defaultScheme());
    return new NodeConnection(
        node.uri(), connections, network, timeouts(LONG, LONG), Optional.empty());
  }

  private static ClientTimeouts timeouts(Duration answer, Duration lag) {
    return new ClientTimeouts(Duration.ZERO, answer, lag, LONG, LONG);
  }

  private HotShotClient client(Duration answer, Duration lag) {
    return HotShotClient.of(chain.genesis(), List.of(bad.uri(), good.uri()), timeouts(answer, lag))
        .withListener(listener);
  }

  private void pass(int seconds) {
    nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
  }

  private Hash accept(String text) {
    Hash hash = transaction(MINE, text).toTransaction().hash();
    watch.accepted(failover.inUse(), hash, watch.now());
    return hash;
  }

  private void requireLeftOnce(String reason) {
    assertTrue(told.size() == 1 && told.getFirst().startsWith("bad: " + reason), told::toString);
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theClientLeavesANodeThatDropsAndSubmitsNothingAgain(boolean isAsync)
      throws InterruptedException {
    height(); // A process's first request is slow, and the submission has only 3 s.
    try (HotShotClient client = client(Duration.ofSeconds(3), Duration.ofMillis(200))) {
      Bytes payload = Bytes.ofUtf8("dropped");
      Hash hash = isAsync ? client.submitAsync(MINE, payload).join() : client.submit(MINE, payload);
      hasLeft.await();
      requireLeftOnce("its transactions are overdue: it accepted " + hash);
      assertEquals(List.of(), good.offered);
      client.submit(MINE, payload);
      assertEquals(List.of(1, 1), List.of(bad.offered.size(), good.offered.size()));
    }
  }

  @Test
  void neitherOtherDecisionsNorResubmissionsGiveANodeMoreTime() {
    for (int second = 0; second < 10; second += 2) {
      assertEquals(List.of(), told);
      for (int i = 0; i < 2 * OverdueWatch.MAX_WATCHED; i++) {
        watch.decided(accept("passed " + i));
      }
      accept("censored");
      pass(2);
      watch.check();
    }
    requireLeftOnce("its transactions are overdue");
    assertEquals(good.uri(), failover.inUse().uri());
  }

  @Test
  void aNodeThatProvesItsDecisionsIsKeptAndAskedOnlyForASample() {
    for (int i = 0; i < OverdueWatch.SAMPLE; i++) {
      accept("decided " + i);
      chain.add(transaction(MINE, "decided " + i));
    }
    accept("not in the sample");
    pass(60);
    watch.check();
    watch.check();
    assertEquals(List.of(), told);
  }

  @Test
  void aNodeThatProvesADecisionSlowlyAndTooLateIsLeft() {
    accept("delayed");
    chain.add(transaction(MINE, "delayed"));
    pass(2);
    bad.onRequest = () -> pass(9);
    watch.check();
    requireLeftOnce("its transactions are overdue");
  }

  @Test
  void aHaltedNetworkMakesSwitchesRarerUntilItDecidesAgain() {
    assertEquals(List.of(10, 10, 20, 20, 40, 40, 80, 80, 160, 160, 160), stays(11));
    watch.decided(accept("decided"));
    assertEquals(List.of(10), stays(1));
  }

  /** Returns the seconds for which each node in turn is used. */
  private List<Integer> stays(int count) {
    List<Integer> stays = new ArrayList<>();
    while (stays.size() < count) {
      told.clear();
      int seconds = 0;
      for (; told.isEmpty() && seconds < 200; seconds += 10) {
        accept("pending");
        pass(10);
        watch.check();
      }
      stays.add(seconds);
    }
    return stays;
  }

  @Test
  void aNodeThatCannotProveItsHeightIsLeft() {
    bad.claim = _ -> 1_000_000_000;
    try (HotShotClient client = client(LONG, LONG)) {
      assertEquals(9, client.height());
      requireLeftOnce("the node claims height 1000000000, but does not prove it");
      good.claim = height -> height + 1;
      assertThrows(ClientException.class, client::height);
    }
  }

  @Test
  void anUnderstatedHeightIsCorrectedByOtherNodesAndByStreams() throws InterruptedException {
    bad.claim = _ -> 2;
    try (HotShotClient client = client(LONG, LONG);
        NamespaceStream stream = client.stream(MINE, 10)) {
      assertEquals(9, client.height());
      chain.grow(1, MINE);
      assertEquals(11, stream.next().until());
      assertEquals(10, client.height());
    }
  }

  private long height() {
    return heights.accept(heights.ask(failover.inUse()));
  }

  @Test
  void aNodeThatStaysBehindIsLeftOnceForEachHeight() {
    bad.last = 5;
    good.last = 5;
    heights.proven(9);
    assertEquals(9, height());
    assertEquals(List.of(), told, "an honest node may be a moment behind");
    pass(2);
    height();
    requireLeftOnce("the node is lagging: it claims height 5, but block 9 is decided");
    for (int i = 0; i < 5; i++) {
      pass(2);
      assertEquals(9, height());
    }
    assertEquals(2, told.size(), told::toString);
  }

  @Test
  void aNodeThatDelaysEachStepOfItsProofIsLeft() {
    bad.onRequest = () -> pass(9);
    assertEquals(9, height());
    requireLeftOnce("the node took over 10000 ms to prove its height");
  }
}
