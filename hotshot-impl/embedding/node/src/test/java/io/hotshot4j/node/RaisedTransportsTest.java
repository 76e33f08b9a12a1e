package io.hotshot4j.node;

import static java.util.concurrent.CompletableFuture.completedStage;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.runtime.HotShot;
import io.hotshot4j.runtime.NextStart;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.ForwardingTransport;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.cdn.CdnClient;
import io.hotshot4j.transport.cdn.CdnClientListener;
import io.hotshot4j.transport.cdn.CdnClientOptions;
import io.hotshot4j.transport.cdn.CdnServer;
import io.hotshot4j.transport.cdn.CdnServerOptions;
import io.hotshot4j.transport.tcp.MeshOptions;
import io.hotshot4j.transport.tcp.MeshTransport;
import io.hotshot4j.transport.tcp.PeerAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Two members raise their blocks from 4 to 8 MiB over real transports. */
@Tag("slow")
@Timeout(120)
class RaisedTransportsTest {
  private static final int RAISED = 8 << 20;

  /** With its header, it is longer than any frame of the first epoch on the mesh or the CDN. */
  private static final Transaction LARGE = Transaction.of(Bytes.wrap(new byte[RAISED - 8]));

  private final List<KeyPair> keys =
      IntStream.range(0, 3).mapToObj(Ed25519::insecureKeyPair).toList();
  private final Genesis genesis =
      Genesis.of(Committee.ofEqualStake(Ed25519.publicKeys(keys.subList(0, 2))));
  private final List<AutoCloseable> open = new ArrayList<>();
  private final List<PeerAddress> addresses = new ArrayList<>();

  /** The number of large blocks that each node should apply. */
  private volatile int wanted;

  /** Names the higher limit, and fills blocks until it has applied enough large ones. */
  private final class Filler implements Application {
    final AtomicInteger largeBlocks = new AtomicInteger();

    @Override
    public BlockHeight onStart(BlockHeight lastDecided) {
      return BlockHeight.GENESIS;
    }

    @Override
    public Optional<BlockLimits> limits(StateRef after) {
      return Optional.of(genesis.limits().withMaxBlockBytes(RAISED));
    }

    @Override
    public CompletionStage<BlockDraft> build(BuildContext context) {
      boolean isLarge =
          largeBlocks.get() < wanted
              && context.maxTransactions() > 0
              && context.maxPayloadBytes() == RAISED;
      Payload payload = isLarge ? Payload.of(List.of(LARGE)) : Payload.EMPTY;
      return completedStage(new BlockDraft(payload, Hash.ZERO, Bytes.EMPTY));
    }

    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      return completedStage(Verdict.accept(StateRef.of(block.block().header().stateCommitment())));
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      largeBlocks.addAndGet(block.transactions().size());
      return completedStage(null);
    }
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : open.reversed()) {
      each.close();
    }
  }

  private <T extends AutoCloseable> T closing(T resource) {
    open.add(resource);
    return resource;
  }

  private HotShotNode start(int index, Filler application, Transport transport) {
    KeyPair key = keys.get(index);
    MemoryStorage storage = MemoryStorage.create();
    NextStart.of(() -> storage).markNewKey(key.publicKey());
    Timing timing =
        Timing.defaults().withProposeTimes(Duration.ofMillis(100), Duration.ofMillis(200));
    return closing(
        HotShot.node(genesis)
            .crypto(Ed25519.suite(key))
            .options(NodeOptions.defaults().withTiming(timing))
            .application(application)
            .storage(storage)
            .transport(transport)
            .start());
  }

  private Transport mesh(int index) {
    MeshTransport mesh =
        MeshTransport.open(
            MeshOptions.of(genesis, Ed25519.suite(keys.get(index)))
                .withObservers(1)
                .withPeers(List.copyOf(addresses)));
    addresses.add(mesh.address());
    return mesh;
  }

  private void raiseAndSyncANewNode(IntFunction<Transport> transports) {
    wanted = 1;
    Filler member = new Filler();
    start(0, member, transports.apply(0));
    start(1, new Filler(), transports.apply(1));
    Eventually.until("a member decides a large block", () -> member.largeBlocks.get() > 0);

    wanted = member.largeBlocks.get() + 3;
    Filler newcomer = new Filler();
    HotShotNode node = start(2, newcomer, transports.apply(2));
    Eventually.until(
        "the new node has all large blocks", () -> newcomer.largeBlocks.get() >= wanted);
    assertEquals(RAISED, node.epochStatus().membership().limits().maxBlockBytes());
  }

  @Test
  void largeBlocksPassTheMeshAndReachANewNode() {
    raiseAndSyncANewNode(this::mesh);
  }

  @Test
  void largeBlocksPassTheCdnAndReachANewNode() throws IOException {
    CdnServerOptions options =
        CdnServerOptions.of(0, 2).withStartDelay(Duration.ZERO).withGenesis(genesis);
    CdnServer server =
        closing(CdnServer.builder(options, Ed25519.verifier()).admitAnyKey().start());
    raiseAndSyncANewNode(index -> {
      var client =
          CdnClientOptions.of(server.address(), Ed25519.signer(keys.get(index)), genesis.chainId())
              .withStoredGenesis(genesis);
      return CdnClient.create(client, new CdnClientListener() {}).transport();
    });
  }

  @Test
  void aTransportThatIgnoresTheLimitHoldsUpTheRaise() {
    start(0, new Filler(), mesh(0));
    Transport fixed =
        new ForwardingTransport(mesh(1)) {
          @Override
          public void onBlockLimit(int maxBlockBytes) {}
        };
    assertHoldsUpTheRaise(fixed, "only of 8388608; restart the node");
  }

  @Test
  void aTransportsProblemHoldsUpTheRaise() {
    start(0, new Filler(), mesh(0));
    Transport limited =
        new ForwardingTransport(mesh(1)) {
          @Override
          public Optional<String> blockLimitProblem(int maxBlockBytes) {
            return Optional.of("its broker is too small for " + maxBlockBytes);
          }
        };
    assertHoldsUpTheRaise(limited, "its broker is too small for 8388608");
  }

  private void assertHoldsUpTheRaise(Transport transport, String reason) {
    HotShotNode node = start(1, new Filler(), transport);
    Eventually.until(
        "one member is ready",
        () -> node.epochStatus().change().filter(it -> it.ready().size() == 1).isPresent());
    long height = node.status().decidedHeight().value();
    Eventually.until(
        "more blocks are decided", () -> node.status().decidedHeight().value() > height + 3);
    String obstacle = node.epochStatus().change().orElseThrow().obstacle().orElseThrow();
    assertTrue(obstacle.contains(reason), obstacle);
    assertEquals(genesis.limits(), node.epochStatus().membership().limits());
  }
}
