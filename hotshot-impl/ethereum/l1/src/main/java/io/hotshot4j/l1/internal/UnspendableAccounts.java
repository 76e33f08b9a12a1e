package io.hotshot4j.l1.internal;

import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import java.util.HexFormat;
import java.util.Optional;

/**
 * The accounts that nobody can control, as state rules version 4 lists them. Execution depends on
 * this list, so it must never change. Add further cases to {@link Recipients}, which is local
 * policy.
 */
public final class UnspendableAccounts {
  private static final int WORD_BYTES = 32;

  /** The prefix of the first 65,536 addresses, where Ethereum puts its precompiled contracts. */
  private static final Bytes RESERVED = Bytes.wrap(new byte[EthereumAddress.LENGTH - 2]);

  /** The zeros with which the ABI pads an address to 32 bytes. */
  private static final Bytes PADDING = Bytes.wrap(new byte[WORD_BYTES - EthereumAddress.LENGTH]);

  private static final Bytes HEX_PREFIX = Bytes.ofUtf8("0x");

  private UnspendableAccounts() {}

  /** Returns why nobody could spend funds credited to an address or a key, if it is listed. */
  public static Optional<String> objectionTo(Bytes account, Optional<Bytes> bridge, Verifier keys) {
    Optional<String> what;
    if (account.length() == EthereumAddress.LENGTH) {
      what = describeAddress(account, bridge);
    } else if (isPadded(account)) {
      what = Optional.of("a padded address; remove the 24 zeros");
    } else {
      // One in 16 numbers or texts is a valid key by chance, so test for those first.
      boolean isKey =
          !startsWith(account, PADDING)
              && !isHexText(account)
              && keys.isValidKey(new PublicKey(account));
      what = isKey ? Optional.empty() : Optional.of("neither an address nor a valid key");
    }
    return what.map(UnspendableAccounts::objection);
  }

  /** Returns the address that {@code abi.encode} has padded, or else the data as it is. */
  public static Bytes withoutPadding(Bytes data) {
    return isLeftPadded(data) ? data.slice(PADDING.length(), EthereumAddress.LENGTH) : data;
  }

  /** Completes a description. The account is not quoted, because it may be a misplaced secret. */
  public static String objection(String what) {
    return "funds for this account would be lost: it is " + what;
  }

  /** Returns what an address of 20 bytes is, if it is listed. */
  static Optional<String> describeAddress(Bytes address, Optional<Bytes> bridge) {
    if (startsWith(address, RESERVED)) {
      return Optional.of("the zero address, or reserved for precompiled contracts");
    } else if (isHexText(address)) {
      return Optional.of("the text of half an address, encoded as bytes");
    }
    return bridge.filter(address::equals).map(_ -> "the bridge");
  }

  static boolean isPadded(Bytes word) {
    return isLeftPadded(word)
        || (word.length() == WORD_BYTES
            && word.slice(EthereumAddress.LENGTH, PADDING.length()).equals(PADDING));
  }

  /** A number below 2^96 also starts with zeros, but is an amount or an id, not an address. */
  private static boolean isLeftPadded(Bytes word) {
    return word.length() == WORD_BYTES
        && startsWith(word, PADDING)
        && word.slice(PADDING.length(), Long.BYTES).toLong() != 0;
  }

  private static boolean isHexText(Bytes bytes) {
    return startsWith(bytes, HEX_PREFIX)
        && bytes.utf8().chars().skip(HEX_PREFIX.length()).allMatch(HexFormat::isHexDigit);
  }

  private static boolean startsWith(Bytes bytes, Bytes prefix) {
    return bytes.length() >= prefix.length() && bytes.slice(0, prefix.length()).equals(prefix);
  }
}
