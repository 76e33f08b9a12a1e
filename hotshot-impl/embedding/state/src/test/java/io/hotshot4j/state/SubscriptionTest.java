package io.hotshot4j.state;

import static io.hotshot4j.state.internal.app.Driver.mentions;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.node.Disk;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Event;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.receipt.BlockReceipt;
import io.hotshot4j.state.receipt.ReceiptHandler;
import io.hotshot4j.state.receipt.ReceiptUnavailableException;
import io.hotshot4j.state.receipt.Subscription;
import io.hotshot4j.state.request.Applied;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Subscribers of a running node. */
@Timeout(60)
class SubscriptionTest {
  private static final BlockHeight FIRST = new BlockHeight(1);

  private final Path directory;
  private final BlockingQueue<BlockReceipt> received = new LinkedBlockingQueue<>();
  private BlockHeight next = FIRST;
  private long counted;

  private static final class Counter implements StateMachine<Long> {
    @Override
    public void beginBlock(Store state, BlockInfo block) {
      state.emit("begin", Bytes.ofLong(block.height().value()));
    }

    @Override
    public Outcome<Long> execute(Store state, Transaction transaction, BlockInfo block) {
      long count = state.add("count", 1);
      state.emit("count", Bytes.ofLong(count));
      return Outcome.done(count);
    }

    @Override
    public void endBlock(Store state, BlockInfo block) {
      state.emit("end", Bytes.EMPTY);
    }
  }

  SubscriptionTest(@TempDir Path directory) {
    this.directory = directory;
  }

  private StateBuilder<Long> builder(StateBackend backend) {
    NodeHome home = NodeHome.of(directory.resolve("home"));
    return ReplicatedState.builder(new Counter(), backend)
        .home(home)
        .genesis(
            Driver.withNewestRules(Genesis.of(Committee.ofEqualStake(List.of(home.publicKey())))))
        .transport(node -> MemoryNetwork.create().endpoint(node.id()));
  }

  private StateBackend database() {
    return Backend.jdbc("jdbc:sqlite:" + directory.resolve("state.db") + "?synchronous=OFF");
  }

  private static Applied<Long> tick(ReplicatedState<Long> node) {
    return node.execute(Transaction.of(Bytes.wrap(new byte[5000]))).join();
  }

  /** Requires each block and each count once and in order, up to that of a call. */
  private void awaitUpTo(Applied<Long> call) throws InterruptedException {
    for (; !next.isAfter(call.height()); next = next.next()) {
      BlockReceipt block = received.take();
      assertEquals(next, block.height());
      List<Event> events = block.events();
      assertEquals(new Event("begin", Bytes.ofLong(next.value())), events.getFirst());
      assertEquals(List.of(events.getLast()), block.endEvents());
      block.calls().forEach(it -> assertEquals(++counted, it.events().getFirst().data().toLong()));
    }
    assertEquals(call.result(), counted);
    assertEquals(List.of(new Event("count", Bytes.ofLong(counted))), call.events());
  }

  private static Throwable failure(Subscription subscription) {
    CompletableFuture<Void> ended = subscription.ended().toCompletableFuture();
    return Objects.requireNonNull(assertThrows(CompletionException.class, ended::join).getCause());
  }

  @Test
  void anIndexerResumesAfterItsOwnAbsenceAndRestartsOfTheNode() throws InterruptedException {
    for (int run = 0; run < 2; run++) {
      try (ReplicatedState<Long> node = builder(database()).start()) {
        try (Subscription subscription = node.subscribe(next, received::add)) {
          awaitUpTo(tick(node));
          assertFalse(subscription.ended().toCompletableFuture().isDone());
        }
        received.clear();
        tick(node);
        tick(node);
        assertTrue(received.isEmpty());
      }
    }
  }

  @Test
  void aMemoryBackendRebuildsTheReceiptsOfTheBlocksThatItReplays() throws InterruptedException {
    try (ReplicatedState<Long> node = builder(Backend.memory()).start()) {
      tick(node);
    }
    try (ReplicatedState<Long> node = builder(Backend.memory()).start()) {
      node.subscribe(BlockHeight.GENESIS, received::add);
      awaitUpTo(tick(node));
    }
  }

  @Test
  void aBlockedSubscriberDelaysNobodyAndFailsOnceItsNextReceiptIsPruned() throws Exception {
    Semaphore entered = new Semaphore(0);
    Semaphore blocked = new Semaphore(0);
    ReceiptHandler slow =
        _ -> {
          entered.release();
          blocked.acquire();
        };
    try (ReplicatedState<Long> node =
        builder(Backend.memory()).retainedReceiptBytes(12_000).start()) {
      Subscription subscription = node.subscribe(FIRST, slow);
      node.subscribe(FIRST, received::add);
      awaitUpTo(tick(node));
      entered.acquire();
      for (int i = 0; i < 6; i++) {
        awaitUpTo(tick(node));
      }
      blocked.release(1000);
      assertInstanceOf(ReceiptUnavailableException.class, failure(subscription));
      var gone = assertThrows(ReceiptUnavailableException.class, () -> node.subscribe(FIRST, slow));
      mentions(gone, "oldest available height is " + gone.oldestAvailable());
    }
  }

