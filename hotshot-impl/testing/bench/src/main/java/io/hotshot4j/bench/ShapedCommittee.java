package io.hotshot4j.bench;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.bench.Settings.TransportKind;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.runtime.HotShot;
import io.hotshot4j.runtime.NextStart;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.cdn.CdnServer;
import io.hotshot4j.transport.cdn.CdnServerOptions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/** Members and a CDN server in this JVM. The kernel limits what the server sends. */
final class ShapedCommittee implements AutoCloseable {
  private static final int PORT = 20_000;
  private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(3);

  /**
   * What happened while some blocks were decided.
   *
   * @param frames how many the members have received, by the code of their kind
   */
  record Period(long longestGapNanos, long bytes, List<Long> frames) {}

  private final Genesis genesis;
  private final List<HotShotNode> nodes = new ArrayList<>();
  private final AtomicLong height = new AtomicLong();
  private final AtomicLong bytes = new AtomicLong();
  private final AtomicLongArray frames = new AtomicLongArray(32);
  private CdnServer server;
  private long periodStartNanos;
  private long submitted;
  private int entry;

  ShapedCommittee(int size, int mbits) throws IOException, InterruptedException {
    ShapedMesh.run("ip", "link set lo up mtu 1500\n");
    ShapedMesh.run(
        "tc",
        """
        qdisc replace dev lo root handle 1: htb
        class add dev lo parent 1: classid 1:1 htb rate %smbit quantum 1500 burst 64k cburst 64k
        filter add dev lo parent 1: protocol ip u32 match ip sport %s 0xffff flowid 1:1
        """
            .formatted(mbits, PORT));
    genesis = Connection.genesis(size, Availability.ALL);
    server = serve(genesis);
    List<Connection> connections =
        IntStream.range(0, size)
            .mapToObj(index -> Connection.open(TransportKind.cdn, index, PORT, genesis))
            .toList();
    for (Connection connection : connections) {
      KeyPair key = Ed25519.insecureKeyPair(nodes.size());
      MemoryStorage storage = MemoryStorage.create();
      NextStart.of(() -> storage).markNewKey(key.publicKey());
      nodes.add(
          HotShot.node(connection.genesis().orTimeout(3, TimeUnit.MINUTES).join())
              .crypto(Ed25519.suite(key))
              .transport(new CountingTransport(connection.transport().apply(genesis), this::count))
              .application(new Accepting())
              .storage(storage)
              .blockSpacing(Duration.ofMillis(55))
              .start());
    }
    periodStartNanos = System.nanoTime();
  }

  private static CdnServer serve(Genesis genesis) throws IOException {
    return CdnServer.start(
        CdnServerOptions.of(PORT, genesis.committee().size())
            .withStartDelay(Duration.ZERO)
            .withGenesis(genesis),
        Ed25519.verifier());
  }

  private void count(ByteBuffer frame) {
    bytes.addAndGet(frame.remaining());
    frames.incrementAndGet(frame.get(frame.position() + 1));
  }

  /** Submits 20 transactions a second until so many more blocks are decided. */
  Period decide(int blocks) throws InterruptedException {
    long seen = height.get();
    long target = seen + blocks;
    long start = periodStartNanos;
    long longest = 0;
    while (seen < target) {
      nodes.get(entry).submit(Transaction.ofUtf8("%200d".formatted(submitted++)));
      TimeUnit.MILLISECONDS.sleep(50);
      long now = System.nanoTime();
      if (height.get() > seen) {
        seen = height.get();
        longest = Math.max(longest, now - periodStartNanos);
        periodStartNanos = now;
      } else if (now - start > PATIENCE_NANOS) {
        throw new IllegalStateException("the network is stuck: " + nodes.get(entry).status());
      }
    }
    return new Period(
        longest,
        bytes.getAndSet(0),
        IntStream.range(0, frames.length()).mapToObj(kind -> frames.getAndSet(kind, 0)).toList());
  }

  /** Stops the member that leads in three views. */
  void stopLeader() {
    int leader = Membership.of(genesis).leader(nodes.get(entry).status().view().plus(3)).index();
    entry = leader == entry ? entry + 1 : entry;
    nodes.get(leader).close();
  }

  /** Stops the server for 2 s. */
  void restartServer() throws IOException, InterruptedException {
    server.close();
    TimeUnit.SECONDS.sleep(2);
    server = serve(genesis);
  }

  @Override
  public void close() {
    nodes.forEach(HotShotNode::close);
    server.close();
  }

  private final class Accepting implements Application {
    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      return CompletableFuture.completedStage(Verdict.accept(block.parentState()));
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      height.accumulateAndGet(block.height().value(), Math::max);
      return CompletableFuture.allOf();
    }
  }
}
