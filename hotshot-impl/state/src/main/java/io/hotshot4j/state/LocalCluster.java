package io.hotshot4j.state;

import io.hotshot4j.api.StartMode;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A network in this JVM, for tests and experiments. Its members have new keys and equal stakes, and
 * keep everything in memory. It has the {@linkplain StateRules second rules} and the machine's
 * latest version. Thread-safe.
 *
 * @param <R> the type of the state machine's results
 */
public final class LocalCluster<R> implements AutoCloseable {
  private static final Duration VIEW_TIMEOUT = Duration.ofSeconds(1);

  /** The blocks since the last snapshot stay on the heap, so snapshots are frequent. */
  private static final long SNAPSHOT_BLOCKS = 250;

  private static final long RETAINED_BYTES = 16 << 20;

  private final Genesis genesis;
  private final List<ReplicatedState<R>> nodes;

  private LocalCluster(Genesis genesis, List<ReplicatedState<R>> nodes) {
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
    MemoryNetwork network = MemoryNetwork.create();
    List<ReplicatedState<R>> nodes = new ArrayList<>();
    try {
      for (KeyPair key : keys) {
        nodes.add(
            ReplicatedState.builder(machine, Backend.memory())
                .genesis(genesis)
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
    return new LocalCluster<>(genesis, nodes);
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

  /** Stops all members. Idempotent. */
  @Override
  public void close() {
    nodes.forEach(ReplicatedState::close);
  }
}
