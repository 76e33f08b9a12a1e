package io.hotshot4j.l1.internal;

import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Detects recipient addresses at which ether would be lost. The result may differ between nodes and
 * releases, so execution must never depend on it. Thread-safe.
 *
 * @param lightClient the address of the bridge's light client contract, once this node has read it
 *     from L1
 * @param stakeTable the address of the stake table contract that this node follows
 */
public record Recipients(Supplier<Optional<Bytes>> lightClient, Optional<Bytes> stakeTable) {
  /** The checks for a node that does not read L1, and so knows no light client or stake table. */
  public static final Recipients WITHOUT_L1 = new Recipients(Optional::empty, Optional.empty());

  /** The prefix of the first 65,536 addresses, where Ethereum puts its precompiled contracts. */
  private static final Bytes RESERVED = Bytes.wrap(new byte[EthereumAddress.LENGTH - 2]);

  /** The zeros with which the ABI pads an address to 32 bytes. */
  private static final Bytes PADDING = Bytes.wrap(new byte[12]);

  /**
   * Returns why ether withdrawn to this L1 address would be lost, or empty if no reason is known.
   */
  public Optional<String> objectionTo(Bytes to, Optional<Bytes> bridge) {
    return describe(to, bridge)
        .map(what -> "a withdrawal to 0x%s would be lost: it is %s".formatted(to.toHex(), what));
  }

  /** Returns why nobody could spend funds credited to an address or a key, if that is evident. */
  public Optional<String> objectionToAccount(Bytes account, Optional<Bytes> bridge, Verifier keys) {
    Optional<String> what;
    if (account.length() == EthereumAddress.LENGTH) {
      what = describe(account, bridge);
    } else if (isPadded(account)) {
      what = Optional.of("a padded address; remove the 24 zeros");
    } else {
      what =
          Optional.of("neither an address nor a valid key")
              .filter(_ -> !keys.isValidKey(new PublicKey(account)));
    }
    // The account is not quoted, because it may be a private key in the wrong place.
    return what.map("funds for this account would be lost: it is "::concat);
  }

  /**
   * Returns whether {@code word} looks like a 20-byte address padded to 32 bytes with zeros on
   * either side. A small number, which also starts with zeros, does not count.
   */
  public static boolean isPadded(Bytes word) {
    return word.length() == 32
        && (word.slice(0, 12).equals(PADDING) && word.slice(12, Long.BYTES).toLong() != 0
            || word.slice(20, 12).equals(PADDING));
  }

  private Optional<String> describe(Bytes to, Optional<Bytes> bridge) {
    Optional<Bytes> address = Optional.of(to);
    if (to.length() != EthereumAddress.LENGTH) {
      return Optional.of("not an address of 20 bytes");
    } else if (to.slice(0, RESERVED.length()).equals(RESERVED)) {
      return Optional.of("the zero address, or reserved for precompiled contracts");
    } else if (to.utf8().matches("0x\\p{XDigit}+")) {
      return Optional.of("the text of half an address, encoded as bytes");
    } else if (address.equals(bridge)) {
      return Optional.of("the bridge");
    } else if (address.equals(lightClient.get())) {
      return Optional.of("the light client");
    }
    return Optional.of("the stake table").filter(_ -> address.equals(stakeTable));
  }
}
