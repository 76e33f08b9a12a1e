package io.hotshot4j.adaptor.internal;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Splits a record, the data that a rollup posts to L1 for one HotShot block, into parts that each
 * fit into a contract call, and joins them again. A record is always split into the same parts, so
 * one adaptor can continue posting where another stopped. Not thread-safe.
 */
public final class Records {
  /**
   * The maximum size of one part of a block's data, which is the most that the rollup contract
   * takes in one call.
   */
  public static final int PART_BYTES = 96 * 1024;

  private static final int HEADER = 1 + Integer.BYTES;

  private final int format;
  private CanonicalWriter joined = new CanonicalWriter(1024);
  private long missing;
  private long height = -1;

  /**
   * Creates a decoder of block data with this format byte, which must be given every part that a
   * rollup has posted to L1, in order and from the first.
   */
  public Records(int format) {
    this.format = format;
  }

  /**
   * Prefixes a block's data with the format byte and its length, and splits the result into parts
   * of at most {@link #PART_BYTES}.
   */
  public static List<Bytes> cut(int format, Bytes body) {
    Bytes data = new CanonicalWriter(1024).u8(format).bytes(body).toBytes();
    List<Bytes> parts = new ArrayList<>();
    for (int from = 0; from < data.length(); from += PART_BYTES) {
      parts.add(data.slice(from, Math.min(PART_BYTES, data.length() - from)));
    }
    return parts;
  }

  /**
   * Consumes the next posted part of the data of the HotShot block at {@code height}. Returns that
   * data, without its header, if this part completes it.
   */
  public Optional<Bytes> add(long height, Bytes part) throws DecodeException {
    if (missing > 0 && height != this.height) {
      throw new DecodeException("the last part of block " + this.height + " is missing");
    }
    if (missing == 0 && height <= this.height) {
      throw new DecodeException("the block already has a record");
    }
    this.height = height;
    Bytes content = missing > 0 ? part : begin(part);
    missing -= content.length();
    if (missing < 0) {
      throw new DecodeException("it is longer than its header says");
    }
    joined.raw(content);
    return missing > 0 ? Optional.empty() : Optional.of(joined.toBytes());
  }

  private Bytes begin(Bytes part) throws DecodeException {
    CanonicalReader header = new CanonicalReader(part);
    int found = header.u8();
    if (found != format) {
      throw new DecodeException(
          found == 0
              ? "an adaptor of release 2 wrote it, without the block's time"
              : "it has format " + found + "; this adaptor reads format " + format);
    }
    missing = Integer.toUnsignedLong(header.i32());
    joined = new CanonicalWriter(1024);
    return part.slice(HEADER, part.length() - HEADER);
  }
}
