package io.hotshot4j.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.ManagedApplication;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.NodeState;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.DurableApplication;
import io.hotshot4j.api.app.DurableState;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.storage.FileStorage;
import io.hotshot4j.transport.ForwardingTransport;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.TransportException;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class NodeTest {
  private final NodeHome home;
  private final Genesis genesis;
  private final BlockingQueue<NodeRun> runs = new LinkedBlockingQueue<>();
  private final BlockingQueue<String> absences = new LinkedBlockingQueue<>();
  private volatile long usable = 1L << 30;

  NodeTest(@TempDir Path directory) {
    home = NodeHome.of(directory.resolve("home"));
    genesis = Genesis.of(Committee.ofEqualStake(List.of(home.publicKey())));
  }

  private static class AcceptAll implements Application {
    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      return CompletableFuture.completedStage(Verdict.accept(block.parentState()));
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      return CompletableFuture.allOf();
    }
  }

  private final class Probe implements NodeExtension, Disk {
    @Override
    public void attach(NodeRun run, HotShotNode engine) {
      runs.add(run);
    }

    @Override
    public void onLeave(String reason) {
      absences.add(reason);
    }

    @Override
    public long usableBytes() {
      return usable;
    }

    @Override
    public long totalBytes() {
      return 1L << 30;
    }
  }

  private Node.Builder builder() {
    return builder(home);
  }

  private Node.Builder builder(NodeHome at) {
    return Node.builder(at)
        .application(_ -> new AcceptAll())
        .transport(run -> MemoryNetwork.create().endpoint(run.id()))
        .disk(new Probe())
        .with(new Probe());
  }

  private static void decide(Node node, String text) {
    node.engine().submitForReceipt(Transaction.ofUtf8(text)).toCompletableFuture().join();
  }

  @Test
  void extensionsWithStateOfTheirOwnRefuseADatabaseThatIsAheadOfTheLog() {
    class Ahead extends AcceptAll implements DurableApplication {
      @Override
      public Optional<DurableState> durableState() {
        return Optional.of(new DurableState(new BlockHeight(7), genesis.hash()));
      }
    }
    class Indexer implements NodeExtension {
      @Override
      public boolean keepsChainState() {
        return true;
      }
    }
    for (NodeExtension extension : List.of(new Indexer(), Members.create())) {
      Node.Builder builder =
          builder().genesis(genesis).application(_ -> new Ahead()).with(extension);
      String message =
          String.valueOf(assertThrows(RuntimeException.class, builder::start).getMessage());
      String name = extension.getClass().getSimpleName();
      assertTrue(message.contains(name + " keeps state of its own"), message);
    }
  }

  @Test
  void aHomeServesOneNodeAndOneNetwork() {
    try (Node node = builder().genesis(genesis).start()) {
      decide(node, "first");
      assertTrue(home.isInUse());
    }
    assertThrows(NodeException.class, builder().genesis(genesis.withChainId(1))::start);
    assertFalse(home.isInUse());
    try (Node node = builder().start()) {
      decide(node, "second");
    }
  }

  @Test
  void aNewKeyThatCannotBeInTheGenesisIsWarnedOfOnce() {
    assertTrue(warnsOfANewKey("a"));
    assertFalse(warnsOfANewKey("a"));
  }

  private void forceRejoin() {
    home.nextStart().forceRejoin(genesis, home.publicKey());
  }

  private boolean warnsOfANewKey(String name) {
    PrintStream original = System.err;
    var log = new ByteArrayOutputStream();
    System.setErr(new PrintStream(log, true, UTF_8));
    try {
      builder(NodeHome.of(home.path().resolveSibling(name))).genesis(genesis).start().close();

    } finally {
      System.setErr(original);
    }
    return log.toString(UTF_8).contains("created the new key");
  }

  @Test
  void aForcedMemberThatHasSettledIsHeldWithoutItsExtension() throws IOException {
    Path settled = Files.createFile(home.path().resolve("light-clients"));
    try (Node node = builder().genesis(genesis).start()) {
      decide(node, "not forced");
    }
    forceRejoin();
    for (Node.Builder start : List.of(builder(), builder())) {
      try (Node node = start.start()) {
        NodeReadiness readiness = node.engine().readiness();
        assertEquals(NodeReadiness.Reason.HELD, readiness.reason());
        assertTrue(readiness.detail().contains("start it with its L1 options"), readiness::detail);
      }
    }
    Files.delete(settled);
    try (Node node = builder().start()) {
      decide(node, "never settled");
    }
  }

  @Test
  void anOpenStorageAloneKeepsTheHomeInUse() throws IOException {
    FileStorage storage = FileStorage.open(home.consensus());
    try (storage) {
      assertThrows(NodeException.class, () -> home.lock(() -> {}));
    }
  }

  @Test
  @Tag("slow")
  void leavesWhileTheDiskIsFull() throws InterruptedException {
    usable = 0;
    try (Node node = builder().genesis(genesis).start()) {
      HotShotNode first = node.engine();
      runs.take();
      assertTrue(absences.take().contains("is full"));
      usable = 1L << 30;
      runs.take();
      assertNotSame(first, node.engine());
      decide(node, "after");
    }
  }

  @Test
  void aDisplacedNodeCreatesAnotherTransport() throws InterruptedException {
    try (Node node = builder().genesis(genesis).start()) {
      runs.take().displace("twin");
      assertEquals("twin", absences.take());
      assertTrue(runs.take().wasDisplaced());
      decide(node, "after");
    }
  }

  @Test
  void aRunCanAskForTheNext() throws InterruptedException {
    try (Node node = builder().genesis(genesis).start()) {
      runs.take().restart("failover");
      assertEquals("failover", absences.take());
      assertFalse(runs.take().wasDisplaced());
      decide(node, "after");
    }
  }

  @Test
  void aManagedApplicationSetsTheTimingAndStopsTheNodeWhenItFails() throws InterruptedException {
    Timing timing = Timing.defaults().withViewTimeout(Duration.ofSeconds(77));
    CompletableFuture<Void> failure = new CompletableFuture<>();
    BlockingQueue<String> calls = new LinkedBlockingQueue<>();
    class Managed extends AcceptAll implements ManagedApplication {
      private volatile Optional<HotShotNode> attached = Optional.empty();

      @Override
      public Timing timing(Timing configured) {
        return timing;
      }

      @Override
      public void attach(HotShotNode engine) {
        attached = Optional.of(engine);
      }

      @Override
      public CompletionStage<Void> failure() {
        return failure;
      }

      @Override
      public void close() {
        calls.add("closed with the engine " + attached.map(it -> it.status().state()));
      }
    }
    try (Node node = builder().genesis(genesis).application(_ -> new Managed()).start()) {
      assertEquals(timing, runs.take().options().timing());
      failure.completeExceptionally(new NodeException("broken"));
      assertThrows(CompletionException.class, node.ended().toCompletableFuture()::join);
      assertEquals("closed with the engine " + Optional.of(NodeState.STOPPED), calls.take());
    }
  }

  @Test
  void closingWaitsForATransportFactoryThatItInterrupts() throws InterruptedException {
    BlockingQueue<String> steps = new LinkedBlockingQueue<>();
    Thread closer = Thread.currentThread();
    Node node =
        builder()
            .own(() -> steps.add("shared resource closed"))
            .transport(_ -> {
              steps.add("waiting");
              try {
                throw new AssertionError(absences.take());
              } catch (InterruptedException e) {
                while (closer.getState() != Thread.State.TIMED_WAITING && steps.isEmpty()) {
                  Thread.yield();
                }
                steps.add("interrupted");
                throw new NodeException("interrupted", e);
              }
            })
            .startInBackground();
    assertEquals("waiting", steps.take());
    assertFalse(node.readiness().isReady());
    node.close();
    assertEquals(List.of("interrupted", "shared resource closed"), List.copyOf(steps));
    node.ended().toCompletableFuture().join();
    assertFalse(home.isInUse());
  }

  @Test
  void aFailingExtensionStopsTheEngine() throws InterruptedException {
    try (Node node = builder().genesis(genesis).start()) {
      runs.take().fail(new NodeException("broken"));
      assertThrows(CompletionException.class, node.ended().toCompletableFuture()::join);
      node.engine().termination().toCompletableFuture().join();
    }
  }

  /** A transport whose server never answers. */
  private static final class Unanswered extends ForwardingTransport {
    final CompletableFuture<Void> started = new CompletableFuture<>();

    Unanswered(PeerId id) {
      super(MemoryNetwork.create().endpoint(id));
    }

    @Override
    public CompletionStage<Void> start(Set<Topic> topics, InboundHandler handler) {
      return super.start(topics, handler).thenCompose(_ -> started);
    }

    @Override
    public void reportTo(Consumer<Optional<String>> listener) {
      listener.accept(Optional.of("the server is down"));
    }

    @Override
    public void close() {
      started.cancel(false);
      super.close();
    }
  }

  private Unanswered afterAFirstRun() {
    try (Node node = builder().genesis(genesis).start()) {
      decide(node, "first");
    }
    runs.clear();
    return new Unanswered(home.publicKey().toPeerId());
  }

  @Test
  @Tag("slow")
  void aStoredChainStartsWithoutTheServerAndStopsIfThatRefusesLater(@TempDir Path other) {
    NodeHome peer = NodeHome.of(other);
    Genesis pair = Genesis.of(Committee.ofEqualStake(List.of(home.publicKey(), peer.publicKey())));
    MemoryNetwork network = MemoryNetwork.create();
    try (Node own = builder().genesis(pair).transport(run -> network.endpoint(run.id())).start();
        Node second =
            builder(peer).genesis(pair).transport(run -> network.endpoint(run.id())).start()) {
      decide(second, "first");
      decide(own, "second");
    }
    Unanswered transport = new Unanswered(home.publicKey().toPeerId());
    try (Node node = builder().transport(_ -> transport).start()) {
      assertEquals(Optional.of("the server is down"), node.engine().status().connectionProblem());
      transport.started.completeExceptionally(new TransportException("wrong password"));
      var end = assertThrows(CompletionException.class, node.ended().toCompletableFuture()::join);
      assertTrue(end.toString().contains("wrong password"), end::toString);
    }
  }

  /** Only the server can tell that another process has the key. */
  @Test
  @Tag("slow")
  void aSoleQuorumWithAChainWaitsForTheServer() throws InterruptedException {
    Unanswered transport = afterAFirstRun();
    try (Node node = builder().transport(_ -> transport).startInBackground()) {
      assertNull(runs.poll(4, TimeUnit.SECONDS), "it has started without the server");
      transport.started.complete(null);
      runs.take();
      decide(node, "second");
    }
  }

  @Test
  void closingEndsTheWaitForTheServer() throws InterruptedException {
    Unanswered transport = afterAFirstRun();
    forceRejoin();
    BlockingQueue<String> steps = new LinkedBlockingQueue<>();
    CompletableFuture<Thread> starter = new CompletableFuture<>();
    try (Node node =
        builder()
            .transport(_ -> transport)
            .engine(_ -> starter.complete(Thread.currentThread()))
            .engine(it -> it.onStartStep(steps::add))
            .startInBackground()) {
      while (!steps.take().startsWith("waiting for the transport")) {
        assertFalse(node.readiness().isReady());
      }
    }
    assertTrue(transport.started.isCancelled());
    starter.join().join();
    builder().start().close(); // The storage is free.
  }

  @Test
  void aServerThatRefusesAtOnceFailsTheStart() {
    Unanswered transport = afterAFirstRun();
    transport.started.completeExceptionally(new TransportException("wrong password"));
    var refusal = assertThrows(HotShotException.class, builder().transport(_ -> transport)::start);
    assertTrue(refusal.toString().contains("wrong password"), refusal::toString);
  }

  @Test
  void aForcedRejoinWaitsForTheServerAndSaysSo() throws InterruptedException {
    Unanswered transport = afterAFirstRun();
    forceRejoin();
    BlockingQueue<String> steps = new LinkedBlockingQueue<>();
    try (Node node =
        builder()
            .transport(_ -> transport)
            .engine(it -> it.onStartStep(steps::add))
            .startInBackground()) {
      String waiting = "waiting for the transport to connect: the server is down";
      while (!steps.take().equals(waiting)) {
        assertFalse(node.readiness().isReady());
      }
      assertEquals("the node is starting: " + waiting, node.readiness().detail());
      transport.started.complete(null);
      runs.take();
    }
  }
}
