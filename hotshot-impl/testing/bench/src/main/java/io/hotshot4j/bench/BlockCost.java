package io.hotshot4j.bench;

import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.LongStream;

/** A network of one node with a number of keys, whose blocks overwrite random ones. */
final class BlockCost implements AutoCloseable {
  private static final int KEYS_PER_FILL = 10_000;
  private static final long FILL = -1;

  private final List<Double> millis = new ArrayList<>();
  private final int keys;
  private final int writes;
  private final Counting backend;
  private final ReplicatedState<Long> node;
  private long nextSeed;
  private long blocks;

  BlockCost(int keys, int writes, StateBackend stored) throws IOException {
    this.keys = keys;
    this.writes = writes;
    this.backend = new Counting(stored, new LongAdder(), new LongAdder(), new LongAdder());
    node =
        ReplicatedState.builder(this::execute, backend)
            .genesis(Connection.genesis(1, Availability.ALL))
            .crypto(Ed25519.suite(Ed25519.insecureKeyPair(0)))
            .storage(ReplicaUnderTest.storage(Optional.empty()))
            .transport(local -> MemoryNetwork.create().endpoint(local.id()))
            .options(defaults -> ReplicaUnderTest.OPTIONS)
            .start();
  }

  /** A transaction adds the next keys, or is the seed of random writes. */
  private Outcome<Long> execute(Store state, Transaction transaction, BlockInfo block) {
    long seed = transaction.bytes().toLong();
    if (seed == FILL) {
      long end = state.add("filled", KEYS_PER_FILL);
      LongStream.range(end - KEYS_PER_FILL, Math.min(end, keys)).forEach(i -> put(state, i, 0));
    } else {
      new SplittableRandom(seed).longs(writes, 0, keys).forEach(i -> put(state, i, seed));
    }
    return Outcome.done(seed);
  }

  /** Keys are spread like hashes but ascend with their index, which makes filling fast. */
  private void put(Store state, long index, long value) {
    long gap = Long.MAX_VALUE / keys;
    long key = 2 * (index * gap + new SplittableRandom(index).nextLong(gap));
    state.put(Bytes.ofLong(key), Bytes.wrap(ByteBuffer.allocate(32).putLong(value).array()));
  }

  private void run(long seed) {
    node.execute(Transaction.of(Bytes.ofLong(seed))).join();
  }

  /** Adds the keys and warms up. */
  void prepare(int warmupBlocks) {
    for (int filled = 0; filled < keys; filled += KEYS_PER_FILL) {
      run(FILL);
    }
    measure(warmupBlocks);
    millis.clear();
    blocks = 0;
    List.of(backend.loaded(), backend.stored(), backend.bytes()).forEach(LongAdder::reset);
  }

  /** Runs blocks one after another. */
  void measure(int count) {
    long start = System.nanoTime();
    for (int i = 0; i < count; i++) {
      run(++nextSeed);
    }
    millis.add((System.nanoTime() - start) / 1e6 / count);
    blocks += count;
  }

  void addRow(MarkdownTable table) {
    table
        .row()
        .cell("Keys", MarkdownTable.number(keys))
        .cell("ms per block", MarkdownTable.spread(millis))
        .cell("Records read", MarkdownTable.number(backend.loaded().doubleValue() / blocks))
        .cell("Records written", MarkdownTable.number(backend.stored().doubleValue() / blocks))
        .cell("KiB written", MarkdownTable.number(backend.bytes().doubleValue() / 1024 / blocks));
  }

  @Override
  public void close() {
    node.close();
  }

  private record Counting(StateBackend backend, LongAdder loaded, LongAdder stored, LongAdder bytes)
      implements StateBackend {
    @Override
    public Optional<Bytes> head() throws IOException {
      return backend.head();
    }

    @Override
    public Map<Long, Bytes> read(List<Long> ids) throws IOException {
      loaded.add(ids.size());
      return backend.read(ids);
    }

    @Override
    public void write(Update update) throws IOException {
      stored.add(update.added().size());
      bytes.add(update.added().values().stream().mapToLong(Bytes::length).sum());
      backend.write(update);
    }

    @Override
    public void close() {
      backend.close();
    }
  }
}
