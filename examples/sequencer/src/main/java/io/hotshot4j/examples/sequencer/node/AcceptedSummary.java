package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.support.internal.file.PrivateFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code accepted.size} beside an {@link AcceptedLog}. It has the log's size and then its
 * checked height, each in 8 bytes followed by their bitwise complement. Earlier releases wrote only
 * the size, or no such file.
 *
 * @param log the file of the log
 */
record AcceptedSummary(Path log) {
  private static final Logger LOG = LoggerFactory.getLogger(AcceptedSummary.class);

  private static final int FIELD_BYTES = 2 * Long.BYTES;
  private static final int SIZE = 0;
  private static final int HEIGHT = FIELD_BYTES;

  /** A field of the file, which is absent if it has neither a value nor damage. */
  private record Field(OptionalLong value, boolean isDamaged) {
    static final Field ABSENT = new Field(OptionalLong.empty(), false);
    static final Field DAMAGED = new Field(OptionalLong.empty(), true);
  }

  /** Returns a lower bound of the log's size, which shows when whole segments are missing. */
  long size() {
    return read(SIZE).value().orElse(0);
  }

  /** Records the size. Call it after growing the log, and before shrinking it. */
  void setSize(long size) {
    write(SIZE, size);
  }

  /** Returns the height up to which no block contains a transaction that the log has as pending. */
  OptionalLong checkedHeight() {
    Field height = read(HEIGHT);
    return height.isDamaged() ? OptionalLong.of(0) : height.value();
  }

  boolean hasDamagedHeight() {
    return read(HEIGHT).isDamaged();
  }

  /** Logs a damaged checked height, which can put pending transactions in doubt. */
  void reportDamage() {
    if (hasDamagedHeight()) {
      LOG.warn(
          "{} is damaged, so pending transactions that pruned blocks may contain are dropped as in"
              + " doubt. Have clients resubmit those that are not decided",
          file());
    }
  }

  /** Records the checked height. Call it after marking the transactions that are decided. */
  void setCheckedHeight(long height) {
    write(HEIGHT, height);
  }

  /** Makes the log and this file durable. */
  void sync() throws IOException {
    for (Path each : List.of(log, file())) {
      try (FileChannel channel = AcceptedFile.Opener.DISK.open(each)) {
        channel.force(false);
      }
    }
  }

  Path file() {
    return log.resolveSibling("accepted.size");
  }

  private Field read(int offset) {
    try (InputStream in = Files.newInputStream(file())) {
      ByteBuffer content = ByteBuffer.wrap(in.readNBytes(offset + FIELD_BYTES));
      if (content.limit() < offset + FIELD_BYTES) {
        return Field.ABSENT;
      }
      long value = content.getLong(offset);
      boolean isIntact = value >= 0 && value == ~content.getLong(offset + Long.BYTES);
      return isIntact ? new Field(OptionalLong.of(value), false) : Field.DAMAGED;
    } catch (IOException _) {
      return Field.ABSENT;
    }
  }

  private void write(int offset, long value) {
    try (var out = PrivateFiles.open(file(), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      out.write(ByteBuffer.allocate(FIELD_BYTES).putLong(value).putLong(~value).flip(), offset);
    } catch (IOException e) {
      LOG.debug("cannot write {}", file(), e);
    }
  }
}
