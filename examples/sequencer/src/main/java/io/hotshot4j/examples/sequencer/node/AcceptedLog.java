package io.hotshot4j.examples.sequencer.node;

import com.google.common.util.concurrent.MoreExecutors;
import io.hotshot4j.api.PoolLimits;
import io.hotshot4j.api.SubmitResult;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.query.QueryException;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores accepted transactions until they are decided, so that a killed node can resubmit them at
 * its next start. Writes are not synced, so a power failure may lose the latest ones.
 *
 * <p>Each record is a 4-byte length, a 4-byte CRC-32C and the transaction. The file is compacted at
 * each start and whenever its size has doubled. Thread-safe.
 */
public final class AcceptedLog implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AcceptedLog.class);

  /** A file is rewritten when it is longer than this and than twice what it held last. */
  static final long LEAST_BYTES = 4 << 20;

  /** In front of each transaction. */
  private static final long HEAD_BYTES = 8;

  private final Path file;
  private final PoolLimits limits;
  private final Predicate<Hash> isDecided;
  private final PreStartPool unfinished;

  /** What the file had no room for. */
  private final PreStartPool unwritten;

  private volatile boolean resumed;

  /** What was decided up to this height has left the file. */
  private volatile long cleanTo;

  private final ExecutorService writer =
      Executors.newSingleThreadExecutor(task -> new Thread(task, "accepted-log"));

  // Used by the writer only.
  private @Nullable FileChannel out;

  /** Of the whole records in the file. */
  private long length;

  private long longest;
  private boolean failing;

  private AcceptedLog(Path file, PoolLimits limits, Predicate<Hash> isDecided) throws IOException {
    this.file = file;
    this.limits = limits;
    this.isDecided = isDecided;
    this.unfinished = new PreStartPool(limits);
    this.unwritten = new PreStartPool(limits);
    try {
      rewrite(isDecided, unfinished::add);
    } catch (QueryException e) {
      // The decided ones are removed before any is resubmitted.
      rewrite(hash -> false, unfinished::add);
    }
  }

  /**
   * Opens the file, made if missing; a record at its end that was cut off is left out.
   *
   * @param limits of the pool whose transactions these are
   * @param isDecided tells which ones need not be kept any more; throws a {@link QueryException} if
   *     it cannot tell now
   * @throws SequencerException if it cannot be used
   */
  static AcceptedLog open(Path file, PoolLimits limits, Predicate<Hash> isDecided) {
    try {
      return new AcceptedLog(file, limits, isDecided);
    } catch (IOException e) {
      throw new SequencerException("cannot use " + file + ": " + e, e);
    }
  }

  /** Keeps a transaction; completes when a killed process would not forget it. */
  CompletionStage<Void> add(Transaction transaction) {
    return CompletableFuture.runAsync(() -> write(transaction), writer);
  }

  /** Takes what an earlier log of this process could not write, to be submitted again. */
  void takeOver(AcceptedLog earlier) {
    earlier.unwritten.offer(
        transaction -> {
          unfinished.add(transaction);
          return add(transaction).thenApply(kept -> SubmitResult.ACCEPTED);
        });
  }

  /** How many were accepted before this start and not submitted again yet. */
  int unfinished() {
    return unfinished.size();
  }

  /** Whether a transaction was accepted before this start and not submitted again yet. */
  boolean isUnfinished(Hash transaction) {
    return unfinished.contains(transaction);
  }

  /**
   * Submits again what was accepted before this start. To be called when the node knows what has
   * been decided meanwhile, and again while there is something left.
   */
  void resume(Function<Transaction, CompletionStage<SubmitResult>> engine) {
    if (unfinished.size() > 0) {
      try {
        unfinished.forget(isDecided);
      } catch (QueryException e) {
        LOG.debug("resubmission is postponed: {}", e.getMessage());
        return;
      }
      if (!resumed && unfinished.size() > 0) {
        LOG.info(
            "resubmitting {} transactions accepted before the last shutdown", unfinished.size());
      }
      resumed = true;
      unfinished.offer(engine);
    }
  }

  /**
   * Has what is decided leave the file before the blocks it is in are forgotten: nobody could tell
   * later, and the next start would submit it again.
   *
   * @param until blocks below this height are to be forgotten
   * @param latest the highest block there is
   * @return whether that is done
   */
  boolean letGo(long until, long latest) {
    if (until <= cleanTo + 1) {
      return true;
    }
    try {
      return CompletableFuture.supplyAsync(() -> clean(latest), writer)
          .orTimeout(10, TimeUnit.SECONDS)
          .join();
    } catch (RejectedExecutionException | CompletionException e) {
      LOG.debug("pruning is postponed: {}", e + "");
      return false; // Closed, perhaps just now, or the query database has failed for a moment.
    }
  }

  private boolean clean(long latest) {
    unfinished.forget(isDecided);
    unwritten.forget(isDecided);
    if (!shorten()) {
      return false;
    }
    cleanTo = latest;
    return true;
  }

  private void write(Transaction transaction) {
    try {
      FileChannel open = out == null ? opened() : out;
      out = open;
      put(open, transaction);
      length += lengthOf(transaction);
      failing = false;
    } catch (IOException e) {
      // So the client's answer stays true while this process runs.
      unwritten.add(transaction);
      if (!failing) {
        LOG.warn("accepted transactions are in memory only; cannot write {}: {}", file, e + "");
      }
      failing = true;
      closeFile();
    }
    if (length > Math.max(LEAST_BYTES, longest)) {
      shorten();
    }
  }

  /** What is left of a write that failed is cut off: it would hide all that comes behind it. */
  private FileChannel opened() throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.truncate(length);
    }
    return FileChannel.open(file, StandardOpenOption.APPEND);
  }

  private boolean shorten() {
    try {
      closeFile(); // Windows replaces no file that is open.
      rewrite(isDecided, kept -> {});
      return true;
    } catch (IOException | RuntimeException e) {
      LOG.warn("cannot compact {}; it will keep growing: {}", file, e + "");
      longest = 2 * length;
      return false;
    }
  }

  /** Writes the file again, without what is decided; tells what is left. */
  private void rewrite(Predicate<Hash> leftOut, Consumer<Transaction> each) throws IOException {
    ArrayDeque<Transaction> left = new ArrayDeque<>();
    long bytes = Files.exists(file) ? read(leftOut, left) : 0;
    Path next = file.resolveSibling(file.getFileName() + ".new");
    try (FileChannel copy =
        FileChannel.open(
            next,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE)) {
      for (Transaction transaction : left) {
        put(copy, transaction);
        each.accept(transaction);
      }
    }
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    length = bytes;
    longest = 2 * length;
  }

  /**
   * Reads all that is not decided, and says how long it is in the file; the oldest are left out
   * beyond what a pool holds.
   */
  private long read(Predicate<Hash> leftOut, ArrayDeque<Transaction> left) throws IOException {
    long[] bytes = new long[1];
    read(
        file,
        limits,
        transaction -> {
          if (!leftOut.test(transaction.hash())) {
            left.add(transaction);
            bytes[0] += lengthOf(transaction);
          }
          while (left.size() > limits.transactions()
              || bytes[0] - HEAD_BYTES * left.size() > limits.bytes()) {
            bytes[0] -= lengthOf(left.remove());
          }
        });
    return bytes[0];
  }

  /** Reads all records, including decided transactions, up to the first truncated one. */
  public static void read(Path file, PoolLimits limits, Consumer<Transaction> each)
      throws IOException {
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(file), 1 << 16))) {
      while (true) {
        int size = in.readInt();
        int crc = in.readInt();
        byte[] record = in.readNBytes(Math.min(Math.max(size, 0), limits.transactionBytes()));
        if (record.length != size || crc != crcOf(Bytes.wrap(record))) {
          return;
        }
        each.accept(Transaction.of(Bytes.wrap(record)));
      }
    } catch (EOFException e) {
      return; // The end, perhaps of a record that was cut off.
    }
  }

  private static void put(FileChannel out, Transaction transaction) throws IOException {
    Bytes bytes = transaction.bytes();
    ByteBuffer head =
        ByteBuffer.allocate((int) HEAD_BYTES).putInt(bytes.length()).putInt(crcOf(bytes));
    ByteBuffer[] record = {head.flip(), bytes.asReadOnlyBuffer()};
    for (long left = lengthOf(transaction); left > 0; ) {
      left -= out.write(record);
    }
  }

  private static long lengthOf(Transaction transaction) {
    return HEAD_BYTES + transaction.bytes().length();
  }

  private static int crcOf(Bytes bytes) {
    CRC32C crc = new CRC32C();
    bytes.updateChecksum(crc);
    return (int) crc.getValue();
  }

  @Override
  public void close() {
    MoreExecutors.shutdownAndAwaitTermination(writer, Duration.ofSeconds(10));
    closeFile();
  }

  /** The next write opens it again. */
  private void closeFile() {
    FileChannel open = out;
    out = null;
    try {
      if (open != null) {
        open.close();
      }
    } catch (IOException e) {
      LOG.debug("cannot close {}; all records were already written", file, e);
    }
  }
}
