package io.hotshot4j.state;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.NodeState;
import io.hotshot4j.api.StartMode;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.state.internal.app.LocalInbox;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.receipt.MessageReceipt;
import io.hotshot4j.state.receipt.ReceiptHandler;
import io.hotshot4j.state.receipt.Subscription;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * A network in this JVM, for tests and experiments. Its members have new keys and equal stakes, and
 * keep everything in memory. It has {@linkplain StateRules state rules version 2} and the machine's
 * latest version. Thread-safe.
 *
 * @param <R> the type of the state machine's results
 */
public final class LocalCluster<R> implements AutoCloseable {
  private static final Duration VIEW_TIMEOUT = Duration.ofSeconds(1);

  /** The blocks since the last snapshot stay on the heap, so snapshots are frequent. */
  private static final long SNAPSHOT_BLOCKS = 250;

  private static final long RETAINED_BYTES = 16 << 20;

  private static final long DELIVERY_SECONDS = 30;

  private static final long POLLS_PER_SECOND = 10;

  private final Genesis genesis;
  private final LocalInbox inbox;
  private final List<ReplicatedState<R>> nodes;

  private LocalCluster(Genesis genesis, LocalInbox inbox, List<ReplicatedState<R>> nodes) {
    this.inbox = inbox;
    this.genesis = genesis;
    this.nodes = List.copyOf(nodes);
  }

  /**
   * Starts the members, which accept calls at once.
   *
   * @param size the number of members; four tolerate one fault
   * @param machine shared by all members, which call it concurrently
   */
  public static <R> LocalCluster<R> start(int size, StateMachine<R> machine) {
    if (size < 1 || size > Committee.MAX_MEMBERS) {
      throw new IllegalArgumentException(
          "a cluster must have 1 to " + Committee.MAX_MEMBERS + " members, not " + size);
    }
    List<KeyPair> keys = Stream.generate(Ed25519::generate).limit(size).toList();
    Genesis genesis =
        StateRules.second(
            Genesis.of(Committee.ofEqualStake(Ed25519.publicKeys(keys))), machine.machineVersion());
    LocalInbox inbox = new LocalInbox(genesis, keys.stream().map(Ed25519::signer).toList());
    MemoryNetwork network = MemoryNetwork.create();
    List<ReplicatedState<R>> nodes = new ArrayList<>();
    try {
      for (KeyPair key : keys) {
        nodes.add(
            ReplicatedState.builder(machine, Backend.memory())
                .genesis(genesis)
                .l1Source(inbox)
                .crypto(Ed25519.suite(key))
                .storage(MemoryStorage.create(RETAINED_BYTES))
                .transport(node -> network.endpoint(node.id()))
                // Safe, because a new key has never signed.
                .options(options -> options.withStartMode(StartMode.FOUNDING))
                .options(options -> options.withViewTimeout(VIEW_TIMEOUT))
                .options(
                    options -> options.withSnapshotEvery(SNAPSHOT_BLOCKS).withRetainedBlocks(0))
                .start());
      }
    } finally {
      if (nodes.size() < size) {
        nodes.forEach(ReplicatedState::close);
      }
    }
    return new LocalCluster<>(genesis, inbox, nodes);
  }

  /** Returns a member, counting from 0. Close it to see the others continue without it. */
  public ReplicatedState<R> node(int index) {
    return nodes.get(index);
  }

  /** Returns all members, in the order of the committee. */
  public List<ReplicatedState<R>> nodes() {
    return nodes;
  }

  /** Returns the genesis, which a client needs to sign its own requests. */
  public Genesis genesis() {
    return genesis;
  }

  /**
   * Delivers the next message to {@link StateMachine#onL1Message}, without any L1, and waits until
   * a member has applied its block.
   *
   * @param sender the 20 bytes of an address
   * @param data 1 to 4,096 bytes
   * @throws IllegalArgumentException if the sender or the data has another length
   * @throws HotShotException if the message has not arrived after 30 s, for example because the
   *     machine throws an {@link Error}. It stays in the queue
   */
  public MessageReceipt deliverL1Message(Bytes sender, long namespace, Bytes data) {
    return deliver(sender, namespace, 0, data);
  }

  /**
   * Like {@link #deliverL1Message}, for a deposit to a bridge, which has namespace 0. If the
   * machine throws, the receipt has the {@linkplain MessageReceipt#refund refund}.
   *
   * @throws IllegalArgumentException also if the amount is not positive
   */
  public MessageReceipt deposit(Bytes sender, long gwei, Bytes data) {
    if (gwei < 1) {
      throw new IllegalArgumentException("a deposit is at least 1 gwei, not " + gwei);
    }
    return deliver(sender, 0, gwei, data);
  }

  private MessageReceipt deliver(Bytes sender, long namespace, long gwei, Bytes data) {
    List<ReplicatedState<R>> running =
        nodes.stream().filter(it -> it.engine().status().state() == NodeState.RUNNING).toList();
    if (running.isEmpty()) {
      throw new HotShotException("No member of the cluster is running");
    }
    BlockHeight from = running.get(0).summary().height().next();
    long index = inbox.send(next -> new L1Message(next, sender, namespace, gwei, data)).index();
    CompletableFuture<MessageReceipt> arrived = new CompletableFuture<>();
    ReceiptHandler handler =
        block ->
            block.l1Messages().stream()
                .filter(each -> each.message().index() == index)
                .forEach(arrived::complete);
    Subscription subscription = running.get(0).subscribe(from, handler);
    try (subscription) {
      for (long left = DELIVERY_SECONDS * POLLS_PER_SECOND; left > 0; left--) {
        running.forEach(node -> node.engine().requestBlock());
        try {
          return arrived.get(1_000 / POLLS_PER_SECOND, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
          continue; // The block may have been built just before the message was sent.
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new HotShotException("Interrupted while waiting for L1 message " + index, e);
    }
    String cause =
        running.stream()
            .flatMap(node -> node.l1Status().problem().stream())
            .findFirst()
            .orElse("check that a quorum is running");
    throw new HotShotException(
        "L1 message %d has not arrived within %d s: %s".formatted(index, DELIVERY_SECONDS, cause));
  }

  /** Stops all members. Idempotent. */
  @Override
  public void close() {
    nodes.forEach(ReplicatedState::close);
  }
}
