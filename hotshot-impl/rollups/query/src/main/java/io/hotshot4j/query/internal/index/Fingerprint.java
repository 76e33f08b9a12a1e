package io.hotshot4j.query.internal.index;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import java.nio.ByteBuffer;
import java.security.MessageDigest;

/**
 * Shortens a hash to 127 bits under a secret key. Submitters choose transactions, but without the
 * key they can neither make two collide nor crowd one part of the index. Not thread-safe.
 */
final class Fingerprint {
  /**
   * The length of the secret key. It is short enough that the key and a hash together fit into one
   * block of SHA-256.
   */
  static final int KEY_BYTES = 16;

  private final byte[] input = new byte[KEY_BYTES + Hash.LENGTH];
  private final ByteBuffer output = ByteBuffer.allocate(Hash.LENGTH);
  private final MessageDigest digest = Sha256.digest();

  /** The upper half of the fingerprint. It is never negative. */
  long high;

  long low;

  /** Creates a reusable fingerprint with this key, for use by one thread. */
  Fingerprint(Bytes key) {
    key.copyTo(input, 0);
  }

  /**
   * Sets {@link #high} and {@link #low} to the keyed, shortened form of {@code hash}, and returns
   * this object.
   */
  Fingerprint set(Hash hash) {
    hash.write(input, KEY_BYTES);
    digest.update(input);
    Sha256.finishInto(digest, output.array(), 0);
    high = output.getLong(0) >>> 1;
    low = output.getLong(Long.BYTES);
    return this;
  }
}
