package io.hotshot4j.api.types;

/**
 * An encoded signature by one key.
 *
 * @param encoded the scheme's encoding; for Ed25519, the 64 bytes defined by RFC 8032
 */
public record Signature(Bytes encoded) {
  /** The maximum length of a signature in any scheme. */
  public static final int MAX_LENGTH = 256;

  /** Checks the length. */
  public Signature {
    if (encoded.length() > MAX_LENGTH) {
      throw new IllegalArgumentException(
          "a signature must have at most " + MAX_LENGTH + " bytes, not " + encoded.length());
    }
  }
}
