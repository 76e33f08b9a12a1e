package io.hotshot4j.state;

import static io.hotshot4j.state.LocalClusterTest.COUNTER;
import static io.hotshot4j.state.LocalClusterTest.TICK;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.LocalNode;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.node.Disk;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.runtime.NodeBuilder;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.storage.FileStorage;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class StateBuilderTest {
  private final Path directory;
  private final Path home;
  private final PublicKey key;
  private final Genesis genesis;
  private final List<String> calls = new CopyOnWriteArrayList<>();

  StateBuilderTest(@TempDir Path directory) {
    this.directory = directory;
    home = directory.resolve("new/home");
    key = NodeHome.of(home).publicKey();
    genesis = genesisOf(key);
  }

  private static Genesis genesisOf(PublicKey member) {
    return Driver.withNewestRules(Genesis.of(Committee.ofEqualStake(List.of(member))));
  }

  private <T> T spy(Class<T> type, T target) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> {
              calls.add(type.getSimpleName() + "." + method.getName());
              return method.invoke(target, arguments);
            }));
  }

  private StateBuilder<Long> builder(StateBackend backend) {
    return ReplicatedState.builder(COUNTER, backend)
        .home(home)
        .transport(node -> MemoryNetwork.create().endpoint(node.id()));
  }

  private StateBuilder<Long> builder() {
    return builder(Backend.memory());
  }

  private static long tick(StateBuilder<Long> builder) {
    try (ReplicatedState<Long> node = builder.start()) {
      return node.execute(TICK).join().result();
    }
  }

  private static void assertRefused(String reason, Executable action) {
    HotShotException failure = assertThrows(HotShotException.class, action);
    assertTrue(failure.toString().contains(reason), failure::toString);
  }

  @Test
  void aRestartNeedsNoGenesisAndRefusesAnother() {
    assertEquals(1, tick(builder().genesis(genesis)));
    assertEquals(2, tick(builder()));
    assertRefused(
        "belongs to the network with genesis " + genesis.hash(),
        builder().genesis(genesis.withChainId(1))::start);
    assertEquals(3, tick(builder().genesis(genesis)));
  }

  @Test
  void listsAllMissingPartsAndStartsOnce() {
    assertEquals(
        "Cannot start the node; required parts are missing: genesis, home or crypto, home or storage, transport",
        assertThrows(
                IllegalStateException.class,
                ReplicatedState.builder(COUNTER, Backend.memory())::start)
            .getMessage());
    StateBuilder<Long> builder = builder();
    assertThrows(IllegalStateException.class, builder::start);
    assertEquals(1, tick(builder.genesis(genesis)));
    assertThrows(IllegalStateException.class, builder::start);
  }

  @Test
  @Tag("slow")
  void aSecondNodeInAHomeDoesNotReachItsBackend() {
    try (ReplicatedState<Long> first =
        builder().genesis(genesis).storage(MemoryStorage.create()).start()) {
      assertRefused("is in use", builder(spy(StateBackend.class, Backend.memory()))::start);
      assertEquals(List.of("StateBackend.close"), calls);
      assertEquals(key, NodeHome.of(home).publicKey());
      assertEquals(1, first.execute(TICK).join().result());
    }
    NodeHome.of(home).nextStart().markNewKey(key); // It has signed only in the discarded storage.
    assertEquals(1, tick(builder()), "the home's own storage was not used");
  }

  @Test
  void aFailureOfTheEngineClosesEachPartOnceAndLeavesNoThread() {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    Transport closed = MemoryNetwork.create().endpoint(key.toPeerId());
    closed.close();
    assertRefused(
        "transport",
        builder(spy(StateBackend.class, Backend.memory()))
                .genesis(genesis)
                .storage(spy(ConsensusStorage.class, MemoryStorage.create()))
                .transport(_ -> spy(Transport.class, closed))
            ::start);
    assertEquals(
        List.of("ConsensusStorage.close", "StateBackend.close", "Transport.close"),
        calls.stream().filter(call -> call.endsWith(".close")).sorted().toList());
    assertEquals(
        List.of(),
        Thread.getAllStackTraces().keySet().stream()
            .filter(it -> !before.contains(it) && it.getName().startsWith("hotshot"))
            .toList());
    assertEquals(1, tick(builder()));
  }

  @Test
  void aFailedStartBindsNeitherTheHomeNorTheBackendToItsGenesis() {
    StateBackend backend = Backend.memory();
    Genesis wrong = genesis.withChainId(1);
    Transport closed = MemoryNetwork.create().endpoint(key.toPeerId());
    closed.close();
    Consumer<NodeBuilder> failing =
        _ -> {
          throw new HotShotException("as asked");
        };
    assertRefused("as asked", builder(backend).genesis(wrong).engine(failing)::start);
    assertRefused(
        "genesis()", builder(backend).genesis(wrong.withInitialState(wrong.hash()))::start);
    assertEquals(1, tick(builder(backend).genesis(genesis)));
    assertRefused("transport", builder(backend).transport(_ -> closed)::start);
    assertEquals(2, tick(builder(backend)));
  }

  @Test
  void aStorageThatRefusesTheGenesisLeavesTheHomeUnbound() throws IOException {
    Path elsewhere = directory.resolve("storage");
    tick(builder().genesis(genesis).storage(FileStorage.open(elsewhere)));
    Files.delete(home.resolve("genesis.json"));
    assertRefused(
        "genesis",
        builder().genesis(genesis.withChainId(1)).storage(FileStorage.open(elsewhere))::start);
    assertEquals(2, tick(builder().genesis(genesis).storage(FileStorage.open(elsewhere))));
  }

  @Test
  void aNodeHasNotRunUntilItHadATransport() {
    Function<LocalNode, Transport> failing =
        node -> {
          throw new HotShotException("has run: " + node.hasRun());
        };
    assertRefused(
        "has run: false", builder().genesis(genesis.withChainId(1)).transport(failing)::start);
    tick(builder().genesis(genesis));
    assertRefused("has run: true", builder().transport(failing)::start);
  }

  @Test
  void aSuggestedTimingYieldsToTheNodesOwn() {
    Timing suggested = Timing.defaults().withRoundStartDelay(Duration.ofMillis(1));
    List<Timing> used = new ArrayList<>();
    Timing own = Timing.defaults().withViewTimeout(Duration.ofSeconds(2));
    for (Timing configured : List.of(Timing.defaults(), own)) {
      builder()
          .genesis(genesis)
          .options(options -> options.withTiming(configured))
          .transport(node -> {
            node.suggestTiming(suggested);
            return MemoryNetwork.create().endpoint(node.id());
          })
          .with(onStart(run -> used.add(run.options().timing())))
          .start()
          .close();
    }
    assertEquals(List.of(suggested, own), used);
  }

  private static NodeExtension onStart(Consumer<NodeRun> action) {
    return new NodeExtension() {
      @Override
      public void attach(NodeRun run, HotShotNode engine) {
        action.accept(run);
      }
    };
  }

  @Test
  @Tag("slow")
  @Timeout(60)
  void refusesCallsWhileTheDiskIsFullAndContinuesAfterwards() throws InterruptedException {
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
    try (ReplicatedState<Long> node =
        builder().genesis(genesis).disk(disk).with(onStart(_ -> starts.release())).start()) {
      assertEquals(1, node.execute(TICK).join().result());
      free.set(0);
      node.engine().termination().toCompletableFuture().join();
      assertTrue(node.readiness().detail().contains("is full"), node.readiness()::detail);
      assertThrows(CompletionException.class, node.execute(TICK)::join);
      free.set(1L << 30);
      starts.acquire(2);
      assertEquals(2, node.execute(TICK).join().result());
    }
  }

  @Test
  void refusesAnUnusableGenesisWithoutStoringIt() {
    assertRefused(
        "DA committee",
        builder().genesis(genesis.withAvailability(Availability.committee(1)))::start);
    assertRefused(
        "abcd, which is not a valid", builder().genesis(genesisOf(PublicKey.parse("abcd")))::start);
    assertFalse(Files.exists(home.resolve("genesis.json")));
  }

  @Test
  void aLostKeyIsNotReplacedButASuiteNeedsNone() throws IOException {
    CryptoSuite suite = Ed25519.suite(NodeHome.of(home).key());
    tick(builder().genesis(genesis));
    Files.delete(home.resolve("key.pem"));
    assertRefused("Restore the key", builder()::start);
    assertEquals(2, tick(builder().crypto(suite)));
    assertFalse(Files.exists(home.resolve("key.pem")));
  }

  @Test
  @Tag("slow")
  void aPasswordEncryptsANewKey() {
    NodeHome other = NodeHome.of(directory.resolve("other"));
    other.withPassword("secret".toCharArray()).publicKey();
    assertRefused("needs a password", other::publicKey);
  }
}
