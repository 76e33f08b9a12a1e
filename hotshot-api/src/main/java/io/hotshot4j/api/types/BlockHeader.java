package io.hotshot4j.api.types;

import java.util.Objects;
import java.util.Optional;

/**
 * Describes the content of a block and, in an epoch's last block, the next epoch's committee and
 * protocol version, which are not a record component. Read them with {@link #end}. The constructor
 * drops them, so copy a header with {@link #withStateCommitment} or {@link #ending}.
 *
 * @param payloadCommitment the application's commitment to the payload
 * @param payloadLength the size of the encoded payload in bytes; 0 for the empty payload
 * @param transactionCount the number of transactions in the payload
 * @param vidCommitment the commitment to the dispersed shares; {@link Hash#ZERO} if not dispersed
 * @param timestampMillis the leader's clock when it began to build the block, in milliseconds since
 *     the Unix epoch
 * @param stateCommitment the application's commitment to the state after this block
 * @param application application-defined data, at most {@link #MAX_APPLICATION_BYTES} bytes
 */
public record BlockHeader(
    Hash payloadCommitment,
    int payloadLength,
    int transactionCount,
    Hash vidCommitment,
    long timestampMillis,
    Hash stateCommitment,
    Bytes application) {
  /** The maximum size of the application-defined data. */
  public static final int MAX_APPLICATION_BYTES = 16 * 1024;

  private static final String TAG = "hotshot4j/header";

  /**
   * The flag that is set in the encoded length of the application data if a {@link NextEpoch}
   * follows that data.
   */
  private static final int ENDS_EPOCH = 1 << 31;

  private static final BlockHeader ZEROS =
      new BlockHeader(Hash.ZERO, 0, 0, Hash.ZERO, 0, Hash.ZERO, Bytes.EMPTY);

  /**
   * The commitment of the {@linkplain #closing closing} header: the all-zero header of the blocks
   * that only serve to make an epoch's last block final.
   */
  static final Hash CLOSING = ZEROS.commitment();

  /** Throws an {@link IllegalArgumentException} if a value is out of range. */
  public BlockHeader {
    if (payloadLength < 0 || transactionCount < 0 || timestampMillis < 0) {
      throw new IllegalArgumentException(
          "a header's length, count and timestamp must not be negative");
    }
    if (application.length() > MAX_APPLICATION_BYTES) {
      throw new IllegalArgumentException(
          "application header of "
              + application.length()
              + " bytes exceeds the limit of "
              + MAX_APPLICATION_BYTES);
    }
  }

  /**
   * Returns the header of a closing block, in which every field is zero. Closing blocks make the
   * last block of an epoch final. They are never decided themselves, and no application sees them.
   */
  public static BlockHeader closing() {
    return ZEROS;
  }

  /**
   * Returns whether this is the header of a closing block: an empty block that only serves to make
   * an epoch's last block final.
   */
  public boolean isClosing() {
    return timestampMillis == 0 && equals(ZEROS);
  }

  /** Returns the application-defined data. */
  @Override
  public Bytes application() {
    return application instanceof EpochEndHeaderData ending ? ending.application : application;
  }

  /** Returns the next epoch's committee and protocol version, if this block ends its epoch. */
  public Optional<NextEpoch> end() {
    return application instanceof EpochEndHeaderData ending
        ? Optional.of(ending.next)
        : Optional.empty();
  }

  /**
   * Returns a copy that marks its block as the last of its epoch, and declares the next epoch. A
   * header made with the constructor never has that mark, even if its components come from one that
   * has.
   */
  public BlockHeader ending(NextEpoch next) {
    return with(stateCommitment, new EpochEndHeaderData(application(), next));
  }

  /** Returns a copy with this state commitment. */
  public BlockHeader withStateCommitment(Hash commitment) {
    return with(commitment, application);
  }

  private BlockHeader with(Hash state, Bytes part) {
    return new BlockHeader(
        payloadCommitment,
        payloadLength,
        transactionCount,
        vidCommitment,
        timestampMillis,
        state,
        part);
  }

  /** Returns the SHA-256 hash of the tagged encoding. */
  public Hash commitment() {
    return write(CanonicalWriter.tagged(TAG, 128 + application.length())).sha256();
  }

  /** Writes the canonical encoding. */
  public CanonicalWriter write(CanonicalWriter writer) {
    writer
        .hash(payloadCommitment)
        .i32(payloadLength)
        .i32(transactionCount)
        .hash(vidCommitment)
        .i64(timestampMillis)
        .hash(stateCommitment);
    return application instanceof EpochEndHeaderData ending
        ? ending.next.write(writer.i32(ending.length() | ENDS_EPOCH).raw(ending.application))
        : writer.bytes(application);
  }

  /** Reads a header written by {@link #write}. */
  public static BlockHeader read(CanonicalReader reader) throws DecodeException {
    return new BlockHeader(
        reader.hash(),
        reader.count(Integer.MAX_VALUE, "payload length"),
        reader.count(Integer.MAX_VALUE, "transaction count"),
        reader.hash(),
        reader.counter("timestamp"),
        reader.hash(),
        readApplication(reader));
  }

  private static Bytes readApplication(CanonicalReader reader) throws DecodeException {
    int length = reader.i32();
    Bytes application =
        reader.raw(
            CanonicalReader.within(
                length & ~ENDS_EPOCH, MAX_APPLICATION_BYTES, "length of the application header"));
    return (length & ENDS_EPOCH) == 0
        ? application
        : new EpochEndHeaderData(application, NextEpoch.read(reader));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof BlockHeader that
        && timestampMillis == that.timestampMillis
        && payloadLength == that.payloadLength
        && transactionCount == that.transactionCount
        && payloadCommitment.equals(that.payloadCommitment)
        && vidCommitment.equals(that.vidCommitment)
        && stateCommitment.equals(that.stateCommitment)
        && application.equals(that.application)
        && end().equals(that.end());
  }

  @Override
  public int hashCode() {
    return Objects.hash(payloadCommitment, timestampMillis, stateCommitment, application);
  }
}
