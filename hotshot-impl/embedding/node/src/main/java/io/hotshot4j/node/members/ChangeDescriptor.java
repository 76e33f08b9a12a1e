package io.hotshot4j.node.members;

import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import java.time.Instant;
import java.util.Optional;

/**
 * The fields that identify a change of members within its epoch.
 *
 * @param number the sequence number
 * @param expiresMillis the latest timestamp of a block that may carry the change
 * @param size the number of members of the next committee
 * @param roster the hash of those members and their addresses
 * @param limits the next limits of a block, if the change raises them
 */
record ChangeDescriptor(
    long number, long expiresMillis, int size, Hash roster, Optional<BlockLimits> limits) {
  /** The bytes that limits add to the encoding. */
  static final int LIMITS_BYTES = 2 * Integer.BYTES;

  private static final String TAG = "hotshot4j/change";

  /** The bit of the encoded size which says that limits follow. */
  private static final int HAS_LIMITS = 1 << 30;

  /** Returns the hash that members approve. It covers the committee that the change replaces. */
  Hash hash(Epoch epoch, Committee current) {
    return write(CanonicalWriter.tagged(TAG, 128))
        .i64(epoch.value())
        .hash(NextEpoch.of(1, current).committeeHash())
        .sha256();
  }

  Hash hash(Membership membership) {
    return hash(membership.epoch(), membership.committee());
  }

  /** Returns what the change names, for the log. */
  String subject(Roster next) {
    return limits.map(raised -> "limits of " + raised).orElseGet(next.committee()::toString);
  }

  void requireUnexpired(long timeMillis) {
    if (timeMillis > expiresMillis) {
      throw new ChangeException(
          "expired",
          "the change expired at %s, and the time is %s: propose and approve it again"
              .formatted(Instant.ofEpochMilli(expiresMillis), Instant.ofEpochMilli(timeMillis)));
    }
  }

  CanonicalWriter write(CanonicalWriter writer) {
    writer.i64(number).i64(expiresMillis);
    writer.i32(limits.isPresent() ? size | HAS_LIMITS : size).hash(roster);
    limits.ifPresent(raised -> raised.write(writer));
    return writer;
  }

  static ChangeDescriptor read(CanonicalReader reader) throws DecodeException {
    long number = reader.counter("sequence number");
    long expiry = reader.counter("expiry");
    int flagged = reader.i32();
    int size = flagged & ~HAS_LIMITS;
    if (size < 0 || size > Committee.MAX_MEMBERS) {
      throw new DecodeException(
          "the number of members must be 0 to %d, not %d".formatted(Committee.MAX_MEMBERS, size));
    }
    Hash roster = reader.hash();
    Optional<BlockLimits> limits =
        flagged == size ? Optional.empty() : Optional.of(BlockLimits.read(reader));
    return new ChangeDescriptor(number, expiry, size, roster, limits);
  }
}
