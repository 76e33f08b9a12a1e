package io.hotshot4j.node.chain;

import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.RecoveredState;
import io.hotshot4j.api.storage.SnapshotStore;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.chain.StoredChainView.WithSnapshot;
import io.hotshot4j.support.internal.lifecycle.CloseableStack;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Reads the chain in a storage of any kind, which it recovers at the first use. */
final class StorageReplaySource implements ReplaySource.Opener {
  private final Genesis genesis;
  private final ConsensusStorage storage;
  private @Nullable RecoveredState recovered;

  StorageReplaySource(Genesis genesis, ConsensusStorage storage) {
    this.genesis = Objects.requireNonNull(genesis, "genesis");
    this.storage = Objects.requireNonNull(storage, "storage");
  }

  @Override
  public ReplaySource open(ChainToolSettings settings, WithSnapshot wanted, CloseableStack files)
      throws IOException {
    if (recovered == null) {
      recovered = storage.recover();
    }
    long last = recovered.lastDecided().map(BlockHeight::value).orElse(0L);
    long first = first(last);
    Optional<StoredSnapshot> snapshot =
        (first > 1 || wanted == WithSnapshot.ALWAYS ? storage.snapshot() : Optional.<Bytes>empty())
            .filter(it -> !it.isEmpty())
            .map(StoredSnapshot::of)
            .filter(
                it -> first <= it.block().height().value() && it.block().height().value() <= last);
    var log = new EpochEndReader.Log(first, last, storage::decided);
    Epochs epochs =
        EpochEndReader.read("the storage's list of ends", genesis, settings, storage.ends(), log);
    return new ReplaySource(
        genesis,
        epochs,
        first,
        last,
        snapshot,
        this::block,
        () -> chunks(snapshot.flatMap(StoredSnapshot::file).orElseThrow().name()));
  }

  /** Finds the lowest stored height by bisection, since the stored heights have no gaps. */
  private long first(long last) {
    long low = 1;
    for (long high = last; low < high; ) {
      long middle = (low + high) >>> 1;
      if (isStored(middle)) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  private boolean isStored(long height) {
    try {
      return storage.decided(new BlockHeight(height)).isPresent();
    } catch (UncheckedIOException _) {
      return true; // The damage is reported if the replay needs this block.
    }
  }

  private ChainBlock block(long height) {
    try {
      return ChainBlock.of(
          storage
              .decided(new BlockHeight(height))
              .orElseThrow(() -> new DecodeException("it is missing")));
    } catch (UncheckedIOException | DecodeException e) {
      throw new NodeException("block " + height + " in the storage: " + FailureText.describe(e), e);
    }
  }

  private StoredSnapshot.Source chunks(String file) throws IOException {
    SnapshotStore store =
        storage
            .snapshotStore()
            .orElseThrow(() -> new IOException("it has no store for the snapshot's file"));
    AtomicLong position = new AtomicLong();
    return () -> {
      Bytes prefix = store.read(file, position.getAndAdd(Integer.BYTES), Integer.BYTES);
      int length = StoredSnapshot.requireChunkLength(new CanonicalReader(prefix).i32());
      return store.read(file, position.getAndAdd(length), length);
    };
  }
}
