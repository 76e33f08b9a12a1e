package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.NodeRemovedException;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.runtime.internal.DefaultHotShotNode;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.context.VoteBroadcastPolicy;
import io.hotshot4j.runtime.internal.epoch.EpochSettings;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.lane.SystemScheduling;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessageCodec;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.ForwardingTransport;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Nodes in this JVM whose members change. By default, the first four keys bootstrap the network.
 */
final class ChangingNetwork implements AutoCloseable {
  /** The index of a key that is not valid. */
  static final int INVALID = 12;

  final List<KeyPair> keys =
      IntStream.range(0, INVALID).mapToObj(Ed25519::insecureKeyPair).toList();
  Genesis genesis;
  final Map<Integer, Roster> rosters = new TreeMap<>();
  final Map<Integer, ConsensusStorage> storages = new TreeMap<>();
  final Map<Integer, HotShotNode> nodes = new TreeMap<>();
  final Set<String> submitted = new TreeSet<>();

  /** The heaps that nodes report in place of the JVM's. */
  final Map<Integer, Long> heapBytes = new TreeMap<>();

  NodeOptions options = TestNetwork.OPTIONS;
  EpochSettings settings = EpochSettings.defaults();

  /** Whether former members' requests for receipts are lost, so that nobody takes over payloads. */
  volatile boolean losesReceipts;

  private final MemoryNetwork network = MemoryNetwork.create();
  private volatile Hash wanted = Hash.ZERO;

  ChangingNetwork(Availability availability) {
    this(availability, 0, 1, 2, 3);
  }

  ChangingNetwork(Availability availability, int... founders) {
    genesis = Genesis.of(committee(founders)).withAvailability(availability);
  }

  PublicKey key(int index) {
    return index == INVALID ? new PublicKey(Bytes.wrap(new byte[32])) : keys.get(index).publicKey();
  }

  Committee committee(int... members) {
    return Committee.ofEqualStake(Arrays.stream(members).mapToObj(this::key).toList());
  }

  /** Starts nodes side by side, because each waits for the others' snapshot offers. */
  void start(int... indices) {
    List<PublicKey> all = IntStream.rangeClosed(0, INVALID).mapToObj(this::key).toList();
    Map<Integer, CompletableFuture<HotShotNode>> starting = new TreeMap<>();
    for (int index : indices) {
      NodeComponents components =
          new NodeComponents(
              genesis,
              Ed25519.suite(keys.get(index)),
              endpoint(index),
              storages.computeIfAbsent(index, _ -> MemoryStorage.create(1)),
              rosters.computeIfAbsent(
                  index,
                  _ ->
                      options.snapshotEvery() > 0
                          ? new Roster.Restorable(all, () -> wanted)
                          : new Roster(all, () -> wanted)),
              options,
              new VoteBroadcastPolicy(keys.size(), true),
              settings,
              /* history= */ Optional.empty(),
              /* bootstrapObjection= */ Optional::empty);
      starting.put(
          index,
          CompletableFuture.supplyAsync(
              () -> DefaultHotShotNode.start(components, scheduling(index)),
              task -> new Thread(task).start()));
    }
    starting.forEach((index, node) -> nodes.put(index, node.join()));
  }

  private Scheduling scheduling(int index) {
    Scheduling real = new SystemScheduling("node" + index);
    Long heap = heapBytes.get(index);
    if (heap == null) {
      return real;
    }
    return (Scheduling)
        Proxy.newProxyInstance(
            Scheduling.class.getClassLoader(),
            new Class<?>[] {Scheduling.class},
            (_, method, arguments) -> {
              try {
                return method.getName().equals("heapBytes") ? heap : method.invoke(real, arguments);
              } catch (InvocationTargetException e) {
                throw Objects.requireNonNull(e.getCause());
              }
            });
  }

  private Transport endpoint(int index) {
    return new ForwardingTransport(network.endpoint(key(index).toPeerId())) {
      @Override
      public SendResult send(PeerId to, ByteBuffer frame) {
        return losesReceipts && isReceipt(frame) ? SendResult.SENT : super.send(to, frame);
      }
    };
  }

  /** Receipts and requests for them are ready frames for epoch 0. */
  private static boolean isReceipt(ByteBuffer frame) {
    byte[] bytes = new byte[frame.remaining()];
    frame.duplicate().get(bytes);
    try {
      return EpochChangeMessageCodec.decode(Bytes.wrap(bytes))
              instanceof EpochChangeMessage.Ready ready
          && ready.next().value() == 0;
    } catch (DecodeException _) {
      return false;
    }
  }

  void stop(int... indices) {
    Arrays.stream(indices).forEach(index -> Objects.requireNonNull(nodes.remove(index)).close());
  }

  void wipe(int index) {
    stop(index);
    storages.remove(index);
    rosters.remove(index);
  }

  HotShotNode node(int index) {
    return Objects.requireNonNull(nodes.get(index));
  }

  Roster roster(int index) {
    return Objects.requireNonNull(rosters.get(index));
  }

  /** Has the next leader name these members. */
  void name(int... members) {
    wanted = Roster.naming(members);
    nodes.values().forEach(HotShotNode::requestBlock);
  }

  /** Has the next leader name these limits and members. */
  void name(BlockLimits limits, int... members) {
    wanted = Roster.naming(limits, members);
    nodes.values().forEach(HotShotNode::requestBlock);
  }

  /** Changes the members while every running node submits transactions. */
  void changeTo(int... members) {
    name(members);
    Committee committee = committee(members);
    await(
        "the committee " + Arrays.toString(members),
        node -> {
          submit(node);
          return node.epochStatus().membership().committee().equals(committee);
        });
  }

  private void submit(HotShotNode node) {
    String text = "transaction " + submitted.size();
    if (node.status().poolTransactions() < 4 && isAccepted(node, text)) {
      submitted.add(text);
    }
  }

  private static boolean isAccepted(HotShotNode node, String text) {
    try {
      return node.submit(Transaction.ofUtf8(text)).toCompletableFuture().join()
          == SubmitResult.ACCEPTED;
    } catch (CompletionException e) {
      assertInstanceOf(NodeRemovedException.class, e.getCause());
      return false;
    }
  }

  /** Waits until every running node has applied a new transaction. */
  void awaitProgress() {
    String text = "marker " + submitted.size();
    submitted.add(text);
    assertTrue(nodes.values().stream().anyMatch(node -> isAccepted(node, text)));
    Await.until(
        () -> text + " on every node" + this,
        () ->
            nodes.keySet().stream().allMatch(index -> roster(index).transactions().contains(text)));
  }

  /** Waits until the condition holds for every running node. */
  void await(String what, Predicate<HotShotNode> condition) {
    Await.until(
        () -> what + this, () -> nodes.values().stream().filter(condition).count() == nodes.size());
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    nodes.forEach((index, node) ->
        text.append("\n  node %d: %s %s".formatted(index, node.epochStatus(), node.status())));
    return text.toString();
  }

  @Override
  public void close() {
    nodes.values().forEach(HotShotNode::close);
  }
}
