package io.hotshot4j.adaptor.internal;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.file.PrivateFiles;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An append-only file of a rollup's pending transactions, so that they survive a process crash. A
 * record is its length and CRC-32C (4 bytes each), then a transaction or the hash of a dropped one.
 * A record is written immediately, and {@link #sync} forces all new records to the disk together,
 * so a power failure loses only those since the last sync. Any thread may call {@link #sync}; the
 * caller must serialize calls of the other methods.
 */
public final class OutboxLog<T> implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(OutboxLog.class);
  private static final long MIN_BYTES = 256 << 10;
  private static final int MAX_RECORD = 1 << 20;

  /** For how many calls {@link #needsRewrite} returns false after a rewrite has failed. */
  private static final int TICKS_AFTER_FAILURE = 40;

  /**
   * Converts transactions to and from the records of the log file. A record must be longer than a
   * hash, because one of that length marks a dropped transaction.
   */
  public interface Codec<T> {
    /** Encodes a transaction as a record of the log file. */
    Bytes encode(T transaction);

    /** Decodes a transaction from a record that {@link #encode} returned. */
    T decode(Bytes record) throws DecodeException;

    /** Returns the hash that identifies a transaction to {@link OutboxLog#drop}. */
    Hash hash(T transaction);
  }

  private final Codec<T> codec;
  private final Optional<Path> file;
  private volatile @Nullable FileOutputStream out;
  private final AtomicBoolean unsynced = new AtomicBoolean();
  private long length;

  /**
   * Whether a write to the file has failed. It may have left part of a record, which makes all
   * later records unreadable.
   */
  private volatile boolean damaged;

  private int ticksUntilRewrite;

  /** Creates a log in an existing directory. Without one, nothing is stored. */
  public OutboxLog(Optional<Path> directory, Codec<T> codec) {
    this.file = directory.map(path -> path.resolve("outbox.log"));
    this.codec = codec;
  }

  /**
   * Returns the stored transactions that have not been dropped, ignoring a truncated record and
   * anything after it. Call it before any other method.
   */
  public List<T> read() {
    if (file.isEmpty() || !Files.exists(file.get())) {
      return List.of();
    }
    Map<Hash, T> found = new LinkedHashMap<>();
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(file.get())))) {
      while (true) {
        int size = in.readInt();
        int crc = in.readInt();
        byte[] record = in.readNBytes(Math.clamp(size, 0, MAX_RECORD));
        if (size <= 0 || record.length != size || crc != crcOf(record)) {
          break;
        }
        if (size == Hash.LENGTH) {
          found.remove(Hash.of(record));
          continue;
        }
        T transaction = codec.decode(Bytes.wrap(record));
        // Move a repeated transaction to the end: of those with one nonce, the last counts.
        found.remove(codec.hash(transaction));
        found.put(codec.hash(transaction), transaction);
      }
    } catch (EOFException _) {
      // The end, perhaps of a record that was cut off.
    } catch (IOException | DecodeException e) {
      LOG.warn(
          "{} is corrupt; the remaining records are lost: {}. Senders must resubmit their"
              + " pending transactions",
          file.get(),
          e.getMessage());
    }
    List<T> stored = List.copyOf(found.values());
    damaged = true; // Until the rewrite removes a possibly truncated record.
    rewrite(stored);
    return stored;
  }

  /** Appends a transaction. */
  public void add(T transaction) {
    append(codec.encode(transaction));
  }

  /** Records that a transaction must not be submitted again. */
  public void drop(Hash hash) {
    append(Bytes.wrap(hash.toByteArray()));
  }

  private void append(Bytes record) {
    if (file.isEmpty() || damaged) {
      return;
    }
    try {
      FileOutputStream open = out;
      if (open == null) {
        open = new FileOutputStream(PrivateFiles.prepare(file.get()).toFile(), true);
        out = open;
        DurableFiles.syncDirectory(file.get().toAbsolutePath().resolveSibling(""));
      }
      byte[] framed = frame(record);
      open.write(framed);
      length += framed.length;
      unsynced.set(true);
    } catch (IOException e) {
      damaged = true;
      cannotWrite(e);
    }
  }

  private void cannotWrite(IOException cause) {
    LOG.warn(
        "cannot write {}; accepted transactions are in memory only: {}. A crash would lose"
            + " them; check the disk",
        file.get(),
        FailureText.describe(cause));
  }

  /** Forces the records that were written so far to the disk, and returns whether all are there. */
  public synchronized boolean sync() {
    FileOutputStream open = out;
    if (open != null && unsynced.getAndSet(false)) {
      try {
        open.getFD().sync();
      } catch (IOException e) {
        damaged = true;
        cannotWrite(e);
      }
    }
    return !damaged;
  }

  /**
   * Returns whether to {@link #rewrite} the file now, because a write has failed or most of it is
   * obsolete. {@code bytes} is the size of the transactions that are still pending.
   */
  public boolean needsRewrite(long bytes) {
    if (ticksUntilRewrite > 0) {
      ticksUntilRewrite--;
      return false;
    }
    return damaged || (length > MIN_BYTES && length > 2 * bytes);
  }

  /** Replaces the file with one that holds only these transactions. */
  public synchronized void rewrite(List<T> left) {
    sync(); // In case the rewrite fails.

    closeStream();
    Path path = file.orElseThrow();
    try {
      DurableFiles.rewrite(
          path,
          copy -> {
            for (T transaction : left) {
              copy.write(frame(codec.encode(transaction)));
            }
          });
      length = Files.size(path);
      damaged = false;
    } catch (IOException e) {
      ticksUntilRewrite = TICKS_AFTER_FAILURE;
      if (damaged) {
        cannotWrite(e);
      } else {
        LOG.warn(
            "cannot compact {}; it will keep growing: {}. Check the disk",
            path,
            FailureText.describe(e));
      }
    }
  }

  private static byte[] frame(Bytes record) {
    byte[] bytes = record.toByteArray();
    return ByteBuffer.allocate(2 * Integer.BYTES + bytes.length)
        .putInt(bytes.length)
        .putInt(crcOf(bytes))
        .put(bytes)
        .array();
  }

  private static int crcOf(byte[] bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes);
    return (int) crc.getValue();
  }

  @Override
  public synchronized void close() {
    sync();
    closeStream();
  }

  private void closeStream() {
    FileOutputStream open = out;
    out = null;
    try {
      if (open != null) {
        open.close();
      }
    } catch (IOException e) {
      LOG.debug("closing {} failed; all records were already written", file, e);
    }
  }
}
