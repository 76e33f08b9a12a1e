package io.hotshot4j.runtimesim.internal.l1;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.l1.L1Batch;
import io.hotshot4j.l1.L1Block;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Follower;
import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.settlement.Ethereum;
import io.hotshot4j.settlement.EthereumStatus.Cause;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.time.Scheduler;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs all parts of an {@link Ethereum} in virtual time, for the only member of a {@link
 * ScriptedChain}. A real node hosts them, but they see the scripted blocks.
 */
final class ScriptedNode implements NodeExtension, Rpc, AutoCloseable {
  private static final String TERMS = "0x" + AbiWriter.selector("terms()").toHex();

  enum Trait {
    /** It follows the bridge of an EVM chain. */
    EVM,
    /** It follows a stake table, which has no seal. */
    STAKED,
    /** No tick is skipped. */
    EXACT
  }

  final Ethereum ethereum;
  boolean hasTable = true;
  long lowestBlock;
  long requests;
  BooleanSupplier losesRequest = () -> false;

  private final ScriptedChain model;
  private final Node.Builder assembly = Node.builder();
  private final List<NodeExtension> parts;
  private final L1Follower follower;
  private final Node host;
  private final EthereumAddress bridge;
  private final Accepting application = new Accepting();

  ScriptedNode(ScriptedChain model, UnaryOperator<Ethereum.Builder> settings, Set<Trait> traits)
      throws IOException {
    this.model = model;
    bridge = model.l1.bridge;
    Scheduler time = traits.contains(Trait.EXACT) ? model.time : withCoarseTicks(model.time);
    Ethereum.Builder builder = Ethereum.builder(new L1Client(List.of(this), time));
    Members members = Members.create();
    assembly.with(members);
    if (traits.contains(Trait.EVM)) {

      builder.inbox(bridge.toString()).allowBridge(_ -> Optional.empty());
      assembly.with(
          Settlement.builder()
              .members(members)
              .root(model.chain.roots())
              .paths((_, _) -> Optional.empty())
              .build());
    } else {

      builder.bridge(bridge.toString());
    }
    if (traits.contains(Trait.STAKED)) {
      builder.stakeTable(model.l1.table.toString());
    }
    ethereum = settings.apply(builder).build();
    assembly
        .with(ethereum)
        .with(
            new NodeExtension() {
              @Override
              public <T> Optional<T> find(Class<T> type) {
                return Optional.of(model).filter(type::isInstance).map(type::cast);
              }
            });
    ethereum.prepare(assembly);
    parts = assembly.findAll(NodeExtension.class).stream().skip(1).toList();
    follower = ethereum.find(L1Follower.class).orElseThrow();
    // A node that starts after the bridge has opened has a position.
    L1Block first = new L1Block(0, model.l1.model.hashOf(0), model.l1.model.timeOf(0));
    follower.onDecided(
        Optional.of(new L1Batch(bridge.bytes(), first, model.l1.messages(), List.of()).position())
            .filter(_ -> model.l1.isOpen()));
    host =
        Node.builder()
            .genesis(ScriptedChain.GENESIS)
            .key(Ed25519.insecureKeyPair(0))
            .storage(MemoryStorage::create)
            .transport(run -> MemoryNetwork.create().endpoint(run.id()))
            .application(_ -> application)
            .with(members)
            .with(this)
            .start();
  }

  /** Has the host decide a block after which the application names a committee. */
  void name(Committee committee) {
    application.named = Optional.of(committee);
    host.engine()
        .submitForReceipt(Transaction.ofUtf8(committee.members().toString()))
        .toCompletableFuture()
        .join();
  }

  /** Skips the million ticks a day in which the parts only exchange frames. */
  private static Scheduler withCoarseTicks(Scheduler time) {
    return proxy(
        Scheduler.class,
        (_, method, given) -> {
          if (!method.getName().equals("repeat")) {
            return method.invoke(time, given);
          }
          Duration least =
              switch ((String) given[0]) {
                case "hotshot-l1-follower" -> Duration.ofSeconds(4);
                case "hotshot-settlement-signer" -> Duration.ofHours(1);
                case "hotshot-stake-rounds" -> Duration.ofMinutes(1);
                default -> Duration.ZERO;
              };
          return time.repeat(
              (String) given[0],
              () -> {
                Duration delay = ((Scheduler.Round) given[1]).run();
                boolean isTick =
                    !least.isZero() && Set.of(100L, 250L, 1000L).contains(delay.toMillis());
                return isTick ? least : delay;
              });
        });
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  Set<Cause> causes() {
    return ethereum.status().problems().keySet();
  }

  @Override
  public <T> Optional<T> find(Class<T> type) {
    return assembly.findAll(type).stream().findFirst();
  }

  @Override
  public Transport wrapTransport(NodeRun run, Transport transport) {
    Transport wrapped = transport;
    for (NodeExtension part : parts) {
      wrapped = part.wrapTransport(run, wrapped);
    }
    return wrapped;
  }

  @Override
  public void attach(NodeRun run, HotShotNode real) {
    // Settlement reads no commit proof, so any will do.
    real.submitForReceipt(Transaction.ofUtf8("any")).toCompletableFuture().join();
    CommitProof proof = Eventually.value("a block", () -> real.decided(new BlockHeight(1))).proof();
    NodeStatus status = real.status();
    HotShotNode engine =
        proxy(
            HotShotNode.class,
            (_, method, given) ->
                switch (method.getName()) {
                  case "status" -> withHeight(status);
                  case "decided" -> decided(((BlockHeight) given[0]).value(), proof);
                  case "requestBlock" -> deliver();
                  default -> method.invoke(real, given);
                });
    parts.forEach(part -> part.attach(run, engine));
  }

  private NodeStatus withHeight(NodeStatus it) {
    BlockHeight height = new BlockHeight(model.height());
    return new NodeStatus(
        it.state(),
        it.role(),
        it.view(),
        it.leader(),
        it.view(),
        it.view(),
        height,
        Hash.ZERO,
        height,
        0,
        0,
        0,
        0,
        0,
        0,
        Optional.empty(),
        Optional.empty(),
        true,
        Optional.empty(),
        height,
        0,
        false);
  }

  private Optional<DecidedBlock> decided(long height, CommitProof proof) {
    return model
        .chain
        .blocks()
        .apply(height)
        .filter(_ -> height >= lowestBlock)
        .map(block ->
            new DecidedBlock(block, model.chain.payloads().apply(height).orElseThrow(), proof));
  }

  private boolean deliver() {
    L1Entry entry =
        follower
            .entry(follower.status().position(), ScriptedChain.GENESIS.committee())
            .orElseThrow();
    follower.onDecided(Optional.of(entry.batch().position()));
    return true;
  }

  @Override
  public Json call(String method, @Nullable Object... parameters) throws RpcException {
    requests++;
    if (losesRequest.getAsBoolean()) {
      throw new RpcException("no answer", RpcException.Kind.LOST);
    }
    if (!hasTable
        && method.equals("eth_call")
        && parameters[0] instanceof Map<?, ?> call
        && TERMS.equals(call.get("data"))) {
      return Json.of(method, "0x");
    }
    return model.l1.call(method, parameters);
  }

  @Override
  public URI server() {
    return model.l1.server();
  }

  @Override
  public void close() {
    host.close();
  }

  private static final class Accepting implements Application {
    private volatile Optional<Committee> named = Optional.empty();

    @Override
    public Optional<Committee> committee(StateRef after) {
      return named;
    }

    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      return CompletableFuture.completedStage(Verdict.accept(block.parentState()));
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      return CompletableFuture.allOf();
    }
  }
}
