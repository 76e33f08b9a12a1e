package io.hotshot4j.storage.internal;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.support.internal.text.SettingName;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Stores the safety record in two slots that are written alternately, so a torn write can damage
 * only the slot being written and never the previous record. The file is fully allocated when it is
 * created, so that a sync has no metadata to write.
 *
 * <p>Once a record is durable, a marker (the seal) is written after the previous record to show
 * that it is superseded. A sealed record is never used, so damage to the newest record is not
 * mistaken for a torn write. The seal is synced with the next record, which goes to the same slot,
 * or on closing.
 */
final class SafetyFile implements Closeable {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(SafetyFile.class);

  static final String NAME = "safety";
  static final String NEW_NAME = "safety.new";

  private static final int HEADER_BYTES = 4096;
  private static final int FIRST_SLOT_BYTES = 16 * 1024;
  private static final int SLOT_HEAD_BYTES = 4 + 4 + 8 + 8;
  private static final int SEAL_BYTES = 4 + 8;
  private static final int ABSENT = -1;
  private static final long MAGIC =
      ByteBuffer.wrap("HS4JSAF1".getBytes(StandardCharsets.US_ASCII)).getLong();

  /**
   * A record in a slot.
   *
   * @param sequence counts the records from 1; 0 and -1 stand for none
   * @param logSequence the frame of the log up to which all was durable
   * @param record the record, absent in a new file
   */
  record Slot(long sequence, long logSequence, Optional<Bytes> record) {
    static final Slot EMPTY = new Slot(0, 0, Optional.empty());

    /**
     * Returns a copy with the previous sequence number. The file has two slots for consecutive
     * records, and a new file gets this copy in the older slot.
     */
    Slot before() {
      return new Slot(sequence - 1, logSequence, record);
    }

    private int bytes() {
      return SLOT_HEAD_BYTES + record.map(Bytes::length).orElse(0);
    }

    /**
     * Returns the marker that is written after this record to show that it is superseded, once the
     * next record is durable.
     */
    private ByteBuffer seal() {
      ByteBuffer seal = ByteBuffer.allocate(SEAL_BYTES).putLong(4, sequence + 1);
      return seal.putInt(0, checksum(seal.array(), 4, Long.BYTES));
    }
  }

  private final Disk disk;

  /** The open file, or null if the next write must create or replace the file on disk. */
  private @Nullable StorageFile file;

  private ByteBuffer buffer;
  private Slot current;
  private boolean isSealDurable = true;

  private SafetyFile(Disk disk, @Nullable StorageFile file, int slotBytes, Slot current) {
    this.disk = disk;
    this.file = file;
    this.buffer = ByteBuffer.allocateDirect(slotBytes);
    this.current = current;
  }

  /**
   * Reads the file, or prepares to create it in a directory that has no log either. Nothing is
   * written before {@link #renew}.
   */
  static SafetyFile open(Disk disk, List<String> notes) throws IOException {
    List<String> names = disk.list();
    if (names.contains(NEW_NAME)) {
      disk.delete(NEW_NAME);
    }
    if (names.contains(NAME)) {
      return readExisting(disk, notes, false);
    }
    if (names.stream().anyMatch(Segment::isName)) {
      throw new IOException(disk.describe(NAME) + " is missing although a log exists" + remedy());
    }
    return new SafetyFile(disk, null, FIRST_SLOT_BYTES, Slot.EMPTY);
  }

  /**
   * Writes the current record to a new file that replaces the one it was read from. Must be called
   * before anything relies on the record, because the old file may have been in the page cache
   * only; see {@link RecoveredBytesRewriter}. Rewriting it in place could lose both slots in a
   * power loss.
   *
   * @param logSequence the last recovered frame, which must be durable. Recording it keeps a later
   *     start from taking damage in a recovered frame for a torn write
   */
  void renew(long logSequence) throws IOException {
    Slot renewed = new Slot(current.sequence(), logSequence, current.record());
    replace(renewed);
    current = renewed;
  }

  /**
   * Opens the file for a node that discards its safety record in order to rejoin. The file stays,
   * even if damaged, until the next record replaces it as a whole. Until then, an intact record can
   * still be read.
   *
   * @param sequence number of the last record that the log knows of
   */
  static SafetyFile discarding(Disk disk, long sequence) throws IOException {
    List<String> names = disk.list();
    if (names.contains(NEW_NAME)) {
      disk.delete(NEW_NAME);
    }
    Slot found = names.contains(NAME) ? intactOrEmpty(disk) : Slot.EMPTY;
    Slot slot = new Slot(Math.max(sequence, found.sequence()), 0, found.record());
    return new SafetyFile(disk, null, FIRST_SLOT_BYTES, slot);
  }

  private static Slot intactOrEmpty(Disk disk) {
    try {
      return readExisting(disk, new ArrayList<>(), true).current();
    } catch (IOException e) {
      LOG.get()
          .info(
              "cannot read the safety record, which is being discarded anyway: {}", e.getMessage());
      return Slot.EMPTY;
    }
  }

