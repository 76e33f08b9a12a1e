package io.hotshot4j.runtimesim.committee;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.ShareRequest;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.EthereumSignature;
import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.node.members.ChainFormat;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.query.store.ForgettingSequencer;
import io.hotshot4j.runtimesim.internal.host.SimHost;
import io.hotshot4j.settlement.Ethereum;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.settlement.types.FinalizedState;
import io.hotshot4j.settlement.types.SettlementTree;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Transport;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One machine, which runs the sequencer's application with members, L1 messages and settlement. */
final class Site implements NodeExtension {
  final SimHost host;
  final boolean isFaulty;
  final Archive archive;
  final EthereumKey ethereum;
  Members members = Members.create();

  /** Whether its requests for payloads and shares are lost. */
  boolean isStarved;

  private final World world;
  private final int index;
  private final Map<FinalizedState, EthereumSignature> signatures = new HashMap<>();
  private Settlement settlement = Settlement.builder().build();
  private Optional<Node> node = Optional.empty();
  private Optional<Retention> retention = Optional.empty();
  private Optional<Transport> wire = Optional.empty();
  private Signer signer;

  Site(World world, int index, boolean isFaulty) {
    this.world = world;
    this.index = index;
    this.isFaulty = isFaulty;
    host = world.hosts.get(index);
    signer = Ed25519.signer(host.key());
    ethereum = EthereumKey.ofMember(host.key()::deriveSecret);
    archive =
        new Archive(
            block -> world.universe.guard(() -> world.audit.onHeader(block)),
            (height, payload) ->
                world.universe.guard(() -> world.audit.onPayload(this, height, payload)));
  }

  void start() {
    world.log(this + " starts");
    node = Optional.empty();
    node = host.start(this::assemble);
    node.orElseThrow()
        .ended()
        .whenComplete((_, failure) -> {
          if (failure != null && host.isUp()) {
            world.universe.found("failed node", this + ": " + failure, failure);
          }
        });
  }

  private Node assemble(SimHost.Boot boot) {
    members = Members.create(ChainFormat.BLOCK_TREE, _ -> Optional.empty());
    if (!isFaulty) {
      members.followL1(world.inbox);
    }
    settlement = Settlement.builder().members(members).build();
    Node.Builder builder =
        boot.node()
            .key(host.key())
            .genesis(world.genesis)
            .application(_ -> new ForgettingSequencer(archive).ignoreHeaderData())
            .options(it ->
                it.withTiming(world.timing)
                    .withSnapshotEvery(world.snapshotEvery)
                    .withRetainedBlocks(world.retained))
            .engine(it -> it.protocolVersion(world.version).commitVotes(world.hasCommitVotes))
            .with(this)
            .with(members)
            .with(world.mutant.around(settlement));
    if (equals(world.writer()) && world.lightClient.isPresent()) {
      builder.with(
          Ethereum.builder(boot.connect(List.of(world.provider)))
              .lightClient(world.lightClient.get())
              .payer(World.PAYER)
              .interval(Duration.ofSeconds(10))
              .build());
    }
    return builder.start();
  }

  @Override
  public ConsensusStorage wrapStorage(NodeRun run, ConsensusStorage storage) {
    retention = Optional.of(new Retention(world, this, storage));
    return retention.get();
  }

  @Override
  public Transport wrapTransport(NodeRun run, Transport transport) {
    signer = run.crypto().signer();
    wire = Optional.of(transport);
    return isFaulty
        ? new Liar(world, this, transport)
        : new Tap(transport) {
          @Override
          Optional<ByteBuffer> outgoing(ByteBuffer frame) {
            world.universe.guard(() -> world.audit.onSent(Site.this, frame));
            return Optional.of(frame).filter(it -> !isLost(it));
          }
        };
  }

  @Override
  public Application wrapApplication(NodeRun run, Application application) {
    return isFaulty ? Liar.censoring(application, world.spoiler) : application;
  }

  private boolean isLost(ByteBuffer frame) {
    Message message = isStarved || world.awaitsVoidEnd ? Frames.message(frame) : null;
    if (message instanceof Proposal it) {
      return world.awaitsVoidEnd && it.block().header().end().isPresent();
    }
    return isStarved
        && (message instanceof ShareRequest
            || message instanceof BlockRequest request && request.withPayload());
  }

  /** Sends a message that its engine has not made. */
  void inject(PeerId to, Message message) {
    wire.ifPresent(it -> it.send(to, Frames.of(message)));
  }

  Signature sign(Statement statement) {
    return signer.sign(statement).toCompletableFuture().join();
  }

  EthereumSignature sign(FinalizedState state) {
    return signatures.computeIfAbsent(
        state, _ -> ethereum.sign(state.signingHash(world.genesis.hash())));
  }

  PublicKey key() {
    return host.key().publicKey();
  }

  Optional<Bytes> snapshot() throws IOException {
    return retention.orElseThrow().snapshot();
  }

  boolean isMember() {
    return world.oracle.latest().committee().indexOf(key()).isPresent();
  }

  boolean isRunning() {
    return node.isPresent() && host.isUp();
  }

  HotShotNode engine() {
    return node.orElseThrow().engine();
  }

  SettlementTree tree() {
    return settlement.tree().orElseThrow();
  }

  /** While it starts, that of the network. */
  long decidedHeight() {
    return isRunning()
        ? Math.max(archive.height(), engine().status().decidedHeight().value())
        : world.oracle.height();
  }

  boolean hasPruned(long height) {
    return archive.height() > height
        && retention.orElseThrow().decided(new BlockHeight(height)).isEmpty();
  }

  void checkRetention() throws DecodeException {
    retention.orElseThrow().check();
  }

  String describe() {
    return this
        + (isFaulty ? " (faulty)" : "")
        + (isRunning()
            ? ": height %d, view %s, tree %s to %d, missing %s, %s, needed for %s"
                .formatted(
                    archive.height(),
                    engine().status().view(),
                    tree().first(),
                    tree().size(),
                    archive.missingPayloads(8),
                    engine().readiness().detail(),
                    engine().epochStatus().neededFor())
            : ": down");
  }

  @Override
  public String toString() {
    return "node" + index;
  }
}
