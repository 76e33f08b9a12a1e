package io.hotshot4j.node.chain;

import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.storage.internal.shared.StorageView;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads and verifies the end of each past epoch (its last block and finality proof) from a node's
 * home directory.
 */
final class EpochEndReader {
  private static final String REMEDY =
      "; replace it with a copy of that file from another node of this network";

  private EpochEndReader() {}

  private static Epochs verify(
      Object file, Genesis genesis, ChainToolSettings settings, List<Bytes> ends) {
    Epochs epochs = settings.firstEpoch(genesis);
    for (Bytes end : ends) {
      Optional<String> objection = append(epochs, end);
      if (objection.isPresent() && isSecondEnd(epochs, end)) {
        throw new NodeException(
            file
                + " has two ends of the first epoch: this node was stopped on a second chain. Move"
                + " its data directory away, keep its key, and start it again");
      }
      if (objection.isPresent()) {
        throw new NodeException(file + ": " + objection.get() + REMEDY);
      }
    }
    return epochs;
  }

  private static boolean isSecondEnd(Epochs epochs, Bytes encoded) {
    try {
      EpochEnd end = EpochEnd.decode(encoded);
      return end.epoch().equals(Epoch.FIRST)
          && epochs.end(Epoch.FIRST).filter(own -> !own.block().equals(end.block())).isPresent();
    } catch (DecodeException _) {
      return false;
    }
  }

  /**
   * Verifies the encoded end (last block and finality proof) of the latest epoch and adds it to
   * {@code epochs}, or returns why it is invalid.
   */
  static Optional<String> append(Epochs epochs, Bytes encoded) {
    String invalid = "the end of epoch " + epochs.latest().epoch() + " is invalid: ";
    try {
      EpochEnd end = EpochEnd.decode(encoded);
      Optional<String> objection = epochs.objectionTo(end);
      if (objection.isEmpty()) {
        epochs.addVerified(end);
      }
      return objection.map(why -> invalid + why);
    } catch (DecodeException e) {
      return Optional.of(invalid + e.getMessage());
    }
  }

  /**
   * Returns the epochs that a node would start with. Like a node, this method recovers epoch ends
   * that are missing from the {@code ends} file from the decided blocks.
   *
   * @throws IOException if the file is damaged
   * @throws NodeException if an end is invalid or lost
   */
  static Epochs read(
      NodeHome home, Genesis genesis, ChainToolSettings settings, StorageView storage)
      throws IOException {
    var log = new Log(first(storage), last(storage), storage::decided);
    return read(home.consensus().resolve("ends"), genesis, settings, storage.ends(), log);
  }

  /** The decided blocks of a storage, from height {@code first} to {@code last}. */
  record Log(long first, long last, Function<BlockHeight, Optional<StoredBlock>> decided) {}

  /**
   * Like the other {@code read}, for any storage. Messages call the place of its ends {@code file}.
   */
  static Epochs read(
      Object file, Genesis genesis, ChainToolSettings settings, List<Bytes> ends, Log storage) {
    Epochs epochs = verify(file, genesis, settings, ends);
    Optional<ChainBlock> top = block(storage, storage.last());
    while (top.filter(block -> isPast(block, epochs.latest().epoch())).isPresent()) {
      Epoch epoch = epochs.latest().epoch();
      Optional<EpochEnd> end = search(storage, epoch);
      if (end.isEmpty() || epochs.add(end.get()).isPresent()) {
        throw new NodeException(file + " lacks the end of epoch " + epoch + REMEDY);
      }
    }
    return epochs;
  }

  private static Optional<EpochEnd> search(Log storage, Epoch epoch) {
    long low = storage.first();
    long high = storage.last();
    while (low < high) {
      long middle = (low + high) >>> 1;
      if (block(storage, middle).filter(block -> isPast(block, epoch)).isPresent()) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return block(storage, low)
        .flatMap(block -> EpochEnd.of(block.block(), block.proof()))
        .filter(end -> end.epoch().equals(epoch));
  }

  /** Returns whether the epoch ends at or below this block. */
  private static boolean isPast(ChainBlock stored, Epoch epoch) {
    int order = stored.block().leaf().epoch().compareTo(epoch);
    return order > 0 || order == 0 && stored.block().header().end().isPresent();
  }

  /**
   * Returns the decided block at a height, or empty if it is missing or damaged. Damage is reported
   * later, when the block itself is needed.
   */
  private static Optional<ChainBlock> block(Log storage, long height) {
    try {
      Optional<StoredBlock> stored = storage.decided().apply(new BlockHeight(height));
      return stored.isEmpty() ? Optional.empty() : Optional.of(ChainBlock.of(stored.get()));
    } catch (DecodeException | UncheckedIOException _) {
      return Optional.empty();
    }
  }

  static long first(StorageView storage) {
    return storage.lowestDecided().map(BlockHeight::value).orElse(1L);
  }

  static long last(StorageView storage) {
    return storage.state().lastDecided().map(BlockHeight::value).orElse(0L);
  }
}
