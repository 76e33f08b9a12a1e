package io.hotshot4j.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Founders;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import io.hotshot4j.support.internal.warmup.WarmUpThreadDetector;
import io.hotshot4j.support.internal.warmup.WarmUpWorkload;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.cdn.CdnClient;
import io.hotshot4j.transport.memory.MemoryNetwork;
import io.hotshot4j.transport.tcp.MeshTransport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class WarmUpTest {
  private final NodeHome home;
  private final Path files;
  private final Genesis genesis;
  private final CountDownLatch decided = new CountDownLatch(12);

  WarmUpTest(@TempDir Path directory) {
    home = NodeHome.of(directory.resolve("home"));
    files = home.path().resolve(".warm-up");
    genesis = Genesis.of(Committee.ofEqualStake(List.of(home.publicKey())));
  }

  private interface Extension extends WarmUpWorkload, NodeExtension {}

  private Node.Builder builder() {
    return Node.builder(home)
        .genesis(genesis)
        .application(_ -> new EngineWarmUpWorkload())
        .transport(run -> MemoryNetwork.create().endpoint(run.id()));
  }

  private WarmUpWorkload.Client counting(WarmUpWorkload.Network network) {
    WarmUpWorkload.Client client = new EngineWarmUpWorkload().start(network);
    return number -> {
      client.submit(number);
      decided.countDown();
    };
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(classes = {Transport.class, MeshTransport.class, CdnClient.class})
  void itDecidesApartFromTheNodeAndLeavesNothing(Class<?> transport) throws Exception {
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    try (Node node = builder().start()) {
      WarmUp warmUp = WarmUp.start(node.engine(), transport, home.path(), this::counting);
      try (warmUp) {
        decided.await();
        assertNotEquals(home.publicKey(), NodeHome.of(files.resolve("a")).publicKey());
      }
      assertFalse(Files.exists(files));
      assertTrue(node.engine().status().decidedHeight().value() < 12);
    }
    Eventually.until(
        "the threads have ended",
        () ->
            Thread.getAllStackTraces().keySet().stream()
                .filter(it -> it.getName().startsWith("hotshot"))
                .allMatch(before::contains));
  }

  @Tag("slow")
  @Test
  void itFollowsADaCommitteeAndEndsWithTheNode() throws Exception {
    Genesis dispersed = genesis.withAvailability(Availability.committee(1));
    Node node = builder().genesis(dispersed).warmUp().with((Extension) this::counting).start();
    try (node) {
      decided.await();
      Genesis own = NodeHome.of(files.resolve("a")).genesis().orElseThrow();
      assertTrue(own.availability().isDispersed());
      assertEquals(dispersed.protocolVersion(), own.protocolVersion());
    }
    assertFalse(Files.exists(files));
  }

  @Test
  @Tag("slow")
  void itRunsBesideANetworkOfAnOlderVersion() throws Exception {
    Genesis old = genesis.withProtocolVersion(1);
    Founders.ofOldNetwork(home.path(), old, home.publicKey());
    try (Node _ = builder().genesis(old).warmUp().with((Extension) this::counting).start()) {
      decided.await();
    }
  }

  @Test
  @Tag("slow")
  void aFailureLeavesTheNodeRunning() throws Exception {
    CompletableFuture<Thread> closer = new CompletableFuture<>();
    Extension failing =
        network -> {
          network.<AutoCloseable>own(() -> closer.complete(Thread.currentThread()));
          throw new IOException("no port");
        };
    try (Node node = builder().warmUp().with(failing).start()) {
      closer.get().join();
      assertFalse(Files.exists(files));
      WarmUpWorkload.await(node.engine().submitForReceipt(Transaction.ofUtf8("after")));
    }
  }

  @Test
  void anyStartRemovesTheFilesAndFollowsNoLink(@TempDir Path elsewhere) throws IOException {
    Path kept = Files.createFile(elsewhere.resolve("kept"));
    Files.createSymbolicLink(Files.createDirectories(files).resolve("a"), elsewhere);
    builder().start().close();
    assertFalse(Files.exists(files));
    assertTrue(Files.exists(kept));
  }

  @Test
  void onlyTheThreadsOfAWarmUpAreSilent() throws Exception {
    assertTrue(logsOn("own"));
    assertFalse(WarmUpThreadDetector.call(() -> logsOn("own")));
    assertTrue(WarmUpThreadDetector.call(() -> logsOn("ForkJoinPool.commonPool-worker-1")));
    assertTrue(logsOn("own"));
  }

  private static boolean logsOn(String thread) {
    WarmUpAwareLog log = new WarmUpAwareLog(Node.class);
    return CompletableFuture.supplyAsync(
            () -> log.get().isErrorEnabled(), task -> DaemonThreads.start(thread, task))
        .join();
  }
}
