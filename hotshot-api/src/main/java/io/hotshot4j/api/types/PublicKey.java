package io.hotshot4j.api.types;

import io.hotshot4j.transport.PeerId;

/**
 * An encoded public key of at most {@link PeerId#MAX_LENGTH} bytes. The network's crypto suite
 * determines the scheme.
 *
 * @param encoded the scheme's encoding; for Ed25519, the 32 bytes defined by RFC 8032
 */
public record PublicKey(Bytes encoded) implements Comparable<PublicKey> {
  /** Checks the length. */
  public PublicKey {
    if (encoded.isEmpty() || encoded.length() > PeerId.MAX_LENGTH) {
      throw new IllegalArgumentException(
          "a public key must have 1 to " + PeerId.MAX_LENGTH + " bytes, not " + encoded.length());
    }
  }

  /**
   * Parses hex digits as printed by {@link #toString}, in either case and with an optional {@code
   * 0x}. Only a verifier can tell whether the key is valid in its scheme.
   *
   * @throws IllegalArgumentException if the text has another form
   */
  public static PublicKey parse(String hex) {
    try {
      return new PublicKey(Bytes.ofHex(hex.strip()));
    } catch (IllegalArgumentException e) {
      // The message omits the input, in case it is a private key.
      throw new IllegalArgumentException(
          "a public key must be 1 to %s pairs of hex digits (32 for Ed25519): %s"
              .formatted(PeerId.MAX_LENGTH, e.getMessage()),
          e);
    }
  }

  /** Returns the transport identity of the peer with this key. */
  public PeerId toPeerId() {
    return PeerId.of(encoded.toByteArray());
  }

  @Override
  public int compareTo(PublicKey other) {
    return encoded.compareTo(other.encoded);
  }

  /** Returns lower-case hex without prefix. */
  @Override
  public String toString() {
    return encoded.toHex();
  }
}
