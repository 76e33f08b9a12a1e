package io.hotshot4j.state;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.NodeState;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.runtime.NextStart;
import io.hotshot4j.state.internal.app.SimulatedL1Inbox;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.receipt.MessageReceipt;
import io.hotshot4j.state.receipt.ReceiptHandler;
import io.hotshot4j.state.receipt.Subscription;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A network in this JVM, for tests and experiments. Its members have new keys and equal stakes, and
 * keep everything in memory. It has the versions that {@link Genesis#of} and {@link
 * StateRules#newest} give every new network. Thread-safe.
 *
 * @param <R> the type of the state machine's results
 */
public final class LocalCluster<R> implements AutoCloseable {
  private static final Duration VIEW_TIMEOUT = Duration.ofSeconds(1);

  /**
   * The number of blocks between snapshots. It is small because the blocks since the last snapshot
   * stay on the heap.
   */
  private static final long SNAPSHOT_BLOCKS = 250;

  private static final long RETAINED_BYTES = 16 << 20;

  private static final long WAIT_SECONDS = 30;

  private static final Duration MAX_ADVANCE = Duration.ofDays(36_525);

  private static final long POLL_MILLIS = 20;

  /** The parts of a member that survive its restart. */
  private record Stored(KeyPair key, MemoryStorage storage, StateBackend backend) {}

  private final boolean hasMembers;
  private final Genesis genesis;
  private final SimulatedL1Inbox inbox;
  private final List<Stored> stored;
  private final MemoryNetwork network = MemoryNetwork.create();
  private final List<ReplicatedState<R>> nodes = new CopyOnWriteArrayList<>();
  private final MovableClock clock = new MovableClock();
  private final AtomicLong sequence = new AtomicLong();

  private LocalCluster(List<KeyPair> keys, StateMachine<R> machine, boolean hasMembers) {
    this.hasMembers = hasMembers;
    genesis =
        StateRules.newest(Genesis.of(Committee.ofEqualStake(Ed25519.publicKeys(keys))), machine);
    inbox = new SimulatedL1Inbox(genesis, keys.stream().map(Ed25519::signer).toList());
    stored =
        keys.stream()
            .map(key -> new Stored(key, MemoryStorage.create(RETAINED_BYTES), Backend.memory()))
            .toList();
  }

  /**
   * Starts the members, which accept calls at once.
   *
   * @param size the number of members; four tolerate one fault
   * @param machine shared by all members, which call it concurrently
   */
  public static <R> LocalCluster<R> start(int size, StateMachine<R> machine) {
    return launch(size, machine, false);
  }

  /**
   * Like {@link #start}, with the {@link Members} extension that every rollup has. The machine then
   * cannot change the members itself.
   */
  public static <R> LocalCluster<R> startWithMembers(int size, StateMachine<R> machine) {
    return launch(size, machine, true);
  }

  private static <R> LocalCluster<R> launch(int size, StateMachine<R> machine, boolean hasMembers) {
    if (size < 1 || size > Committee.MAX_MEMBERS) {
      throw new IllegalArgumentException(
          "a cluster must have 1 to " + Committee.MAX_MEMBERS + " members, not " + size);
    }
    List<KeyPair> keys = Stream.generate(Ed25519::generate).limit(size).toList();
    LocalCluster<R> cluster = new LocalCluster<>(keys, machine, hasMembers);
    try {
      for (Stored member : cluster.stored) {
        NextStart.of(member::storage).markNewKey(member.key().publicKey());
        cluster.nodes.add(cluster.open(member, machine));
      }
    } finally {
      if (cluster.nodes.size() < size) {
        cluster.close();
      }
    }
    return cluster;
  }

  private ReplicatedState<R> open(Stored member, StateMachine<R> machine) {
    StateBuilder<R> builder = ReplicatedState.builder(machine, member.backend());
    return (hasMembers ? builder.with(Members.create()) : builder)
        .with(clock)
        .genesis(genesis)
        .l1Source(inbox)
        .crypto(Ed25519.suite(member.key()))
        .storage(member.storage())
        .transport(node -> network.endpoint(node.id()))
        .options(options -> options.withViewTimeout(VIEW_TIMEOUT))
        .options(options -> options.withSnapshotEvery(SNAPSHOT_BLOCKS).withRetainedBlocks(0))
        .start();
  }

  /**
   * Restarts the running members with other code, one at a time, and waits until they have switched
   * and migrated to its version. If a member is closed, the others approve each switch. Get the
   * restarted members from {@link #node} afterwards.
   *
   * @throws IllegalArgumentException if the version is below the one in force
   * @throws HotShotException if a migration fails, or has not ended after 30 s. Call this again
   *     with corrected code
   */
  public void upgrade(StateMachine<R> machine) {
    int version = machine.machineVersion();
    List<ReplicatedState<R>> running = restart(machine);
    await(
        "The upgrade to version " + version + " has not ended",
        running,
        node -> {
          // Asks for the failure itself, because a node that has just started is unready too.
          Optional<String> failure = ((CurrentRunStateNodeProxy<R>) node).migrationFailure();
          if (failure.isPresent()) {
            throw new HotShotException(failure.get());
          }
          StateSummary now = node.summary();
          if (running.size() < nodes.size()
              && !now.isMigrating()
              && now.machineVersion() < version
              && isMember(node)) {
            node.approveUpgrade(now.machineVersion() + 1);
          }
          return now.machineVersion() == version && !now.isMigrating();
        });
  }

  private boolean isMember(ReplicatedState<R> node) {
    KeyPair key = stored.get(nodes.indexOf(node)).key();
    return node.engine()
        .epochStatus()
        .membership()
        .committee()
        .indexOf(key.publicKey())
        .isPresent();
  }

  private synchronized List<ReplicatedState<R>> restart(StateMachine<R> machine) {
    int current = nodes.stream().mapToInt(it -> it.summary().machineVersion()).max().orElseThrow();
    if (machine.machineVersion() < current) {
      throw new IllegalArgumentException(
          "the machine must have version %d or later, not %d"
              .formatted(current, machine.machineVersion()));
    }
    for (ReplicatedState<R> node : running()) {
      int index = nodes.indexOf(node);
      node.close();
      nodes.set(index, open(stored.get(index), machine));
    }
    return running();
  }

  /** Returns the members' time, which is the system's plus all calls of {@link #advanceTime}. */
  public Instant now() {
    return clock.instant();
  }

  /**
   * Moves the members' clocks forward, and waits until all running members have applied a block
   * with the new time, whose hooks have therefore run. Requests expire as if that time had passed.
   *
   * @throws IllegalArgumentException if the time is negative or above 100 years
   * @throws HotShotException if no such block is decided within 30 s
   */
  public void advanceTime(Duration time) {
    if (time.isNegative() || time.compareTo(MAX_ADVANCE) > 0) {
      throw new IllegalArgumentException("time can advance by 0 to 100 years, not by " + time);
    }
    List<ReplicatedState<R>> running = running();
    Instant target = clock.advance(time);
    await(
        "Block time has not reached " + target,
        running,
        node ->
            node.engine()
                .decided(node.summary().height())
                .filter(it -> it.block().header().timestampMillis() >= target.toEpochMilli())
                .isPresent());
  }

  /** Returns the key of a wallet, which depends only on its name. Anyone can compute it. */
  public static Signer wallet(String name) {
    return Ed25519.signer(
        Ed25519.insecureKeyPair(
            ByteBuffer.wrap(Sha256.hash(Bytes.ofUtf8(name)).toByteArray()).getInt()));
  }

  /** Returns a new request of the {@link #wallet} with this name, which is valid for 10 minutes. */
  public Request sign(String wallet, Transaction transaction) {
    Instant expiry = now().plus(Duration.ofMinutes(10));
    return Request.sign(genesis, wallet(wallet), sequence.incrementAndGet(), expiry, transaction);
  }

  /** Returns a member, counting from 0. Close it to see the others continue without it. */
  public ReplicatedState<R> node(int index) {
    return nodes.get(index);
  }

  /** Returns all members, in the order of the committee. */
  public List<ReplicatedState<R>> nodes() {
    return List.copyOf(nodes);
  }

  /** Returns the genesis, which a client needs to sign its own requests. */
  public Genesis genesis() {
    return genesis;
  }

  /**
   * Delivers the next message to {@link StateMachine#onL1Message}, without any L1, and waits until
   * all running members have applied its block.
   *
   * @param sender the 20 bytes of an address
   * @param data 1 to 4,096 bytes
   * @throws IllegalArgumentException if the sender or the data has another length
   * @throws HotShotException if the message has not arrived after 30 s, for example because the
   *     machine throws an {@link Error}. It stays in the queue, until the members {@linkplain
   *     ReplicatedState#failL1Message fail it}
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

  private List<ReplicatedState<R>> running() {
    List<ReplicatedState<R>> running = nodes.stream().filter(LocalCluster::isRunning).toList();
    if (running.isEmpty()) {
      throw new HotShotException("No member of the cluster is running");
    }
    return running;
  }

  private static boolean isRunning(ReplicatedState<?> node) {
    return node.engine().status().state() == NodeState.RUNNING;
  }

  private MessageReceipt deliver(Bytes sender, long namespace, long gwei, Bytes data) {
    List<ReplicatedState<R>> running = running();
    BlockHeight from = running.getFirst().summary().height().next();
    long index = inbox.send(next -> new L1Message(next, sender, namespace, gwei, data)).index();
    CompletableFuture<MessageReceipt> arrived = new CompletableFuture<>();
    ReceiptHandler handler =
        block ->
            block.l1Messages().stream()
                .filter(each -> each.message().index() == index)
                .forEach(arrived::complete);
    Subscription subscription = running.getFirst().subscribe(from, handler);
    try (subscription) {
      await(
          "L1 message " + index + " has not arrived",
          running,
          node ->
              arrived.isDone()
                  && (!isRunning(node)
                      || node.l1Status().position().filter(at -> at.next() > index).isPresent()));
      return arrived.join();
    }
  }

  /** Asks for blocks until a condition holds at all of these members. */
  private void await(
      String failure, List<ReplicatedState<R>> members, Predicate<ReplicatedState<R>> isDone) {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(WAIT_SECONDS);
    for (long pause = 1;
        members.stream().filter(isDone).count() < members.size();
        pause = Math.min(2 * pause, POLL_MILLIS)) {
      if (Thread.currentThread().isInterrupted()) {
        throw new HotShotException(failure + ", and the thread is interrupted");
      }
      if (System.nanoTime() - end > 0) {
        String cause =
            members.stream()
                .flatMap(node -> node.l1Status().problem().stream())
                .findFirst()
                .orElse("check that a quorum is running, and that any migration ends");
        throw new HotShotException("%s within %d s: %s".formatted(failure, WAIT_SECONDS, cause));
      }
      members.forEach(node -> node.engine().requestBlock());
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pause));
    }
  }

  /** Stops all members. Idempotent. */
  @Override
  public synchronized void close() {
    nodes.forEach(ReplicatedState::close);
  }
}
