package io.hotshot4j.state.typed;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.internal.Recipients;
import io.hotshot4j.l1.internal.UnspendableAccounts;
import io.hotshot4j.state.internal.typed.EarlierRules;
import io.hotshot4j.state.machine.Store;
import java.util.Optional;

/**
 * A user of a state machine.
 *
 * @param bytes an Ethereum address of 20 bytes, or an Ed25519 key of 32
 */
public record Account(Bytes bytes) {
  private static final int ADDRESS_BYTES = 20;
  private static final int KEY_BYTES = 32;
  private static final Bytes ZERO_ADDRESS = Bytes.wrap(new byte[ADDRESS_BYTES]);

  /** Checks the length. */
  public Account {
    if (bytes.length() != ADDRESS_BYTES && bytes.length() != KEY_BYTES) {
      throw new IllegalArgumentException("an account has 20 or 32 bytes, not " + bytes.length());
    }
  }

  /** Returns the account of the client that has signed a request. */
  public static Account of(PublicKey client) {
    return new Account(client.encoded());
  }

  /** Parses 40 or 64 hex digits, in either case and with an optional {@code 0x}. */
  public static Account parse(String hex) {
    return new Account(Bytes.ofHex(hex));
  }

  /**
   * Parses an account that a person has entered. Unlike {@link #parse}, it checks the EIP-55
   * checksum of an address in mixed case, and refuses plain mistakes, such as zero or a padded
   * address. Later releases may refuse more, so a machine must not call it during execution.
   *
   * @throws IllegalArgumentException with the reason
   */
  public static Account checked(String text) {
    Bytes bytes =
        text.matches("0[xX]\\p{XDigit}{64}")
            ? Bytes.ofHex(text)
            : EthereumAddress.parse(text).bytes();
    Optional<String> objection =
        Recipients.WITHOUT_L1.objectionToAccount(bytes, Optional.empty(), Ed25519.verifier());
    if (objection.isPresent()) {
      throw new IllegalArgumentException(objection.get());
    }
    return new Account(bytes);
  }

  /**
   * Returns the account that a deposit names in its data, by the state rules in force. From version
   * 4 on, an address may be padded to 32 bytes, as by Solidity's {@code abi.encode}.
   *
   * @throws IllegalArgumentException if the data is no account, or one that nobody can control,
   *     such as the bridge. In {@code onL1Message}, this refunds the deposit. Before version 4,
   *     only address zero and invalid keys count as such accounts
   */
  public static Account recipientOf(Store state, L1Message deposit) {
    if (EarlierRules.apply()) {
      return recipientBeforeRules4(deposit.data());
    }
    Account account = new Account(UnspendableAccounts.withoutPadding(deposit.data()));
    Optional<Bytes> bridge = state.l1Position().map(L1Position::inbox);
    Optional<String> objection =
        UnspendableAccounts.objectionTo(account.bytes, bridge, Ed25519.verifier());
    if (objection.isPresent()) {
      throw new IllegalArgumentException(objection.get());
    }
    return account;
  }

  private static Account recipientBeforeRules4(Bytes data) {
    if (data.equals(ZERO_ADDRESS)
        || (data.length() == KEY_BYTES && !Ed25519.verifier().isValidKey(new PublicKey(data)))) {
      throw new IllegalArgumentException(
          "expected an address other than zero, or a valid Ed25519 key");
    }
    return new Account(data);
  }

  /** Returns {@code 0x} and lower-case hex. */
  @Override
  public String toString() {
    return "0x" + bytes.toHex();
  }
}
