package io.hotshot4j.examples.sequencer.node;

import static io.hotshot4j.examples.sequencer.node.AcceptedSegment.BYTES;
import static io.hotshot4j.examples.sequencer.node.AcceptedSegment.END_BYTES;
import static io.hotshot4j.examples.sequencer.node.AcceptedSegment.HEAD_BYTES;
import static io.hotshot4j.examples.sequencer.node.AcceptedSegment.STATE;

import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.examples.sequencer.node.AcceptedPart.Entry;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the file of an {@link AcceptedLog} in line with the in-memory index of its transaction
 * records. Changes collect in memory until {@link #flush}, which also repairs a file that differs
 * from what was written. Not thread-safe.
 */
final class AcceptedRecords {
  private static final Logger LOG = LoggerFactory.getLogger(AcceptedRecords.class);

  /** The distance in the file below which the "decided" flags of records are set in one write. */
  private static final int NEAR_BYTES = 16 << 10;

  private final Path path;
  private final AcceptedFile.Opener opener;
  private final Consumer<Entry> onLost;
  private final List<AcceptedPart> parts = new ArrayList<>();

  /** The records appended to the current {@link AcceptedSegment} that are not written yet. */
  private final ByteBuffer unwritten = ByteBuffer.allocateDirect(BYTES);

  private final ByteBuffer scratch = ByteBuffer.allocateDirect(BYTES);

  /**
   * Zeros for clearing a segment of the file. The buffer is small, so that it stays in the CPU
   * cache.
   */
  private final ByteBuffer zeros = ByteBuffer.allocateDirect(BYTES / 16);

  private final List<Entry> unmarked = new ArrayList<>();

  private AcceptedFile file;

  /**
   * The still open previous file after another program deleted or replaced it; null once its
   * records are copied to the new file.
   */
  private @Nullable AcceptedFile former;

  private @Nullable AcceptedPart current;
  private long sequence;
  private int checked;

  /** Whether the file may differ from what was written to it. */
  private boolean isSuspect;

  /** Whether the file lacks something because a write has failed. */
  private boolean isBroken;

  /** Whether an attempt to grow the file has failed since the last {@link #check}. */
  private boolean isDiskFull;

  private boolean warned;
  private final AtomicLong damages = new AtomicLong();
  private final AtomicLong lostRecords = new AtomicLong();

  /**
   * Compacts and opens the log file.
   *
   * @param onLost is told of an entry that has been dropped because its record is unreadable
   */
  AcceptedRecords(Path path, AcceptedFile.Opener opener, Consumer<Entry> onLost)
      throws IOException {
    this.path = path;
    this.opener = opener;
    this.onLost = onLost;
    report(AcceptedLogLoader.read(path, _ -> {}));
    AcceptedLogLoader.compact(path);
    file = new AcceptedFile(path, opener);
    try {
      while (size() < file.size()) {
        parts.add(AcceptedPart.of(size(), file.read(scratch.clear(), size())));
      }
    } catch (IOException e) {
      file.close();
      throw e;
    }
    sequence = parts.stream().mapToLong(part -> part.sequence).max().orElse(0);
    new AcceptedSummary(path).setSize(file.size());
  }

  private void report(AcceptedDamage damage) {
    if (damage.isFound()) {
      damages.incrementAndGet();
      lostRecords.addAndGet(damage.lostRecords());
      LOG.warn(
          "the accepted log {} was damaged, cut off or removed: {}. The node repairs the"
              + " file. Unless it was killed or lost power during a write, check the disk, and"
              + " that no other program changes the file",
          path,
          damage.describe());
    }
  }

  /** Returns how many times the file was found corrupted. Any thread may call it. */
  long damages() {
    return damages.get();
  }

  /** Returns the number of records lost to corruption. Any thread may call it. */
  long lostRecords() {
    return lostRecords.get();
  }

  /** Returns the index entries of all transactions not marked as decided, oldest first. */
  List<Entry> entries() {
    return parts.stream()
        .sorted(Comparator.comparingLong(part -> part.sequence))
        .flatMap(AcceptedPart::liveEntries)
        .toList();
  }

  List<AcceptedPart> parts() {
    return parts;
  }

  long size() {
    return (long) parts.size() * BYTES;
  }

  /** Returns the sequence number of the newest {@link AcceptedSegment}. */
  long sequence() {
    return sequence;
  }

  boolean isBroken() {
    return isBroken;
  }

  /**
   * Returns whether a transaction fits the file segment being filled, after {@code ahead} more
   * bytes.
   */
  boolean hasRoomFor(Transaction transaction, int ahead) {
    return current != null && AcceptedSegment.hasRoom(current.end + ahead, transaction);
  }

  /**
   * Starts filling another {@link AcceptedSegment}: a free one or, if {@code mayGrow} is set, a new
   * one at the end of the file. Returns whether that succeeded.
   */
  boolean beginSegment(boolean mayGrow) {
    if (!flush()) {
      return false;
    }
    Optional<AcceptedPart> free = parts.stream().filter(part -> part.live == 0).findFirst();
    if (free.isEmpty() && (!mayGrow || isDiskFull)) {
      return false;
    }
    current = null;
    AcceptedPart next =
        new AcceptedPart(free.map(part -> part.position).orElse(size()), ++sequence);
    try {
      // Mark the segment free, zero it, then write its head: in this order a kill leaves no damage.
      // The zeros also reserve the disk space.
      file.write(AcceptedSegment.freeHead(), next.position);
      for (int at = HEAD_BYTES + END_BYTES;
          at < BYTES;
          at += zeros.capacity() - at % zeros.capacity()) {
        file.write(zeros.position(at % zeros.capacity()), next.position + at);
      }
      AcceptedSegment.putHead(scratch.clear(), sequence);
      file.write(scratch.putInt(AcceptedSegment.endMark(HEAD_BYTES, 0)).flip(), next.position);
      if (free.isPresent()) {
        parts.set((int) (next.position / BYTES), next);
      } else {
        parts.add(next);
        new AcceptedSummary(path).setSize(size());
      }
      current = next;
      warned = false;
      isSuspect |= !file.seal(size());
      return true;
    } catch (IOException e) {
      refuse(e);
      isDiskFull = true;
      isBroken = true;
      repair(); // Truncates a partly written segment.
      return false;
    }
  }

  private ByteBuffer zeroed() {
    for (scratch.clear(); scratch.hasRemaining(); ) {
      scratch.put(zeros.clear());
    }
    return scratch.clear();
  }

  private void refuse(IOException cause) {
    if (!warned) {
      LOG.warn(
          "refusing transactions, because {} cannot be written: {}. Clients get status 429,"
              + " and the node tries again every second; check the file and the disk",
          path,
          FailureText.describe(cause));
    }
    warned = true;
  }

  /** Buffers a record for a transaction. {@link #hasRoomFor} must be true for it. */
  Entry append(Transaction transaction) {
    int crc = AcceptedSegment.putRecord(unwritten, transaction.bytes());
    return Objects.requireNonNull(current).append(transaction, crc);
  }

  /** Marks a transaction's record as decided. The next {@link #flush} writes the mark. */
  void drop(Entry entry) {
    if (entry.drop()) {
      unmarked.add(entry);
    }
  }

  /**
   * Returns an entry's transaction, or empty if it is unreadable. The next {@link #flush} then
   * repairs the file.
   */
  Optional<Transaction> tryRead(Entry entry) {
    try {
      return transactionOf(entry);
    } catch (IOException _) {
      isSuspect = true;
      return Optional.empty();
    }
  }

  /** Returns an entry's transaction from memory or from disk, or empty if no intact copy exists. */
  private Optional<Transaction> transactionOf(Entry entry) throws IOException {
    if (entry.transaction != null) {
      return Optional.of(entry.transaction);
    }
    Optional<Transaction> found = entry.readFrom(file);
    if (found.isEmpty()) {
      isSuspect = true;
      return former == null || !former.isOpen() ? found : entry.readFrom(former);
    }
    return found;
  }

  /**
   * Checks the record of a transaction that was submitted again. If it is damaged, the next flush
   * rewrites it from this copy.
   */
  void confirm(Entry entry, Transaction transaction) {
    boolean isWritten =
        !entry.part.equals(current) || entry.offset < entry.part.end - unwritten.position();
    try {
      if (!isWritten || entry.readFrom(file).isPresent()) {
        return;
      }
    } catch (IOException e) {
      LOG.debug("cannot read {}", path, e);
    }
    entry.transaction = transaction;
    isSuspect = true;
  }

  /** Writes all changes. Returns whether the file has every entry. */
  boolean flush() {
    if (isBroken) {
      return false;
    }
    try {
      isSuspect |= !file.isUnchanged(size());
      if (unwritten.position() > 0 || !unmarked.isEmpty()) {
        // Records go first, so that a moved record is copied before its original is marked.
        writeRecords();
        writeMarks();
        isSuspect |= !file.seal(size());
      }
    } catch (IOException e) {
      LOG.debug("cannot write {}", path, e);
      isBroken = true;
    }
    if (isSuspect || isBroken) {
      repair();
    }
    return !isBroken;
  }

  private void writeRecords() throws IOException {
    if (current != null && unwritten.position() > 0) {
      long at = current.position + current.end - unwritten.position();
      unwritten.putInt(AcceptedSegment.endMark(current.end, current.count));
      file.write(unwritten.flip(), at);
      unwritten.clear();
    }
  }

  private void writeMarks() throws IOException {
    unmarked.sort(Comparator.comparingLong(Entry::position));
    for (int from = 0, until; from < unmarked.size(); from = until) {
      AcceptedPart part = unmarked.get(from).part;
      boolean isFree = part.live == 0 && !part.equals(current);
      until = from + 1;
      while (until < unmarked.size()
          && unmarked.get(until).part.equals(part)
          && (isFree || unmarked.get(until).offset - unmarked.get(until - 1).offset < NEAR_BYTES)) {
        until++;
      }
      if (isFree) {
        file.write(AcceptedSegment.freeHead(), part.position);
      } else {
        writeMarks(unmarked.subList(from, until));
      }
      part.forgetDropped();
    }
    unmarked.clear();
  }

  private void writeMarks(List<Entry> near) throws IOException {
    Entry first = near.getFirst();
    int length = near.getLast().offset - first.offset + 1;
    if (file.read(scratch.clear().limit(length), first.position() + STATE).limit() == length) {
      near.forEach(entry -> scratch.put(entry.offset - first.offset, AcceptedSegment.DECIDED));
      file.write(scratch, first.position() + STATE);
    }
  }

  /**
   * Retries a failed repair of the file, or else verifies one of its segments, a different one on
   * each call, because modification times do not reveal every change.
   */
  void check() {
    isDiskFull = false;
    if (isBroken) {
      repair();
      warned &= isBroken;
    } else if (flush() && !parts.isEmpty()) {
      checked = (checked + 1) % parts.size();
      try {
        isSuspect = !isIntact(parts.get(checked));
      } catch (IOException _) {
        isSuspect = true;
      }
      flush();
    }
  }

  private boolean isIntact(AcceptedPart part) throws IOException {
    return file.read(scratch.clear(), part.position).limit() == BYTES
        && part.matches(scratch)
        && (!part.equals(current) || part.canContinue(scratch));
  }

  /**
   * Rewrites the file segments that differ from the in-memory index. No record moves, so a crash
   * meanwhile loses none.
   */
  private void repair() {
    unwritten.clear();
    unmarked.clear();
    AcceptedDamage damage = AcceptedDamage.NONE;
    try {
      if (!file.seal(file.isOpen() ? file.size() : 0)) {
        reopen();
      }
      for (AcceptedPart part : parts) {
        if (!isIntact(part)) {
          damage = damage.plus(new AcceptedDamage(!isBroken, 0));
          List<Transaction> kept = new ArrayList<>();
          for (Entry entry : part.liveEntries().toList()) {
            Optional<Transaction> found = transactionOf(entry);
            found.ifPresent(kept::add);
            if (found.isEmpty() && entry.drop()) {
              onLost.accept(entry);
              damage = damage.plus(AcceptedDamage.of(1));
            }
          }
          part.render(kept, zeroed());
          file.write(scratch.clear(), part.position);
        }
      }
      file.truncate(size());
      if (!file.seal(size())) {
        throw new IOException("another program is changing it");
      }
      closeFormer();
      isSuspect = false;
      isBroken = false;
    } catch (IOException e) {
      isBroken = true;
      refuse(e);
    }
    report(damage);
  }

  private void reopen() throws IOException {
    AcceptedFile before = file;
    file = new AcceptedFile(path, opener);
    if (former == null) {
      former = before;
    } else {
      before.close();
    }
  }

  private void closeFormer() throws IOException {
    AcceptedFile open = former;
    former = null;
    if (open != null) {
      open.close();
    }
  }

  void close() {
    try {
      file.close();
      closeFormer();
    } catch (IOException e) {
      LOG.debug("cannot close {}", path, e);
    }
  }
}
