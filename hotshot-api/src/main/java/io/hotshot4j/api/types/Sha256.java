package io.hotshot4j.api.types;

import java.security.DigestException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** SHA-256 from the JDK, whose intrinsic is several times faster than pure Java. */
public final class Sha256 {
  private static final ThreadLocal<MessageDigest> DIGEST = ThreadLocal.withInitial(Sha256::create);

  private Sha256() {}

  /** Returns the calling thread's digest, reset. Do not keep it across calls. */
  public static MessageDigest digest() {
    MessageDigest digest = DIGEST.get();
    digest.reset();
    return digest;
  }

  /** Returns the hash of these bytes. */
  public static Hash hash(Bytes bytes) {
    MessageDigest digest = digest();
    bytes.updateDigest(digest);
    return finish(digest);
  }

  /** Completes a digest obtained from {@link #digest} and returns the hash. */
  public static Hash finish(MessageDigest digest) {
    return Hash.read(digest.digest(), 0);
  }

  /** Completes a digest and writes the hash into an array, without allocating. */
  public static void finishInto(MessageDigest digest, byte[] target, int offset) {
    try {
      digest.digest(target, offset, Hash.LENGTH);
    } catch (DigestException e) {
      throw new IllegalStateException(
          "cannot write 32 bytes at offset " + offset + " of " + target.length, e);
    }
  }

  private static MessageDigest create() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("this Java platform lacks SHA-256", e);
    }
  }
}
