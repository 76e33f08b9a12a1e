package io.hotshot4j.query.internal.index;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.query.TransactionPlace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A log-structured index that maps each transaction hash to the lowest position (height and index)
 * at which it was added. Recent entries are in memory, and older ones in sorted files called
 * {@linkplain Run runs}. Any thread may call {@link #find}, and one thread calls the other methods.
 *
 * <p>A hash that was added at several heights has a second entry, for its highest position, which
 * is returned once the lowest one is pruned. That entry's key is the hash's {@link Fingerprint}
 * with the lower half inverted.
 *
 * <p>The index has no log of its own. Its owner stores the {@link Manifest} and a journal of recent
 * entries in the same database transactions as the blocks. A run is synced before a manifest names
 * it, and deleted after a synced manifest has dropped it. So whichever commit a crash goes back to,
 * the index matches the blocks.
 */
public final class HashIndex implements AutoCloseable {
  /** The callbacks through which {@link #maintain} stores its results and reports failures. */
  public interface Owner {
    /**
     * Atomically stores a manifest and deletes the journal's records up to number {@code
     * journalEnd}, or throws.
     *
     * @param isSynced whether this must survive power loss on return
     */
    void save(Manifest manifest, long journalEnd, boolean isSynced);

    /**
     * Reports that an index file could not be written. The index keeps working, and tries again
     * later.
     */
    void postponed(IOException cause);
  }

  /**
   * A callback that commits the database transaction in which the changes of a {@link Batch} are
   * stored.
   */
  public interface Commit<E extends Exception> {
    /** Commits the database transaction, or throws. */
    void run() throws E;
  }

  private final RunFiles files;
  private final Bytes key;
  private final int tableEntries;

  /**
   * Guards the in-memory tables, the list of index files, the pruning height and the closed flag.
   * The writing thread takes it only to change them, not to read them.
   */
  private final ReadWriteLock lock = new ReentrantReadWriteLock();

  private MemTable active = new MemTable();
  private MemTable frozen = new MemTable();
  private List<Run> runs;
  private long floor;
  private boolean isClosed;

  // Used by the writing thread only.
  private final List<Run> obsolete = new ArrayList<>();
  private long serial;
  private long journalEnd;
  private long frozenEnd;
  private RunFiles.@Nullable Job flush;
  private RunFiles.@Nullable Job merge;

  /**
   * Whether writing an index file has failed. No file is then written until new entries have filled
   * the active in-memory table.
   */
  private boolean isPostponed;

  /** Whether entries were added since the last {@link #maintain}. */
  private boolean hasGrown = true;

  /**
   * Opens the index that a manifest describes. The caller must then {@linkplain #replay replay} its
   * stored journal of recent entries.
   *
   * @param name the prefix of its files in the directory
   * @param tableEntries the number of entries in memory at which they are written to a file
   * @param background must be able to run three tasks at once
   */
  public HashIndex(
      Path directory, String name, Manifest manifest, int tableEntries, Executor background)
      throws IOException {
    this.files = new RunFiles(directory, name, manifest.key(), background);
    this.key = manifest.key();
    this.serial = manifest.serial();
    this.floor = manifest.floor();
    this.tableEntries = tableEntries;
    this.runs = files.open(manifest);
  }

  /**
   * Loads one record of the stored journal of recent entries into memory. Call it for each record
   * in ascending order, before any other method.
   */
  public void replay(long number, byte[] record) throws DamagedIndexException {
    int length = record.length - Integer.BYTES;
    if (length < 0 || ByteBuffer.wrap(record).getInt(length) != checksum(record, length)) {
      throw new DamagedIndexException("record " + number + " of the index journal");
    }
    active.putAll(ByteBuffer.wrap(record));
    journalEnd = number;
  }

  private static int checksum(byte[] record, int length) {
    CRC32C crc = new CRC32C();
    crc.update(record, 0, length);
    return (int) crc.getValue();
  }

  /**
   * Returns a position of the transaction with this hash, or empty if the hash is unknown or all
   * its positions are pruned.
   */
  public Optional<TransactionPlace> find(Hash hash) throws IOException {
    Fingerprint print = new Fingerprint(key).set(hash);
    lock.readLock().lock();
    try {
      if (isClosed) {
        throw new IOException("the index is closed");
      }
      long place = newest(print.high, print.low);
      long repeat = floor > 0 ? newest(print.high, ~print.low) : PackedPosition.NONE;
      if (PackedPosition.height(repeat) >= floor
          && (PackedPosition.height(place) < floor || repeat < place)) {
        place = repeat;
      }
      return PackedPosition.height(place) < floor
          ? Optional.empty()
          : Optional.of(PackedPosition.unpack(place));
    } finally {
      lock.readLock().unlock();
    }
  }

  private long newest(long high, long low) throws IOException {
    long place = active.get(high, low);
    if (place == PackedPosition.NONE) {
      place = frozen.get(high, low);
    }
    for (int i = runs.size() - 1; i >= 0 && place == PackedPosition.NONE; i--) {
      place = runs.get(i).get(high, low);
    }
    return place;
  }

  private interface Filter {
    boolean passes(long high, long low);
  }

  /**
   * Sets {@code passed[i]} for each {@link Fingerprint} ({@code highs[i]}, {@code lows[i]}) that
   * the filter accepts. The loop is short and reads one data structure, so that the processor
   * overlaps several cache misses.
   */
  private static void mark(Filter filter, long[] highs, long[] lows, boolean[] passed) {
    for (int i = 0; i < passed.length; i++) {
      passed[i] |= filter.passes(highs[i], lows[i]);
    }
  }

  /**
   * Starts a batch of changes. They have no effect unless they are committed before the writing
   * thread makes any other call to the index.
   */
  public Batch batch() {
    return new Batch();
  }

  /** The changes to the index that are committed together with one database transaction. */
  public final class Batch {
    private final Fingerprint print = new Fingerprint(key);
    private MemTable added = new MemTable();
    private long newFloor = floor;
    private boolean clears;

    private Batch() {}

    /**
     * Adds the transaction hashes of a block, and returns how many of them now have their lowest
     * position in it.
     *
     * @param displaced receives the former height of each hash that was indexed in a higher block
     *     until now
     */
    public int add(long height, List<Hash> hashes, List<Long> displaced) throws IOException {
      long[] highs = new long[hashes.size()];
      long[] lows = new long[highs.length];
      for (int i = 0; i < highs.length; i++) {
        print.set(hashes.get(i));
        highs[i] = print.high;
        lows[i] = print.low;
      }
      boolean[] mayBeOld = new boolean[highs.length];
      mark(active::has, highs, lows, mayBeOld);
      mark(frozen::has, highs, lows, mayBeOld);
      runs.forEach(run -> mark(run::mayHave, highs, lows, mayBeOld));
      added.reserve(highs.length);
      int here = 0;
      for (int i = 0; i < highs.length; i++) {
        long first = mayBeOld[i] ? known(highs[i], lows[i]) : added.get(highs[i], lows[i]);
        here += add(highs[i], lows[i], PackedPosition.of(height, i), first, displaced) ? 1 : 0;
      }
      return here;
    }

    /**
     * Adds a {@link PackedPosition} for the fingerprint ({@code high}, {@code low}), whose lowest
     * position so far is {@code first}. Returns whether the new position is the lowest.
     */
    private boolean add(long high, long low, long place, long first, List<Long> displaced)
        throws IOException {
      long height = PackedPosition.height(place);
      long known = PackedPosition.height(first);
      boolean isLowest = known < newFloor || known > height;
      if (isLowest) {
        added.put(high, low, place);
        if (known >= newFloor) {
          displaced.add(known);
        }
      }
      long higher = Math.max(place, first);
      if (known >= newFloor
          && known != height
          && PackedPosition.height(known(high, ~low)) < PackedPosition.height(higher)) {
        added.put(high, ~low, higher);
      }
      return isLowest;
    }

    private long known(long high, long low) throws IOException {
      long inBatch = added.get(high, low);
      return inBatch != PackedPosition.NONE || clears ? inBatch : newest(high, low);
    }

    /** Adds a hash that the index does not have. */
    public void put(Hash hash, TransactionPlace place) {
      print.set(hash);
      added.put(print.high, print.low, PackedPosition.of(place.height(), place.index()));
    }

    /** Prunes the entries below a height. */
    public void forget(long until) {
      newFloor = Math.max(newFloor, until);
    }

    /**
     * Removes all entries from the index. The caller must also empty the stored journal of recent
     * entries.
     */
    public void clear() {
      added = new MemTable();
      newFloor = 0;
      clears = true;
    }

    /**
     * Returns the sequence number under which the result of {@link #record} is stored in the
     * journal.
     */
    public long recordNumber() {
      return journalEnd + 1;
    }

    /**
     * Returns this batch's new entries, encoded as one record that the caller must append to the
     * index's journal; empty if there are none.
     */
    public Optional<byte[]> record() {
      if (added.size() == 0) {
        return Optional.empty();
      }
      ByteBuffer record = added.encode(Integer.BYTES);
      int length = record.capacity() - Integer.BYTES;
      return Optional.of(record.putInt(length, checksum(record.array(), length)).array());
    }

    /**
     * Returns the new {@link Manifest} that the caller must store, or empty if this batch does not
     * change it.
     */
    public Optional<Manifest> manifest() {
      return clears || newFloor != floor
          ? Optional.of(nextManifest(newFloor, clears ? List.of() : runs))
          : Optional.empty();
    }

    /**
     * Commits the database transaction through {@code commit}, and applies this batch to the index.
     * Look-ups wait meanwhile, so that no reader sees a block without its entries, or the reverse.
     */
    public <E extends Exception> void commit(Commit<E> commit) throws E {
      if (clears) {
        abandonJobs();
      }
      lock.writeLock().lock();
      try {
        commit.run();
        if (clears) {
          obsolete.addAll(runs);
          runs = List.of();
          active = new MemTable();
          frozen = new MemTable();
        }
        active.putAll(added);
        hasGrown |= added.size() > 0;
        floor = newFloor;
        journalEnd++;
      } finally {
        lock.writeLock().unlock();
      }
    }
  }

  /**
   * Returns a manifest with a new serial number. It must differ from the last one, because a
   * database need not sync a write that changes nothing.
   */
  private Manifest nextManifest(long from, List<Run> listed) {
    return new Manifest(
        key,
        ++serial,
        from,
        listed.stream().map(Run::id).toList(),
        listed.stream().map(Run::seal).toList());
  }

  /**
   * Returns a new {@link Manifest} of the index's present state, including the checksum of each
   * open file.
   */
  public Manifest sealed() {
    return nextManifest(floor, runs);
  }

  /**
   * Installs the index files that background flushes and merges have finished, and starts more such
   * work. Call it between database transactions. It waits or fails only if the disk does not keep
   * up with new entries, so that memory use is limited and a full disk can still be pruned.
   */
  public void maintain(Owner owner) throws IOException {
    boolean isFull = hasGrown && active.size() >= tableEntries;
    hasGrown = false;
    isPostponed &= !isFull;
    boolean hasChanged = endMerge(owner);
    if (frozen.size() > 0 && (isFull || flush != null && flush.isDone())) {
      endFlush(owner, isFull);
      hasChanged = true;
    }
    if (isFull) {
      exclusively(() -> {
        frozen = active;
        active = new MemTable();
      });
      frozenEnd = journalEnd;
    }
    if (frozen.size() > 0 && flush == null && !isPostponed) {
      flush = files.flush(serial++, frozen);
    }
    if (merge == null) {
      dropPruned(owner);
      if (hasChanged && !isPostponed) {
        startMerge();
      }
    }
  }

  private void endFlush(Owner owner, boolean isUrgent) throws IOException {
    RunFiles.Job job = flush == null ? files.flush(serial++, frozen) : flush;
    flush = null;
    Run run;
    try {
      run = job.join();
    } catch (IOException e) {
      if (isUrgent) {
        isPostponed = true;
        throw e;
      }
      postpone(owner, e);
      return;
    }
    install(owner, List.of(), run);
  }

  private boolean endMerge(Owner owner) {
    RunFiles.Job job = merge;
    if (job == null || !job.isDone()) {
      return false;
    }
    merge = null;
    try {
      install(owner, job.inputs, job.join());
    } catch (IOException e) {
      postpone(owner, e);
    }
    return true;
  }

  private void postpone(Owner owner, IOException cause) {
    isPostponed = true;
    owner.postponed(cause);
  }

  /**
   * Adds a newly written file to the index, and saves the manifest. The file takes the place of the
   * {@code replaced} files or, if there are none, of the in-memory table that was flushed to it.
   */
  private void install(Owner owner, List<Run> replaced, Run run) {
    List<Run> next = new ArrayList<>(runs);
    next.add(replaced.isEmpty() ? runs.size() : runs.indexOf(replaced.getFirst()), run);
    next.removeAll(replaced);
    try {
      owner.save(nextManifest(floor, next), replaced.isEmpty() ? frozenEnd : 0, false);
    } catch (RuntimeException e) {
      obsolete.add(run);
      throw e;
    }
    exclusively(() -> {
      runs = next;
      frozen = replaced.isEmpty() ? new MemTable() : frozen;
    });
    obsolete.addAll(replaced);
  }

  /**
   * Deletes the index files that have been replaced, and the oldest files whose entries are all
   * pruned. A newer file must stay even if all its entries are pruned, because a pruned entry hides
   * older entries for its hash.
   */
  private void dropPruned(Owner owner) {
    int pruned = 0;
    while (pruned < runs.size() && runs.get(pruned).highest() < floor) {
      pruned++;
    }
    if (pruned > 0 || !obsolete.isEmpty()) {
      List<Run> next = List.copyOf(runs.subList(pruned, runs.size()));
      owner.save(nextManifest(floor, next), 0, true);
      obsolete.addAll(runs.subList(0, pruned));
      exclusively(() -> runs = next);
      files.delete(obsolete);
      obsolete.clear();
    }
  }

  private void startMerge() {
    List<Run> inputs = files.toMerge(runs);
    if (!inputs.isEmpty()) {
      merge = files.merge(serial++, inputs, inputs.getFirst().equals(runs.getFirst()) ? floor : 0);
    }
  }

  private void exclusively(Runnable change) {
    lock.writeLock().lock();
    try {
      change.run();
    } finally {
      lock.writeLock().unlock();
    }
  }

  private void abandonJobs() {
    Optional.ofNullable(flush).ifPresent(RunFiles.Job::abandon);
    Optional.ofNullable(merge).ifPresent(RunFiles.Job::abandon);
    flush = null;
    merge = null;
  }

  /**
   * Closes the index's files, and abandons any running flush or merge. The next start repeats that
   * work.
   */
  @Override
  public void close() {
    abandonJobs();
    exclusively(() -> isClosed = true);
    files.close(runs);
    files.close(obsolete);
  }
}
