package io.hotshot4j.adaptor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.client.NamespaceBlocks;
import io.hotshot4j.client.OrderedTransaction;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.VirtualTime;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The feed and the outbox in virtual time, with a rollup node that fails at chosen points. */
class FeedTest {
  private final VirtualTime time = new VirtualTime(1);
  private final Executions node = new Executions();
  private final FakeNetwork network = new FakeNetwork(time);

  @TempDir private Path directory;

  enum Fault {
    CRASH,
    IO_ERROR,
    DEFECT,
    ROLLBACK
  }

  private static final class Executions implements RollupNode {
    final List<OrderedTransaction> executed = new ArrayList<>();
    Optional<Position> position = Optional.empty();
    Fault fault = Fault.IO_ERROR;
    int failFrom;
    int failUntil;
    int points;

    /** After a crash, every call fails. */
    boolean isDead;

    void point() throws IOException {
      int point = points++;
      if (isDead || (point >= failFrom && point < failUntil)) {
        isDead = fault == Fault.CRASH;
        if (fault == Fault.DEFECT) {
          throw new ArithmeticException("overflow");
        }
        if (fault == Fault.ROLLBACK) {
          executed.clear();
          position = Optional.empty();
        }
        throw new IOException("disk full");
      }
    }

    @Override
    public Optional<Position> position() throws IOException {
      point();
      return position;
    }

    @Override
    public void execute(List<OrderedTransaction> transactions, Position next) throws IOException {
      transactions.forEach(it -> assertEquals(next.height() - 1, it.height()));
      point();
      executed.addAll(transactions);
      position = Optional.of(next);
      point();
    }
  }

  private NodeFeed start(FakeNetwork from, RollupNode to, Consumer<NamespaceBlocks> onDecided) {
    NodeFeed feed = new NodeFeed(from.namespace(), to, () -> 1L, FakeNetwork::at, onDecided, time);
    feed.follower().start();
    return feed;
  }

