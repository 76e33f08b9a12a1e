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
 * Maps each hash to the lowest place at which it was added. Any thread may call {@link #find}, and
 * one thread calls the rest.
 *
 * <p>A hash that was added at several heights has a second entry, for its highest place. It answers
 * once the lowest one is pruned. Its fingerprint is the hash's with the lower half inverted.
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
     * Stores a manifest and deletes the journal up to a record, atomically, or throws.
     *
     * @param isSynced whether this must survive power loss on return
     */
    void save(Manifest manifest, long journalEnd, boolean isSynced);

    /** Reports that a run could not be written. The index works on, and tries again later. */
    void postponed(IOException cause);
  }

  /** Makes the owner's transaction take effect. */
  public interface Commit<E extends Exception> {
    /** Commits, or throws. */
    void run() throws E;
  }

  private final RunFiles files;
  private final Bytes key;
  private final int tableEntries;

  /** Guards the fields below. The writing thread takes it only to change them, not to read them. */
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
   * Whether writing a run has failed. No run is then written until new entries find the active
   * table full.
   */
  private boolean isPostponed;

  /** Whether entries were added since the last {@link #maintain}. */
  private boolean hasGrown = true;

  /**
   * Opens an index. The owner must then {@linkplain #replay replay} the journal.
   *
   * @param name the prefix of its files in the directory
   * @param tableEntries the number of entries in memory at which they become a run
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

  /** Adds a record of the journal; in ascending order, before any other call. */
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

  /** Returns a place of a hash, unless it is unknown or all its places are pruned. */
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
   * Sets {@code passed} for each fingerprint that the filter passes. The loop is short and reads
   * one table, so that the processor overlaps several cache misses.
   */
  private static void mark(Filter filter, long[] highs, long[] lows, boolean[] passed) {
    for (int i = 0; i < passed.length; i++) {
      passed[i] |= filter.passes(highs[i], lows[i]);
    }
  }

  /**
   * Starts a batch of changes. They have no effect unless they are committed before any other call.
   */
  public Batch batch() {
    return new Batch();
  }

  /** The changes of one transaction of the owner. */
  public final class Batch {
    private final Fingerprint print = new Fingerprint(key);
    private MemTable added = new MemTable();
    private long newFloor = floor;
    private boolean clears;

    private Batch() {}

    /**
     * Adds the hashes of a block, and returns how many of them now have their lowest place in it.
     *
     * @param displaced receives the former height of each hash that moves down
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

    /** Adds a place, given the lowest one so far. Returns whether the new one is the lowest. */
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

    /** Removes all entries. The owner must empty the journal. */
    public void clear() {
      added = new MemTable();
      newFloor = 0;
      clears = true;
    }

    /** Returns the number for {@link #record}. */
    public long recordNumber() {
      return journalEnd + 1;
    }

    /** Returns what the owner must append to the journal, if anything. */
    public Optional<byte[]> record() {
      if (added.size() == 0) {
        return Optional.empty();
      }
      ByteBuffer record = added.encode(Integer.BYTES);
      int length = record.capacity() - Integer.BYTES;
      return Optional.of(record.putInt(length, checksum(record.array(), length)).array());
    }

    /** Returns the manifest that the owner must store, if it has changed. */
    public Optional<Manifest> manifest() {
      return clears || newFloor != floor
          ? Optional.of(nextManifest(newFloor, clears ? List.of() : runs))
          : Optional.empty();
    }

    /**
     * Commits the owner's transaction and applies this batch. Look-ups wait meanwhile, so that no
     * reader sees a block without its entries, or the reverse.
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

  /** Returns a new manifest of the present state, with the checksums (seals) of the open files. */
  public Manifest sealed() {
    return nextManifest(floor, runs);
  }

  /**
   * Takes over the results of background work and starts more; to be called between transactions.
   * Waits or fails only if the disk does not keep up with new entries, so that memory use is
   * limited and a full disk can still be pruned.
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
      exclusively(
          () -> {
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
   * Adds a new run in place of the {@code replaced} runs or, if there are none, of the frozen
   * table.
   */
  private void install(Owner owner, List<Run> replaced, Run run) {
    List<Run> next = new ArrayList<>(runs);
    next.add(replaced.isEmpty() ? runs.size() : runs.indexOf(replaced.get(0)), run);
    next.removeAll(replaced);
    try {
      owner.save(nextManifest(floor, next), replaced.isEmpty() ? frozenEnd : 0, false);
    } catch (RuntimeException e) {
      obsolete.add(run);
      throw e;
    }
    exclusively(
        () -> {
          runs = next;
          frozen = replaced.isEmpty() ? new MemTable() : frozen;
        });
    obsolete.addAll(replaced);
  }

  /**
   * Deletes obsolete runs, and the oldest runs whose entries are all pruned. A newer run must stay
   * even then, because a pruned entry hides older entries for its hash.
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
      merge = files.merge(serial++, inputs, inputs.get(0).equals(runs.get(0)) ? floor : 0);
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

  /** Stops the background work. The next start repeats it. */
  @Override
  public void close() {
    abandonJobs();
    exclusively(() -> isClosed = true);
    files.close(runs);
    files.close(obsolete);
  }
}
