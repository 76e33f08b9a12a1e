package io.hotshot4j.examples.sequencer.node;

import static io.hotshot4j.query.SampleChain.GENESIS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyFiles;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.node.Disk;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.query.Retention;
import io.hotshot4j.query.internal.db.QueryDatabase;
import io.hotshot4j.query.store.SequencerApplication;
import io.hotshot4j.runtime.HotShot;
import io.hotshot4j.storage.FileStorage;
import io.hotshot4j.testkit.FreePorts;
import io.hotshot4j.transport.cdn.CdnAddress;
import io.hotshot4j.transport.cdn.CdnServer;
import io.hotshot4j.transport.cdn.CdnServerOptions;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A sequencer whose disk is full for a moment. */
class LeavingSequencerTest {
  private static final KeyPair KEY = Ed25519.insecureKeyPair(0);

  /** Has no room when it is looked at first, which may be put off. */
  private static final class FullOnce implements Disk {
    private final Runnable before;
    private final AtomicInteger looks = new AtomicInteger();
    private final CountDownLatch roomy = new CountDownLatch(1);

    FullOnce(Runnable before) {
      this.before = before;
    }

    @Override
    public long usableBytes() {
      if (looks.getAndIncrement() == 0) {
        before.run();
        return 0;
      }
      roomy.countDown();
      return totalBytes();
    }

    @Override
    public long totalBytes() {
      return 1L << 40;
    }

    /** Only the node's watch may take the first look. */
    @Override
    public Map<String, Double> metrics() {
      return Map.of();
    }
  }

  /** Or it would trust a record that is known to be old, and vote twice. */
  @Test
  @Tag("slow")
  void whoLeavesBeforeItHasRejoinedStillDoes(@TempDir Path path) throws Exception {
    try (NodeHome directory = NodeHome.of(path).lock()) {
      directory.store(GENESIS);
      KeyFiles.write(directory.keyFile(), KEY, Optional.empty());
      leaveRecord(directory);
      directory.nextStart().rejoin();
    }
    FullOnce disk = new FullOnce(() -> {});
    int port = FreePorts.next();
    try (Sequencer sequencer = Sequencer.start(settings(path, port, Retention.ALL), _ -> disk)) {
      assertTrue(disk.roomy.await(60, TimeUnit.SECONDS));
      try (CdnServer server = CdnServer.start(CdnServerOptions.of(port, 4), Ed25519.verifier())) {
        assertEquals(port, server.port());
        NodeStatus status = Eventually.value("the node runs", () -> sequencer.gateway().status());
        assertTrue(status.rejoining().isPresent(), status.toString());
      }
    }
  }

  /** An engine that asks for a snapshot is seconds in starting, and has the storage until then. */
  @Test
  @Tag("slow")
  void whoLeavesWhileItStartsComesBack(@TempDir Path path) throws Exception {
    try (NodeHome directory = NodeHome.of(path).lock()) {
      directory.store(GENESIS);
      KeyFiles.write(directory.keyFile(), KEY, Optional.empty());
      Files.createDirectory(directory.consensus());
    }
    FullOnce disk =
        new FullOnce(() ->
            Eventually.value(
                "the engine asks for a snapshot",
                () ->
                    Thread.getAllStackTraces().keySet().stream()
                        .filter(thread -> thread.getName().startsWith("hotshot-snapshot"))
                        .findAny()));
    try (CdnServer server = CdnServer.start(CdnServerOptions.of(0, 4), Ed25519.verifier());
        Sequencer sequencer =
            Sequencer.start(settings(path, server.port(), Retention.ofBlocks(1_000)), _ -> disk)) {
      assertTrue(disk.roomy.await(60, TimeUnit.SECONDS));
      Eventually.value(
          "the node runs or has failed",
          () ->
              sequencer.ended().toCompletableFuture().isDone()
                  ? Optional.of(true)
                  : sequencer.gateway().status().map(_ -> true));
      assertFalse(sequencer.ended().toCompletableFuture().isDone(), "it has failed");
    }
  }

  private static void leaveRecord(NodeHome directory) throws Exception {
    directory.nextStart().markNewKey(KEY.publicKey());
    try (QueryDatabase database = QueryDatabase.inMemory()) {
      database.bind(GENESIS);
      HotShotNode founder =
          HotShot.node(GENESIS)
              .crypto(Ed25519.suite(KEY))
              .transport(MemoryNetwork.create().endpoint(KEY.publicKey().toPeerId()))
              .storage(FileStorage.open(directory.consensus()))
              .application(new SequencerApplication(database))
              .start();
      founder.close();
    }
  }

  static SequencerSettings settings(Path directory, int port, Retention retention) {
    return SampleSettings.of(
        GENESIS.chainId(),
        new CdnAddress("localhost", port),
        Optional.empty(),
        Optional.of(directory),
        Optional.empty(),
        retention);
  }
}