  private void pass(int seconds) throws InterruptedException {
    time.sleep(Duration.ofSeconds(seconds));
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void aFaultAtAnyPointNeitherLosesNorRepeatsATransaction(Fault fault) throws Exception {
    int point = 0;
    while (survives(fault, point)) {
      point++;
    }
    assertTrue(point > 10, "only " + point + " points");
  }

  /** Returns whether the run has reached the point. The fault also hits the first retry. */
  private boolean survives(Fault fault, int point) throws Exception {
    Optional<Path> storage = Optional.of(Files.createDirectory(directory.resolve("at" + point)));
    FakeNetwork chain = new FakeNetwork(time);
    Executions rollup = new Executions();
    rollup.fault = fault;
    rollup.failFrom = point;
    rollup.failUntil = point + 2;
    chain.decide("a", "b");
    chain.decide();
    chain.decide("a");
    chain.decide("c", "d");
    for (int run = 0; run < 3; run++) {
      rollup.isDead = false;
      try (OpaqueOutbox outbox =
              new OpaqueOutbox(
                  chain, Hash.ZERO, FakeNetwork.NAMESPACE, storage, Runnable::run, time::nanoTime);
          NodeFeed feed = start(chain, rollup, outbox::decided)) {
        if (run == 0) {
          outbox.add(Bytes.ofUtf8("sent"));
          chain.loses = true;
          outbox.add(Bytes.ofUtf8("lost"));
          chain.loses = false;
          chain.decide();
        }
        for (int second = 0; second < 4; second++) {
          outbox.tick(feed.hasCaughtUp() && !rollup.isDead);
          pass(1);
        }
        if (!rollup.isDead) {
          assertEquals(chain.decided, rollup.executed, "point " + point);
          assertEquals("", feed.problem());
          assertEquals(run == 0 ? 1 : 0, outbox.size());
        }
      }
    }
    assertEquals(List.of("a", "b", "a", "c", "d", "sent", "lost"), chain.texts(), "point " + point);
    assertEquals(chain.decided, rollup.executed, "point " + point);
    return rollup.points > point;
  }

  @Test
  void aLastingFailureIsReportedAndNeverSkipped() throws Exception {
    network.decide("a");
    node.fault = Fault.DEFECT;
    node.failFrom = 1;
    node.failUntil = Integer.MAX_VALUE;
    try (NodeFeed feed = start(network, node, _ -> {})) {
      pass(20);
      assertEquals(
          "cannot feed the rollup node: java.lang.ArithmeticException: overflow", feed.problem());
      assertTrue(node.points < 25, "it backs off");
      node.failUntil = 0;
      pass(3);
      assertEquals("", feed.problem());
      assertEquals(network.decided, node.executed);
    }
  }

  @Test
  void anIdleRollupStoresItsPositionOnceASecond() throws Exception {
    try (NodeFeed feed = start(network, node, _ -> {})) {
      for (int i = 0; i < 30; i++) {
        network.decide();
        time.sleep(Duration.ofMillis(100));
      }
      pass(5);
      assertEquals(Optional.of(FakeNetwork.at(31)), node.position);
      assertTrue(node.points <= 1 + 2 * 4);
      assertEquals("", feed.problem());
    }
  }

  @Test
  void aPrunedPositionIsReportedUntilANodeHasTheBlock() throws Exception {
    network.decide("a");
    network.decide("b");
    network.prunedBelow = 2;
    try (NodeFeed feed = start(network, node, _ -> {})) {
      pass(5);
      assertEquals("no HotShot node serves block 1: http://node.invalid: pruned", feed.problem());
      assertEquals(Optional.empty(), node.position);
      network.prunedBelow = 0;
      pass(1);
      assertEquals("", feed.problem());
      assertEquals(network.decided, node.executed);
    }
  }

  @Test
  void aPositionBeyondTheNetworkIsNotReady() throws Exception {
    node.position = Optional.of(FakeNetwork.at(9));
    try (NodeFeed feed = start(network, node, _ -> {})) {
      pass(5);
      assertEquals("HotShot has not reached the rollup node's height 9", feed.problem());
      network.height = 8;
      pass(3);
      assertEquals("", feed.problem());
    }
  }

  @Test
  void closingWaitsForTheNodeWithoutInterruptingIt() {
    CompletableFuture<Boolean> entered = new CompletableFuture<>();
    CompletableFuture<Boolean> wasInterrupted = new CompletableFuture<>();
    Semaphore release = new Semaphore(0);
    RollupNode slow =
        new RollupNode() {
          @Override
          public Optional<Position> position() {
            return Optional.empty();
          }

          @Override
          public void execute(List<OrderedTransaction> transactions, Position next) {
            node.executed.addAll(transactions);
            entered.complete(true);
            release.acquireUninterruptibly();
            wasInterrupted.complete(Thread.currentThread().isInterrupted());
            release.release();
          }
        };
    network.decide("a");
    network.decide("b");
    NodeFeed feed =
        new NodeFeed(
            network.namespace(), slow, () -> 1L, FakeNetwork::at, _ -> {}, Scheduler.SYSTEM);
    feed.follower().start();
    entered.join();
    Thread closing = new Thread(feed::close);
    closing.start();
    Eventually.until("close waits", () -> closing.getState().name().endsWith("WAITING"));
    release.release();
    Eventually.until("close returns", () -> !closing.isAlive());
    assertFalse(wasInterrupted.join());
    assertEquals(network.decided.subList(0, 1), node.executed);
  }

  @Test
  void thePositionOfAnotherRollupIsRefusedAndTheDirectoryReleased() {
    node.position = Optional.of(FakeNetwork.at(9));
    List<URI> nodes = List.of(URI.create("unused:node"));
    Hash other = Sha256.hash(Bytes.EMPTY);
    for (Adaptor.Builder builder :
        List.of(
            Adaptor.builder(Hash.ZERO, nodes, 8, node), Adaptor.builder(other, nodes, 7, node))) {
      Exception error =
          assertThrows(IllegalArgumentException.class, builder.storage(directory)::start);
      assertTrue(error.toString().contains("state is from namespace 7"), error::toString);
    }
  }
}
