package io.hotshot4j.runtime.internal.record;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Reads blocks back from the storage. Any thread. */
public final class BlockLogReader {
  private final ConsensusStorage storage;
  private final @Nullable Decided substitute;
  private volatile Block last;
  private volatile BiConsumer<BlockHeight, UncheckedIOException> onUnreadable = (_, _) -> {};

  /** A stored decided block with its commit proof. */
  public record Decided(BlockRecord record, CommitProof proof) {
    /** Returns the write batch that starts a stored chain at this block. */
    public WriteBatch beginning() {
      Block block = record.block();
      Hash leaf = block.commitment();
      return new WriteBatch(
          Optional.empty(),
          List.of(new WriteBatch.BlockRecord(leaf, block.view(), record.parts())),
          List.of(new WriteBatch.DecidedRecord(block.height(), leaf, ProofRecord.encode(proof))));
    }
  }

  /** Reads a recovered storage, given its last decided block or the genesis block. */
  public BlockLogReader(ConsensusStorage storage, Block last) {
    this.storage = storage;
    this.substitute = null;
    this.last = last;
  }

  /** Reads a recovered storage whose last decided block is unreadable, given a copy of it. */
  public BlockLogReader(ConsensusStorage storage, Decided last) {
    this.storage = storage;
    this.substitute = last;
    this.last = last.record().block();
  }

  /** The highest height that is decided and durable. */
  public BlockHeight lastDecided() {
    return last.height();
  }

  /** The highest block that is decided and durable. */
  public Block last() {
    return last;
  }

  /** Records that this block and all below it are now durable. */
  public void onDurable(Block decided) {
    last = decided;
  }

  /**
   * The decided block at a height, if it is kept.
   *
   * @throws UncheckedIOException if it cannot be read
   */
  public Optional<Decided> decided(BlockHeight height) {
    try {
      return stored(height);
    } catch (UncheckedIOException e) {
      if (substitute != null && substitute.record().block().height().equals(height)) {
        return Optional.of(substitute);
      }
      onUnreadable.accept(height, e);
      throw e;
    }
  }

  /** Sets the listener for failed reads of decided blocks. It must not block. */
  public void onUnreadable(BiConsumer<BlockHeight, UncheckedIOException> listener) {
    onUnreadable = listener;
  }

  /** Whether the decided block at a height is kept, but it or its proof cannot be read. */
  public boolean isDamaged(BlockHeight height) {
    try {
      stored(height);
      return false;
    } catch (UncheckedIOException _) {
      return true;
    }
  }

  /** The decided block at a height, if it is kept and can be read. */
  public Optional<Decided> readable(BlockHeight height) {
    try {
      return decided(height);
    } catch (UncheckedIOException _) {
      return Optional.empty();
    }
  }

  /** Whether the storage has a decided block at a height, even if it cannot be read. */
  public boolean keeps(BlockHeight height) {
    try {
      return storage.decided(height).isPresent();
    } catch (UncheckedIOException _) {
      return true;
    }
  }

  /**
   * Returns the lowest stored height between {@code from} and {@code last}, or {@code last + 1} if
   * there is none. Uses binary search, because the log has no gaps.
   */
  public long firstKept(long from, long last) {
    if (from > last || keeps(new BlockHeight(from))) {
      return from;
    }
    long low = from + 1;
    for (long high = last + 1; low < high; ) {
      long middle = (low + high) >>> 1;
      if (keeps(new BlockHeight(middle))) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }

  private Optional<Decided> stored(BlockHeight height) {
    Optional<StoredBlock> stored = storage.decided(height);
    if (stored.isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new Decided(
              BlockRecord.decode(stored.get().block()), ProofRecord.decode(stored.get().proof())));
    } catch (DecodeException e) {
      throw unreadable("decided block " + height, e);
    }
  }

  /** The decided block at a height with its transactions, if those are kept. */
  public Optional<DecidedBlock> decidedBlock(BlockHeight height) {
    return decided(height)
        .filter(stored -> stored.record().hasPayload())
        .map(stored ->
            new DecidedBlock(stored.record().block(), payload(stored.record()), stored.proof()));
  }

  /**
   * The block of a leaf, decided or not, if it is kept.
   *
   * @throws UncheckedIOException if it cannot be read
   */
  public Optional<BlockRecord> block(Hash leaf) {
    Optional<Bytes> stored = storage.block(leaf);
    if (stored.isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(BlockRecord.decode(stored.get()));
    } catch (DecodeException e) {
      throw unreadable("block " + leaf.abbreviated(), e);
    }
  }

  /**
   * The payload of a block, decided or not, if it is kept.
   *
   * @throws UncheckedIOException if it cannot be read
   */
  public Optional<Payload> payload(Block block) {
    return block(block.commitment()).filter(BlockRecord::hasPayload).map(BlockLogReader::payload);
  }

  /** Whether a block is kept with its payload, and both can be read. */
  public boolean hasPayload(Block block) {
    try {
      return payload(block).isPresent();
    } catch (UncheckedIOException _) {
      return false;
    }
  }

  /** The transactions of a stored block. */
  public static Payload payload(BlockRecord record) {
    try {
      // Limits the transaction count by the payload's length, not by the header, which may lie:
      // blocks are stored before they are validated.
      return Payload.decode(record.payload(), record.payload().length() / 4);
    } catch (DecodeException e) {
      throw unreadable("payload of " + record.block(), e);
    }
  }

  /** Returns the error for stored data that cannot be decoded. */
  public static UncheckedIOException unreadable(String what, DecodeException cause) {
    return new UncheckedIOException(
        new IOException("The stored " + what + " is damaged: " + cause.getMessage()));
  }
}
