package io.hotshot4j.crypto;

import io.hotshot4j.api.types.PublicKey;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Validates the public keys of clients, and caches up to 262,144 valid ones with their x
 * coordinate, in 64 bytes each. A new key evicts at most the oldest of its bucket. Keys are
 * compared in full, so the cache never changes a result. Thread-safe: a bucket is immutable, and a
 * race only loses an entry.
 */
final class ClientKeyCache {
  static final int BUCKETS = 16_384;
  static final int PER_BUCKET = 16;
  private static final int WORDS = 4;
  private static final int ENTRY = 2 * WORDS;

  private final AtomicReferenceArray<long @Nullable []> buckets;

  ClientKeyCache(int buckets) {
    this.buckets = new AtomicReferenceArray<>(buckets);
  }

  /** Returns the point, or null unless the key is the canonical encoding of one of prime order. */
  @Nullable EdwardsSum find(PublicKey key) {
    if (key.encoded().length() != WORDS * Long.BYTES) {
      return null;
    }
    long[] encoded = Scalars.read(key.encoded().toByteArray(), 0);
    EdwardsSum point = known(encoded);
    if (point == null) {
      point = Edwards25519.decodeIfValid(encoded);
      if (point == null || !Edwards25519.hasPrimeOrder(point)) {
        return null;
      }
      remember(encoded, point.x);
    }
    return point;
  }

  @Nullable EdwardsSum known(long[] encoded) {
    long[] bucket = buckets.get(index(encoded));
    for (int at = 0; bucket != null && at < bucket.length; at += ENTRY) {
      if (Arrays.equals(bucket, at + WORDS, at + ENTRY, encoded, 0, WORDS)) {
        FieldElement x = new FieldElement().read(Arrays.copyOfRange(bucket, at, at + WORDS));
        return new EdwardsSum().set(x, new FieldElement().read(encoded));
      }
    }
    return null;
  }

  private void remember(long[] encoded, FieldElement x) {
    long[] old = buckets.get(index(encoded));
    int kept = old == null ? 0 : Math.min(old.length, (PER_BUCKET - 1) * ENTRY);
    long[] bucket = new long[ENTRY + kept];
    x.write(bucket);
    System.arraycopy(encoded, 0, bucket, WORDS, WORDS);
    if (old != null) {
      System.arraycopy(old, 0, bucket, ENTRY, kept);
    }
    buckets.set(index(encoded), bucket);
  }

  private int index(long[] encoded) {
    return Math.floorMod(encoded[0], buckets.length());
  }
}
