package io.hotshot4j.api.types;

/**
 * Describes the content of a block.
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

  private static final BlockHeader ZEROS =
      new BlockHeader(Hash.ZERO, 0, 0, Hash.ZERO, 0, Hash.ZERO, Bytes.EMPTY);

  /**
   * Commitment of the header of zeros. No block has it: a later release closes an epoch with leaves
   * that do, which belong to nobody's chain.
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

  /** Returns the SHA-256 hash of the tagged encoding. */
  public Hash commitment() {
    return write(CanonicalWriter.tagged(TAG, 128 + application.length())).sha256();
  }

  /** Writes the canonical encoding. */
  public CanonicalWriter write(CanonicalWriter writer) {
    return writer
        .hash(payloadCommitment)
        .i32(payloadLength)
        .i32(transactionCount)
        .hash(vidCommitment)
        .i64(timestampMillis)
        .hash(stateCommitment)
        .bytes(application);
  }

  /** Reads a header written by {@link #write}. Rejects the forms reserved for ending an epoch. */
  public static BlockHeader read(CanonicalReader reader) throws DecodeException {
    BlockHeader header =
        new BlockHeader(
            reader.hash(),
            reader.count(Integer.MAX_VALUE, "payload length"),
            reader.count(Integer.MAX_VALUE, "transaction count"),
            reader.hash(),
            reader.counter("timestamp"),
            reader.hash(),
            readApplication(reader));
    if (header.equals(ZEROS)) {
      throw new DecodeException("an all-zero header closes an epoch and needs a newer release");
    }
    return header;
  }

  /** The highest bit of the length says that the committee of the next epoch follows. */
  private static Bytes readApplication(CanonicalReader reader) throws DecodeException {
    int length = reader.i32();
    if (length < 0) {
      throw new DecodeException("the header ends an epoch and needs a newer release");
    }
    return reader.raw(
        CanonicalReader.within(length, MAX_APPLICATION_BYTES, "length of the application header"));
  }
}
