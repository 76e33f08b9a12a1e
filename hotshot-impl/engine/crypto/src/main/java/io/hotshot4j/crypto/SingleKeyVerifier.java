package io.hotshot4j.crypto;

import io.hotshot4j.api.types.Bytes;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.bouncycastle.math.ec.rfc8032.Ed25519.PublicPoint;
import org.jspecify.annotations.Nullable;

/**
 * Verifies signatures by one valid key, without caching them. A key that signs often gets a {@link
 * PrecomputedKeyTable}. BouncyCastle verifies every signature that the table does not accept, so
 * the table affects only speed. Any thread.
 */
final class SingleKeyVerifier implements SignatureCachingPublicKey.Check {
  /**
   * The number of valid signatures after which a key gets a precomputed table that speeds up
   * verification. Building one takes about as long as verifying this many without it.
   */
  static final int TABLE_AFTER = 8;

  private final Bytes key;
  private final PublicPoint point;
  private final Function<Bytes, Optional<PrecomputedKeyTable>> tables;
  private final AtomicInteger valid = new AtomicInteger();
  private volatile @Nullable PrecomputedKeyTable table;

  /**
   * Creates a verifier for an encoded key and its decoded point.
   *
   * @param tables called at most once; returns the key's table, or empty if there is no capacity
   */
  SingleKeyVerifier(
      Bytes key, PublicPoint point, Function<Bytes, Optional<PrecomputedKeyTable>> tables) {
    this.key = key;
    this.point = point;
    this.tables = tables;
  }

  /** Returns whether a signature, which must have 64 bytes, is valid for the message. */
  @Override
  public boolean test(Bytes message, Bytes signature) {
    PrecomputedKeyTable quick = table;
    if (quick != null && quick.accepts(message, signature)) {
      return true;
    }
    boolean isValid = verify(message, signature);
    // Counts only valid signatures, so only the key's holder can cause a precomputed table to be
    // built.
    if (isValid && quick == null && valid.incrementAndGet() == TABLE_AFTER) {
      table = tables.apply(key).orElse(null);
    }
    return isValid;
  }

  @Override
  public @Nullable EdwardsSum expected(Bytes message, Bytes signature) {
    PrecomputedKeyTable quick = table;
    return quick == null ? null : quick.expected(message, signature);
  }

  private boolean verify(Bytes message, Bytes signature) {
    return Ed25519.verify(
        signature.toByteArray(), 0, point, message.toByteArray(), 0, message.length());
  }
}