  /**
   * Returns the current record: the last one whose write completed, or a later one that recovery
   * found intact.
   */
  Slot current() {
    return current;
  }

  /** Throws unless the stored safety record has at least this sequence number. */
  void requireAtLeast(long sequence) throws IOException {
    if (current.sequence() < sequence) {
      throw new IOException(
          disk.describe(NAME)
              + " holds safety record "
              + current.sequence()
              + ", but record "
              + sequence
              + " was durable"
              + remedy());
    }
  }

  /**
   * Durably replaces the record. The log must already be durable up to the frame {@code
   * logSequence}.
   */
  void write(Bytes record, long logSequence) throws IOException {
    write(new Slot(current.sequence() + 1, logSequence, Optional.of(record)));
  }

  /**
   * Records that the log is durable up to this frame, by repeating the current record, so that no
   * start takes damage in those frames for a torn write. Does nothing while a discarded record has
   * not been replaced, because repeating that would revive it.
   */
  void confirmLog(long logSequence) throws IOException {
    if (file != null && logSequence > current.logSequence()) {
      write(new Slot(current.sequence() + 1, logSequence, current.record()));
    }
  }

  private void write(Slot next) throws IOException {
    StorageFile present = file;
    if (present == null || next.bytes() + SEAL_BYTES > buffer.capacity()) {
      replace(next);
    } else {
      encode(next, buffer);
      present.write(position(next.sequence(), buffer.capacity()), buffer);
      present.force();
      present.write(sealPosition(current, buffer.capacity()), current.seal());
      isSealDurable = false;
    }
    current = next;
  }

  /**
   * Syncs the seal, the marker that shows the previous safety record to be superseded, unless it is
   * already durable.
   */
  void syncSeal() throws IOException {
    if (file != null && !isSealDurable) {
      file.force();
      isSealDurable = true;
    }
  }

  @Override
  public void close() throws IOException {
    if (file != null) {
      file.close();
    }
  }

  private void replace(Slot next) throws IOException {
    int slotBytes = buffer.capacity();
    while (slotBytes < next.bytes() + SEAL_BYTES) {
      slotBytes = Math.multiplyExact(slotBytes, 2);
    }
    StorageFile replacement = create(disk, slotBytes, next);
    close();
    file = replacement;
    buffer = ByteBuffer.allocateDirect(slotBytes);
    disk.watch(NAME);
  }

  private static StorageFile create(Disk disk, int slotBytes, Slot slot) throws IOException {
    ByteBuffer whole = ByteBuffer.allocate(HEADER_BYTES + 2 * slotBytes);
    whole.putLong(MAGIC).putInt(slotBytes);
    whole.putInt(checksum(whole.array(), 0, 12));
    for (Slot each : List.of(slot.before(), slot)) {
      encode(each, whole.slice((int) position(each.sequence(), slotBytes), slotBytes));
    }
    whole.put((int) sealPosition(slot.before(), slotBytes), slot.before().seal().array());
    StorageFile file = disk.create(NEW_NAME);
    try {
      file.write(0, whole.clear());
      file.force();
      disk.rename(NEW_NAME, NAME);
      disk.syncDirectory();
    } catch (IOException e) {
      file.close();
      throw e;
    }
    return file;
  }

  /**
   * Reads the newest intact record from the existing file, and throws if it is marked as
   * superseded. With {@code isDiscarded}, that mark is tolerated if both slots are intact, because
   * the file may belong to a running node that writes a newer record meanwhile.
   */
  private static SafetyFile readExisting(Disk disk, List<String> notes, boolean isDiscarded)
      throws IOException {
    try (StorageFile file = disk.open(NAME)) {
      int slotBytes = slotBytes(disk, file);
      Slot first = readSlot(file, 0, slotBytes);
      Slot second = readSlot(file, 1, slotBytes);
      requireInOrder(disk, first, second);
      Slot newest = newest(first, second);
      if (newest == null) {
        throw new IOException(
            disk.describe(NAME) + " holds no intact record in either of its slots" + remedy());
      }
      if (first == null || second == null) {
        requireWritten(disk, file, newest.sequence() + 1, slotBytes);
        requireUnsealed(disk, file, newest, slotBytes);
        notes.add(
            "ignored an unfinished write or an outdated record in "
                + disk.describe(NAME)
                + "; safety record "
                + newest.sequence()
                + " is intact and current");
      } else if (!isDiscarded) {
        // Detect a lost write. A record is sealed (marked as superseded) only once its successor is
        // durable, so a seal on the newest record means that the disk has lost that successor.
        requireUnsealed(disk, file, newest, slotBytes);
      }
      return new SafetyFile(disk, null, slotBytes, newest);
    }
  }

