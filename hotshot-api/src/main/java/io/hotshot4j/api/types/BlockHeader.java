package io.hotshot4j.api.types;

import java.util.Optional;

/**
 * Describes the content of a block and, in an epoch's last block, the next epoch.
 *
 * @param payloadCommitment the application's commitment to the payload
 * @param payloadLength the size of the encoded payload in bytes; 0 for the empty payload
 * @param transactionCount the number of transactions in the payload
 * @param vidCommitment the commitment to the dispersed shares; {@link Hash#ZERO} if not dispersed
 * @param timestampMillis the leader's clock when it began to build the block, in milliseconds since
 *     the Unix epoch
 * @param stateCommitment the application's commitment to the state after this block
 * @param application application-defined data, at most {@link #MAX_APPLICATION_BYTES} bytes
 * @param end the declaration of the next epoch, if this block ends its epoch
 */
public record BlockHeader(
    Hash payloadCommitment,
    int payloadLength,
    int transactionCount,
    Hash vidCommitment,
    long timestampMillis,
    Hash stateCommitment,
    Bytes application,
    Optional<NextEpoch> end) {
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

  /** Creates the header of a block that does not end its epoch. */
  public BlockHeader(
      Hash payloadCommitment,
      int payloadLength,
      int transactionCount,
      Hash vidCommitment,
      long timestampMillis,
      Hash stateCommitment,
      Bytes application) {
    this(
        payloadCommitment,
        payloadLength,
        transactionCount,
        vidCommitment,
        timestampMillis,
        stateCommitment,
        application,
        Optional.empty());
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

  /** Returns a copy that marks its block as the last of its epoch, and declares the next epoch. */
  public BlockHeader ending(NextEpoch next) {
    return with(stateCommitment, Optional.of(next));
  }

  /** Returns a copy with this state commitment. */
  public BlockHeader withStateCommitment(Hash commitment) {
    return with(commitment, end);
  }

  private BlockHeader with(Hash state, Optional<NextEpoch> next) {
    return new BlockHeader(
        payloadCommitment,
        payloadLength,
        transactionCount,
        vidCommitment,
        timestampMillis,
        state,
        application,
        next);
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
    return end.isPresent()
        ? end.get().write(writer.i32(application.length() | ENDS_EPOCH).raw(application))
        : writer.bytes(application);
  }

  /** Reads a header written by {@link #write}. */
  public static BlockHeader read(CanonicalReader reader) throws DecodeException {
    Hash payload = reader.hash();
    int payloadLength = reader.count(Integer.MAX_VALUE, "payload length");
    int transactions = reader.count(Integer.MAX_VALUE, "transaction count");
    Hash vid = reader.hash();
    long timestamp = reader.counter("timestamp");
    Hash state = reader.hash();
    int length = reader.i32();
    Bytes application =
        reader.raw(
            CanonicalReader.within(
                length & ~ENDS_EPOCH, MAX_APPLICATION_BYTES, "length of the application header"));
    Optional<NextEpoch> end =
        (length & ENDS_EPOCH) == 0 ? Optional.empty() : Optional.of(NextEpoch.read(reader));
    return new BlockHeader(
        payload, payloadLength, transactions, vid, timestamp, state, application, end);
  }
}
