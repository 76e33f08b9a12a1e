package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.storage.SnapshotStore;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.runtime.internal.payload.PayloadAssignment;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.record.SnapshotFileName;
import io.hotshot4j.runtime.internal.snapshot.SnapshotDownloads;
import io.hotshot4j.runtime.internal.snapshot.StreamedSnapshotManager;
import io.hotshot4j.runtime.internal.verify.PayloadCommitmentCheck;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import io.hotshot4j.storage.MemoryStorage;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Assertions;

/** The snapshot parts of one node with a {@link StreamedTally}, in virtual time. */
final class StreamingNode {
  static final long SECOND = 1_000_000_000L;
  static final int LENGTH = 8;
  private static final TestNetwork NETWORK = TestNetwork.of(4);
  static final WireCodec CODEC =
      new WireCodec(WireLimits.of(NETWORK.genesis, Ed25519.quorumScheme()));
  static final int PIECE = 64 << 10;
  static final History HISTORY = history();

  final MemoryStorage storage;
  final StreamedTally tally;
  final StreamedSnapshotManager snapshots;
  final List<String> log = new ArrayList<>();
  private final VirtualScheduling time;

  /** The lowest height whose state must be retained. */
  long oldestRetainedState = View.MAX_VALUE;

  /** The size of the disk that holds the files of chunks. */
  long diskBytes = Long.MAX_VALUE;

  /** The methods of the store of files that fail for now. */
  List<String> failing = List.of();

  /** The least free space that a write has left. */
  long minFree = Long.MAX_VALUE;

  private static History history() {
    AtomicReference<Tally.State> state = new AtomicReference<>(Tally.State.EMPTY);
    return new History(
        NETWORK.genesis,
        NETWORK.keys,
        3,
        LENGTH,
        "x".repeat(PIECE),
        payload -> state.updateAndGet(before -> before.after(payload)).commitment());
  }

  /** Starts on a storage that has the chain. */
  StreamingNode(VirtualScheduling time, StreamedTally tally) throws IOException {
    this(time, tally, filled());
  }

  StreamingNode(VirtualScheduling time, StreamedTally tally, MemoryStorage storage) {
    this(time, tally, storage, 1);
  }

  StreamingNode(VirtualScheduling time, StreamedTally tally, MemoryStorage storage, long every) {
    this.time = time;
    this.tally = tally;
    this.storage = storage;
    NodeOptions options = NodeOptions.defaults().withSnapshotEvery(every).withMaxSnapshotBytes(1);
    snapshots =
        new StreamedSnapshotManager(
            storage,
            limitedStore(),
            tally,
            options,
            PIECE,
            time,
            log::add,
            log::add,
            Assertions::fail);
    snapshots.retainStatesFrom(() -> new BlockHeight(oldestRetainedState));
    snapshots.load();
    snapshots.start(new BlockHeight(tally.height));
  }

  private static MemoryStorage filled() throws IOException {
    MemoryStorage storage = MemoryStorage.create(0);
    HISTORY.writeTo(storage, 0, LENGTH);
    storage.recover();
    return storage;
  }

  SnapshotStore store() {
    return storage.snapshotStore().orElseThrow();
  }

  private SnapshotStore limitedStore() {
    InvocationHandler limited =
        (_, method, arguments) -> {
          if (method.getName().equals("freeBytes")) {
            return freeBytes();
          }
          if (failing.contains(method.getName())) {
            throw new IOException("Too many open files");
          }
          try {
            return method.invoke(store(), arguments);
          } catch (InvocationTargetException e) {
            throw e.getCause();
          } finally {
            minFree = Math.min(minFree, freeBytes());
          }
        };
    Class<?>[] types = {SnapshotStore.class};
    return (SnapshotStore) Proxy.newProxyInstance(getClass().getClassLoader(), types, limited);
  }

  private long freeBytes() throws IOException {
    long free = diskBytes;
    for (String name : store().names()) {
      free -= store().length(name);
    }
    return free;
  }

  /** The heights of the stored files. */
  List<Long> files() throws IOException {
    return SnapshotFileName.list(store()).stream().map(SnapshotFileName::height).toList();
  }

  /** Applies the next block. Its snapshot is written once time advances. */
  void apply() {
    int height = (int) tally.height + 1;
    var block =
        new DecidedBlock(
            HISTORY.block(height), Payload.parse(HISTORY.payload(height)), HISTORY.proof(height));
    tally.onDecide(block);
    assertTrue(snapshots.onApplied(block, block.height()).toCompletableFuture().isDone());
  }

  StreamingNode snapshotUpTo(int height) {
    while (tally.height < height) {
      apply();
      time.advance(0);
    }
    return this;
  }

  BlockLogReader blocks() {
    return new BlockLogReader(storage, HISTORY.block(LENGTH));
  }

  SnapshotResponse answer(SnapshotRequest request) {
    return snapshots.answer(request, blocks());
  }

  SnapshotResponse.Offer offer() {
    return answer(SnapshotRequest.OFFER).offer().orElseThrow();
  }

  SnapshotDownloads downloads() {
    PayloadAssignment assignment =
        PayloadAssignment.of(NETWORK.genesis, NETWORK.keys.getFirst().publicKey());
    return snapshots.downloads(
        BlockHeight.GENESIS, PayloadCommitmentCheck.of(tally, assignment), 0);
  }
}
