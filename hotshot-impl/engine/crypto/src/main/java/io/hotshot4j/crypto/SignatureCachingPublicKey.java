package io.hotshot4j.crypto;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import java.util.ArrayDeque;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A valid public key with its latest valid signatures, so that each is verified once. Certificates
 * repeat earlier signatures, and one that is rejected for its last signature may be sent many
 * times.
 *
 * <p>Signature and message are compared in full, and only valid pairs are cached. A replay of old
 * signatures can at most cause newer ones to be verified again. Any thread.
 */
final class SignatureCachingPublicKey {
  /** The number of valid signatures cached per key: as many as a member signs in two views. */
  static final int REMEMBERED = 8;

  /**
   * The maximum length in bytes of a message whose signature is cached. No statement of the
   * protocol is longer.
   */
  static final int LONGEST_MESSAGE = 256;

  private static final int SIGNATURE_LENGTH = 64;

  /** Verifies a message and a signature of 64 bytes. */
  interface Check extends BiPredicate<Bytes, Bytes> {
    /**
     * Returns a point such that the signature is valid if its R encodes that point, or null if no
     * such shortcut is available.
     */
    default @Nullable EdwardsSum expected(Bytes message, Bytes signature) {
      return null;
    }
  }

  final Check check;

  /** The cached valid signatures, each followed by its message, latest first. Guarded by itself. */
  private final ArrayDeque<Bytes> valid = new ArrayDeque<>(REMEMBERED);

  private final boolean remembers;

  SignatureCachingPublicKey(Check check) {
    this(check, true);
  }

  SignatureCachingPublicKey(Check check, boolean remembers) {
    this.check = check;
    this.remembers = remembers;
  }

  /**
   * Whether this key signed the message.
   *
   * @param signature 64 bytes
   */
  boolean verify(Bytes message, Bytes signature) {
    if (isRemembered(message, signature)) {
      return true;
    }
    if (!check.test(message, signature)) {
      return false;
    }
    remember(message, signature);
    return true;
  }

  boolean isRemembered(Bytes message, Bytes signature) {
    int length = SIGNATURE_LENGTH + message.length();
    synchronized (valid) {
      for (Bytes known : valid) {
        if (known.length() == length
            && known.slice(0, SIGNATURE_LENGTH).equals(signature)
            && known.slice(SIGNATURE_LENGTH, message.length()).equals(message)) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Caches a valid signature with its message. Copies both, since they may be slices of a large
   * frame.
   */
  void remember(Bytes message, Bytes signature) {
    if (!remembers || message.length() > LONGEST_MESSAGE) {
      return;
    }
    Bytes both =
        new CanonicalWriter(SIGNATURE_LENGTH + message.length())
            .raw(signature)
            .raw(message)
            .toBytes();
    synchronized (valid) {
      if (valid.size() == REMEMBERED) {
        valid.removeLast();
      }
      valid.addFirst(both);
    }
  }
}