  @Test
  void aHandlerMayThrowWaitForTheFutureCallTheNodeAndCloseIt() throws Exception {
    ReplicatedState<Long> node = builder(Backend.memory()).start();
    try (node) {
      Exception thrown = new IOException("the index is full");
      Subscription throwing =
          node.subscribe(
              FIRST,
              _ -> {
                throw thrown;
              });
      BlockHeight future = new BlockHeight(tick(node).height().value() + 6);
      assertSame(thrown, failure(throwing));
      Subscription closing =
          node.subscribe(
              future,
              block -> {
                received.add(block);
                tick(node);
                node.close();
              });
      Subscription idle = node.subscribe(new BlockHeight(1_000_000), received::add);
      Subscription driving = node.subscribe(FIRST, _ -> node.execute(Transaction.ofUtf8("")));
      tick(node);
      for (Subscription each : List.of(closing, idle, driving)) {
        each.ended().toCompletableFuture().join();
      }
      assertEquals(List.of(future), received.stream().map(BlockReceipt::height).toList());
    }
    assertThrows(RequestException.class, () -> node.subscribe(FIRST, received::add));
  }

  @Test
  @Tag("slow")
  void continuesWhenTheNodeLeavesTheNetworkAndReturns() throws InterruptedException {
    AtomicLong free = new AtomicLong(1L << 30);
    Disk disk =
        new Disk() {
          @Override
          public long usableBytes() {
            return free.get();
          }

          @Override
          public long totalBytes() {
            return 1L << 30;
          }
        };
    Semaphore starts = new Semaphore(0);
    NodeExtension onStart =
        new NodeExtension() {
          @Override
          public void attach(NodeRun run, HotShotNode engine) {
            starts.release();
          }
        };
    try (ReplicatedState<Long> node = builder(Backend.memory()).disk(disk).with(onStart).start()) {
      node.subscribe(FIRST, received::add);
      awaitUpTo(tick(node));
      free.set(0);
      node.engine().termination().toCompletableFuture().join();
      free.set(1L << 30);
      starts.acquire(2);
      awaitUpTo(tick(node));
    }
  }

  /** A database that can fail over to an empty standby, or break for good. */
  private static final class Unreliable implements StateBackend {
    volatile StateBackend memory = Backend.memory();
    final Semaphore failedReads = new Semaphore(0);
    volatile boolean isBroken;
    volatile boolean failsSubscribers;

    @Override
    public Optional<Bytes> head() throws IOException {
      return memory.head();
    }

    @Override
    public Map<Long, Bytes> read(List<Long> ids) throws IOException {
      if (failsSubscribers && Thread.currentThread().getName().contains("receipts")) {
        failedReads.release();
        throw new IOException("a bad sector");
      }
      return memory.read(ids);
    }

    @Override
    public void write(Update update) throws IOException {
      if (isBroken) {
        throw new AssertionError("a broken backend");
      }
      memory.write(update);
    }
  }

  /** Returns a call whose receipt has to be read from the backend. */
  private Applied<Long> storedTick(StateBackend backend) {
    try (ReplicatedState<Long> node = builder(backend).start()) {
      return tick(node);
    }
  }

  @Test
  void outlastsAFailoverThatLosesReceipts() throws InterruptedException {
    Unreliable backend = new Unreliable();
    storedTick(backend);
    try (ReplicatedState<Long> node = builder(backend).start()) {
      Applied<Long> last = tick(node);
      backend.memory = Backend.memory();
      node.subscribe(FIRST, received::add);
      awaitUpTo(last);
    }
  }

  @Test
  void aFailingReadIsRepeatedWithoutMakingTheNodeUnready() throws InterruptedException {
    Unreliable backend = new Unreliable();
    backend.failsSubscribers = true;
    Applied<Long> call = storedTick(backend);
    try (ReplicatedState<Long> node = builder(backend).start()) {
      node.subscribe(FIRST, received::add);
      backend.failedReads.acquire(3);
      assertFalse(node.readiness().detail().contains("a bad sector"));
      backend.failsSubscribers = false;
      awaitUpTo(call);
    }
  }

  @Test
  @Tag("slow")
  void endsWithTheFailureOfTheNode() throws InterruptedException {
    Unreliable backend = new Unreliable();
    try (ReplicatedState<Long> node = builder(backend).start()) {
      Subscription subscription = node.subscribe(FIRST, received::add);
      awaitUpTo(tick(node));
      backend.isBroken = true;
      var _ = node.execute(Transaction.ofUtf8("tick"));
      mentions(failure(subscription), "a broken backend");
    }
  }

  @Test
  void receiptsCanBeTurnedOff() {
    StateBuilder<Long> builder = builder(Backend.memory());
    assertThrows(IllegalArgumentException.class, () -> builder.retainedReceiptBytes(-1));
    try (ReplicatedState<Long> node = builder.retainedReceiptBytes(0).start()) {
      assertEquals(1, tick(node).events().size());
      assertThrows(IllegalStateException.class, () -> node.subscribe(FIRST, received::add));
    }
  }
}
