package io.hotshot4j.ethereum.internal.types;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The 20-byte address of an account or contract. */
public record EthereumAddress(Bytes bytes) implements Comparable<EthereumAddress> {
  /** The length of an address, in bytes. */
  public static final int LENGTH = 20;

  /** The zero address. */
  public static final EthereumAddress ZERO = new EthereumAddress(Bytes.wrap(new byte[LENGTH]));

  /** Creates an address; throws {@link IllegalArgumentException} unless it has 20 bytes. */
  public EthereumAddress {
    if (bytes.length() != LENGTH) {
      throw new IllegalArgumentException("an address must be 20 bytes, not " + bytes.length());
    }
  }

  /**
   * Parses {@code 0x} and 40 hex digits. Mixed-case input must have a valid EIP-55 checksum.
   *
   * @throws IllegalArgumentException if the format or the checksum is wrong
   */
  public static EthereumAddress parse(String text) {
    return parse("an account or contract", text);
  }

  /**
   * Parses an address like {@link #parse(String)}, but also rejects null, as from an unset
   * environment variable. {@code what} names the argument in that error message.
   */
  public static EthereumAddress parse(String what, @Nullable String text) {
    if (text == null) {
      throw new IllegalArgumentException(
          what + " is null; give its address as 0x and 40 hex digits");
    }
    if (!text.matches("0[xX][0-9a-fA-F]{40}")) {
      // Quote only a short word or something like an address. Any other text may be a misplaced
      // key, mnemonic or URL.
      boolean isHarmless = text.strip().matches("\\S{0,16}|0[xX]\\S{0,44}|\\p{XDigit}{38,42}");
      String shown = isHarmless ? "'" + text + "'" : "a text of " + text.length() + " characters";
      throw new IllegalArgumentException(
          shown + " is not an address: expected 0x and 40 hex digits");
    }
    EthereumAddress address = new EthereumAddress(Bytes.ofHex(text));
    String digits = text.substring(2);
    boolean mixed =
        !digits.equals(digits.toLowerCase(Locale.ROOT))
            && !digits.equals(digits.toUpperCase(Locale.ROOT));
    if (mixed && !address.toString().substring(2).equals(digits)) {
      throw new IllegalArgumentException(
          "'" + text + "' has an invalid EIP-55 checksum; check it for typos");
    }
    return address;
  }

  /** Returns the address of the contract that this account deploys with a nonce. */
  public EthereumAddress created(long nonce) {
    Bytes encoded = new RlpWriter().list(items -> items.bytes(bytes).number(nonce)).toBytes();
    return new EthereumAddress(Bytes.wrap(Keccak.hash(encoded).toByteArray()).slice(12, LENGTH));
  }

  /** Returns the address of a public key, given its uncompressed coordinates. */
  public static EthereumAddress ofPublicKey(Bytes coordinates) {
    byte[] hash = Keccak.hash(coordinates).toByteArray();
    return new EthereumAddress(Bytes.wrap(hash, Hash.LENGTH - LENGTH, LENGTH));
  }

  @Override
  public int compareTo(EthereumAddress other) {
    return bytes.compareTo(other.bytes);
  }

  /** Returns {@code 0x} and 40 hex digits, with the EIP-55 checksum. */
  @Override
  public String toString() {
    String digits = bytes.toHex();
    String hash = Keccak.hash(Bytes.ofUtf8(digits)).toString().substring(2);
    StringBuilder text = new StringBuilder("0x");
    for (int i = 0; i < digits.length(); i++) {
      char digit = digits.charAt(i);
      text.append(hash.charAt(i) >= '8' ? Character.toUpperCase(digit) : digit);
    }
    return text.toString();
  }
}