  private static int slotBytes(Disk disk, StorageFile file) throws IOException {
    ByteBuffer header = ByteBuffer.allocate(16);
    file.read(0, header);
    int slotBytes = header.getInt(8);
    if (header.getLong(0) != MAGIC
        || header.getInt(12) != checksum(header.array(), 0, 12)
        || slotBytes < FIRST_SLOT_BYTES
        || file.size() != HEADER_BYTES + 2L * slotBytes) {
      throw new IOException(
          disk.describe(NAME) + " is damaged: its header or its length is wrong" + remedy());
    }
    return slotBytes;
  }

  /**
   * Throws unless the intact records are consecutive and in their proper slots. A crash can only
   * corrupt a slot; a wrong order means a misdirected or lost write.
   */
  private static void requireInOrder(Disk disk, @Nullable Slot first, @Nullable Slot second)
      throws IOException {
    boolean inPlace =
        (first == null || first.sequence() % 2 == 0)
            && (second == null || second.sequence() % 2 != 0);
    boolean inARow =
        first == null || second == null || Math.abs(first.sequence() - second.sequence()) == 1;
    if (!inPlace || !inARow) {
      throw new IOException(
          disk.describe(NAME)
              + " is damaged: its records are not consecutive, so one was never written or was"
              + " written to the wrong place"
              + remedy());
    }
  }

  /**
   * Throws if the head of the slot for {@code sequence} is all zeros. Both slots are written at
   * creation and a torn write leaves old or new bytes, so a zeroed slot was lost, and may have held
   * the newest record.
   */
  private static void requireWritten(Disk disk, StorageFile file, long sequence, int slotBytes)
      throws IOException {
    ByteBuffer head = ByteBuffer.allocate(SLOT_HEAD_BYTES);
    file.read(position(sequence, slotBytes), head);
    if (head.flip().equals(ByteBuffer.allocate(SLOT_HEAD_BYTES))) {
      throw new IOException(
          disk.describe(NAME)
              + " is damaged: a slot that may have held record "
              + sequence
              + " contains only zeros, which an interrupted write cannot cause"
              + remedy());
    }
  }

  private static void requireUnsealed(Disk disk, StorageFile file, Slot slot, int slotBytes)
      throws IOException {
    ByteBuffer found = ByteBuffer.allocate(SEAL_BYTES);
    file.read(sealPosition(slot, slotBytes), found);
    if (found.flip().equals(slot.seal())) {
      throw new IOException(
          disk.describe(NAME)
              + " is damaged: record "
              + (slot.sequence() + 1)
              + " was durable, but its checksum is wrong or an older record is in its place"
              + remedy());
    }
  }

  private static @Nullable Slot newest(@Nullable Slot first, @Nullable Slot second) {
    if (first == null || second == null) {
      return first == null ? second : first;
    }
    return first.sequence() > second.sequence() ? first : second;
  }

  private static @Nullable Slot readSlot(StorageFile file, int slot, int slotBytes)
      throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(slotBytes);
    file.read(position(slot, slotBytes), bytes);
    int length = bytes.getInt(4);
    int dataBytes = Math.max(0, length);
    if (length < ABSENT
        || dataBytes > slotBytes - SLOT_HEAD_BYTES
        || bytes.getInt(0) != checksum(bytes.array(), 4, SLOT_HEAD_BYTES - 4 + dataBytes)) {
      return null;
    }
    Optional<Bytes> record =
        length == ABSENT
            ? Optional.empty()
            : Optional.of(Bytes.wrap(bytes.array(), SLOT_HEAD_BYTES, length));
    return new Slot(bytes.getLong(8), bytes.getLong(16), record);
  }

  /**
   * Encodes a slot with its checksum into the buffer, and flips the buffer for writing to the file.
   */
  private static void encode(Slot slot, ByteBuffer target) {
    target.clear().position(4);
    target.putInt(slot.record().map(Bytes::length).orElse(ABSENT));
    target.putLong(slot.sequence()).putLong(slot.logSequence());
    slot.record().ifPresent(record -> record.putInto(target));
    CRC32C crc = new CRC32C();
    crc.update(target.duplicate().flip().position(4));
    target.flip().putInt(0, (int) crc.getValue());
  }

  private static long sealPosition(Slot slot, int slotBytes) {
    return position(slot.sequence(), slotBytes) + slot.bytes();
  }

  private static long position(long sequence, int slotBytes) {
    return HEADER_BYTES + Math.floorMod(sequence, 2L) * slotBytes;
  }

  private static int checksum(byte[] bytes, int from, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, from, length);
    return (int) crc.getValue();
  }

  private static String remedy() {
    return ("; the node may have voted and cannot vote safely without its record: use %s (or %s"
            + " if the others are not a quorum), which discards the record and keeps the blocks,"
            + " on one member at a time")
        .formatted(SettingName.REJOIN, SettingName.FORCE_REJOIN);
  }
}
