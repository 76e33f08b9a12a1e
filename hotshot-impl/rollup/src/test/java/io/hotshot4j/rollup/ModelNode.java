package io.hotshot4j.rollup;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeStatus;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.crypto.Ed25519;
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
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.support.internal.ethereum.AbiWriter;
import io.hotshot4j.support.internal.http.Rpc;
import io.hotshot4j.support.internal.http.RpcException;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.l1.L1Client;
import io.hotshot4j.support.internal.l1.SharedClient;
import io.hotshot4j.support.internal.time.Scheduler;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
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
 * ModelChain}. A real node hosts them, but they see the model's blocks. L1 finalizes by epochs, as
 * Ethereum does.
 */
final class ModelNode implements NodeExtension, Rpc, AutoCloseable {
  private static final int EPOCH = 32;
  private static final String READ = "0x" + AbiWriter.selector("read(uint64,uint64)").toHex();

  final Ethereum ethereum;
  long requests;
  BooleanSupplier losesRequest = () -> false;

  private final ModelChain model;
  private final Node.Builder assembly = Node.builder();
  private final List<NodeExtension> parts;
  private final L1Follower follower;
  private final Node host;

  ModelNode(ModelChain model, UnaryOperator<Ethereum.Builder> settings) {
    this.model = model;
    SharedClient l1 = new SharedClient(new L1Client(List.of(this), withCoarseTicks(model.time)));
    Ethereum.Builder builder = Ethereum.builder(l1).bridge(model.l1.bridge.toString());
    ethereum = settings.apply(builder).build();
    Members members = Members.create();
    assembly
        .with(members)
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
    L1Block first = new L1Block(0, Hash.ZERO, 0);
    follower.onDecided(
        Optional.of(
                new L1Batch(model.l1.bridge.bytes(), first, model.l1.messages.size(), List.of())
                    .position())
            .filter(any -> model.l1.latest().isOpen()));
    host =
        Node.builder()
            .genesis(ModelChain.GENESIS)
            .key(Ed25519.insecureKeyPair(0))
            .storage(MemoryStorage::create)
            .transport(run -> MemoryNetwork.create().endpoint(run.id()))
            .application(run -> new Accepting())
            .with(members)
            .with(this)
            .start();
  }

  /** Skips the million ticks a day in which the follower and the signer only look for frames. */
  private static Scheduler withCoarseTicks(Scheduler time) {
    return proxy(
        Scheduler.class,
        (self, method, given) -> {
          if (!method.getName().equals("sleep")) {
            return method.invoke(time, given);
          }
          Duration least =
              switch (Thread.currentThread().getName()) {
                case "hotshot-l1-follower" -> Duration.ofSeconds(4);
                case "hotshot-settlement-signer" -> Duration.ofHours(1);
                default -> Duration.ZERO;
              };
          boolean isTick =
              !least.isZero() && Set.of(100L, 250L).contains(((Duration) given[0]).toMillis());
          time.sleep(isTick ? least : (Duration) given[0]);
          return null;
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
    real.submitForReceipt(OneMember.OTHER).toCompletableFuture().join();
    CommitProof proof = Eventually.value("a block", () -> real.decided(new BlockHeight(1))).proof();
    NodeStatus status = real.status();
    HotShotNode engine =
        proxy(
            HotShotNode.class,
            (self, method, given) ->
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
        Optional.empty());
  }

  private Optional<DecidedBlock> decided(long height, CommitProof proof) {
    return model
        .chain
        .blocks()
        .apply(height)
        .map(
            block ->
                new DecidedBlock(block, model.chain.payloads().apply(height).orElseThrow(), proof));
  }

  private boolean deliver() {
    L1Entry entry =
        follower.entry(follower.status().position(), ModelChain.GENESIS.committee()).orElseThrow();
    follower.onDecided(Optional.of(entry.batch().position()));
    return true;
  }

  @Override
  public Json call(String method, @Nullable Object... parameters) throws RpcException {
    requests++;
    if (losesRequest.getAsBoolean()) {
      throw new RpcException("no answer", RpcException.Kind.LOST);
    }
    if (method.equals("eth_call")
        && parameters[0] instanceof Map<?, ?> call
        && call.get("data") instanceof String data
        && data.startsWith(READ)) {
      return messagesFrom(Bytes.ofHex(data).slice(28, 8).toLong());
    }
    long head = model.time.nanoTime() / ModelL1.SLOT.toNanos();
    String finalized = Json.quantity(Math.max(0, head / EPOCH - 2) * EPOCH);
    return model.l1.call(
        method,
        Arrays.stream(parameters).map(it -> "finalized".equals(it) ? finalized : it).toArray());
  }

  private Json messagesFrom(long first) {
    CanonicalWriter out = new CanonicalWriter(256).u8(model.l1.messages.size() - (int) first);
    for (long i = first; i < model.l1.messages.size(); i++) {
      out.raw(model.l1.bridge.bytes()).i64(0).i64(1).i32(20).raw(model.l1.bridge.bytes());
    }
    try {
      return Json.parse(
          "read", Json.write("0x" + new AbiWriter().bytes(out.toBytes()).toBytes().toHex()));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @Override
  public URI server() {
    return model.l1.server();
  }

  @Override
  public void close() {
    host.close();
  }

  static final class Accepting implements Application {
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
