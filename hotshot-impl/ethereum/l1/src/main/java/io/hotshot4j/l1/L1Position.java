package io.hotshot4j.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import java.util.Optional;

/**
 * How far a chain has read its inbox, the L1 contract that queues messages for it.
 *
 * @param inbox the 20 bytes of the inbox's address, which cannot change after the first batch
 * @param block the L1 block of the latest {@link L1Batch} in the chain
 * @param next the index of the first message that has not been delivered
 */
public record L1Position(Bytes inbox, L1Block block, long next) {
  /** The length of an encoded position. */
  public static final int BYTES = Fields.ADDRESS_BYTES + L1Block.BYTES + Long.BYTES;

  /** The length in bytes of a position as a block header records it; see {@link #headerPrefix}. */
  public static final int PREFIX_BYTES = 1 + BYTES;

  private static final int PREFIX_KIND = 3;
  private static final int ENTRY_MARK = 4;

  /**
   * Creates a position; throws {@link IllegalArgumentException} unless the address has 20 bytes and
   * {@code next} is not negative.
   */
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
   * Decodes the position at the start of a block header's application data; empty if there is none.
   *
   * @throws DecodeException if the data starts like a {@link #headerPrefix} but is malformed
   */
  public static Optional<L1Position> ofHeader(Bytes application) throws DecodeException {
    if (!hasPrefix(application)) {
      return Optional.empty();
    }
    return Optional.of(read(new CanonicalReader(application.slice(1, application.length() - 1))));
  }

  /**
   * Returns the {@link #headerPrefix}, followed by the byte that declares that the block contains
   * an {@link L1Entry}; see {@link #announcesEntry}.
   */
  public Bytes announcingPrefix() {
    return new CanonicalWriter(PREFIX_BYTES + 1).raw(headerPrefix()).u8(ENTRY_MARK).toBytes();
  }

  /**
   * Returns whether a header's application data declares that its block contains an {@link
   * L1Entry}. In a network with a data availability committee, only such a block has one, and
   * readers must ignore transactions in {@link L1Entry#NAMESPACE} in all other blocks. In other
   * networks, no valid header has this mark.
   */
  public static boolean announcesEntry(Bytes application) {
    return hasPrefix(application)
        && application.length() > PREFIX_BYTES
        && application.get(PREFIX_BYTES) == ENTRY_MARK;
  }

  /**
   * Returns a header's application data without its leading {@link #headerPrefix}, or unchanged if
   * it has no complete one.
   */
  public static Bytes afterPrefix(Bytes application) {
    return hasPrefix(application) && application.length() >= PREFIX_BYTES
        ? application.slice(PREFIX_BYTES, application.length() - PREFIX_BYTES)
        : application;
  }

  private static boolean hasPrefix(Bytes application) {
    return !application.isEmpty() && application.get(0) == PREFIX_KIND;
  }
}
