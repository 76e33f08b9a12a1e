package io.hotshot4j.node.members;

import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import java.time.Instant;

/**
 * The fields that identify a change of members within its epoch.
 *
 * @param number the sequence number
 * @param expiresMillis the latest timestamp of a block that may carry the change
 * @param size the number of members of the next committee
 * @param roster the hash of those members and their addresses
 */
record ChangeDescriptor(long number, long expiresMillis, int size, Hash roster) {
  private static final String TAG = "hotshot4j/change";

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

  void requireUnexpired(long timeMillis) {
    if (timeMillis > expiresMillis) {
      throw new ChangeException(
          "expired",
          "the change expired at %s, and the time is %s: propose and approve it again"
              .formatted(Instant.ofEpochMilli(expiresMillis), Instant.ofEpochMilli(timeMillis)));
    }
  }

  CanonicalWriter write(CanonicalWriter writer) {
    return writer.i64(number).i64(expiresMillis).i32(size).hash(roster);
  }

  static ChangeDescriptor read(CanonicalReader reader) throws DecodeException {
    return new ChangeDescriptor(
        reader.counter("sequence number"),
        reader.counter("expiry"),
        reader.count(Committee.MAX_MEMBERS, "number of members"),
        reader.hash());
  }
}
