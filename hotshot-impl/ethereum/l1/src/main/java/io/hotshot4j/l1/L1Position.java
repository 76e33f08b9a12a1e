package io.hotshot4j.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import java.util.Optional;

/**
 * How far a chain has followed L1.
 *
 * @param inbox the 20 bytes of the inbox's address, which the first batch fixes
 * @param block the L1 block of the latest batch
 * @param next the index of the first message that has not been delivered
 */
public record L1Position(Bytes inbox, L1Block block, long next) {
  /** The length of an encoded position. */
  public static final int BYTES = Fields.ADDRESS_BYTES + L1Block.BYTES + Long.BYTES;

  /** The length of a {@link #headerPrefix}. */
  public static final int PREFIX_BYTES = 1 + BYTES;

  private static final int PREFIX_KIND = 3;
  private static final int ENTRY_MARK = 4;

  /** Checks the address and the index. */
  public L1Position {
    inbox = Fields.address(inbox);
    if (next < 0) {
      throw new IllegalArgumentException("the index of the next message must be at least 0");
    }
  }

  /** Returns the canonical encoding. */
  public Bytes encoded() {
    return block.write(new CanonicalWriter(BYTES).raw(inbox)).i64(next).toBytes();
  }

  /** Reads what {@link #encoded} wrote. */
  public static L1Position read(CanonicalReader reader) throws DecodeException {
    return new L1Position(
        reader.raw(Fields.ADDRESS_BYTES),
        L1Block.read(reader),
        Fields.number(reader, "the index of the next message"));
  }

  /** Returns the prefix that records this position at the start of a header's application data. */
  public Bytes headerPrefix() {
    return new CanonicalWriter(PREFIX_BYTES).u8(PREFIX_KIND).raw(encoded()).toBytes();
  }

  /**
   * Returns the position with which the application's part of a header starts, if any.
   *
   * @throws DecodeException if the part starts like a prefix but is not one
   */
  public static Optional<L1Position> ofHeader(Bytes application) throws DecodeException {
    if (!hasPrefix(application)) {
      return Optional.empty();
    }
    return Optional.of(read(new CanonicalReader(application.slice(1, application.length() - 1))));
  }

  /**
   * Returns the {@link #headerPrefix}, followed by the byte that marks a block as having an entry;
   * see {@link #announcesEntry}.
   */
  public Bytes announcingPrefix() {
    return new CanonicalWriter(PREFIX_BYTES + 1).raw(headerPrefix()).u8(ENTRY_MARK).toBytes();
  }

  /**
   * Returns whether the application's part of a header announces an entry. In a network with a DA
   * committee, only such a block has one, and readers must ignore the reserved namespace of all
   * others. In other networks, no valid header announces one.
   */
  public static boolean announcesEntry(Bytes application) {
    return hasPrefix(application)
        && application.length() > PREFIX_BYTES
        && application.get(PREFIX_BYTES) == ENTRY_MARK;
  }

  /** Returns what follows the prefix, or the whole part if it has no complete prefix. */
  public static Bytes afterPrefix(Bytes application) {
    return hasPrefix(application) && application.length() >= PREFIX_BYTES
        ? application.slice(PREFIX_BYTES, application.length() - PREFIX_BYTES)
        : application;
  }

  private static boolean hasPrefix(Bytes application) {
    return !application.isEmpty() && application.get(0) == PREFIX_KIND;
  }
}
