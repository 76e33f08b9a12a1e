package io.hotshot4j.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.http.RpcErrorException;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.EtherRecipients;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.internal.Recipients;
import io.hotshot4j.l1.internal.UnspendableAccounts;
import io.hotshot4j.settlement.internal.l1.StateBridgeContract;
import java.io.IOException;
import java.util.Optional;

/** Asks L1 whether funds would be lost at an address. Thread-safe. */
record RecipientChecks(StateBridgeContract bridge) {
  private static final String REFUSES = "a contract that refuses ether";

  /** Throws an {@link IllegalArgumentException} if the bridge's payment would be lost there. */
  void requirePayable(EthereumAddress to) throws IOException {
    refuse(known(to).objectionTo(to.bytes(), Optional.of(bridge.address().bytes())));
    if (refusesEther(to)) {
      throw new IllegalArgumentException(
          "a withdrawal to 0x%s would be lost: it is %s".formatted(to.bytes().toHex(), REFUSES));
    }
  }

  /** Throws an {@link IllegalArgumentException} if an account's funds would be lost. */
  void requireAccount(EthereumAddress account) throws IOException {
    refuse(objectionToAccount(account));
  }

  /** Returns why the code at an address makes it a bad account; one request if it has none. */
  Optional<String> objectionToCode(EthereumAddress account) throws IOException {
    return EtherRecipients.hasCode(l1(), account) ? objectionToAccount(account) : Optional.empty();
  }

  private Optional<String> objectionToAccount(EthereumAddress account) throws IOException {
    Optional<Bytes> own = Optional.of(bridge.address().bytes());
    Optional<String> objection =
        known(account).objectionToAccount(account.bytes(), own, Ed25519.verifier());
    return objection.isEmpty() && refusesEther(account)
        ? Optional.of(UnspendableAccounts.objection(REFUSES))
        : objection;
  }

  boolean isContract(EthereumAddress address) throws IOException {
    return EtherRecipients.isContract(l1(), address);
  }

  boolean refusesEther(EthereumAddress address) throws IOException {
    return EtherRecipients.refusesEther(l1(), bridge.address(), address);
  }

  private static void refuse(Optional<String> objection) {
    if (objection.isPresent()) {
      throw new IllegalArgumentException(objection.get());
    }
  }

  /** Returns a check that knows the light client, and {@code to} if it is the staking contract. */
  private Recipients known(EthereumAddress to) throws IOException {
    Bytes lightClient = bridge.terms().bridge().lightClient();
    Optional<Bytes> table =
        isStakeTable(to, lightClient) ? Optional.of(to.bytes()) : Optional.empty();
    return new Recipients(() -> Optional.of(lightClient), table);
  }

  /**
   * Returns whether an address is the staking contract ({@code StakeTable}) that uses this light
   * client. No other contract records that address, so this calls the address itself.
   */
  private boolean isStakeTable(EthereumAddress address, Bytes lightClient) throws IOException {
    if (!isContract(address)) {
      return false;
    }
    Contract contract = new Contract(l1(), address);
    try {
      contract.read("nextSeal()", 2);
      return contract
          .read("lightClient()", 1)
          .slice(12, EthereumAddress.LENGTH)
          .equals(lightClient);
    } catch (Contract.Refused _) {
      return false;
    } catch (RpcErrorException e) {
      if (!e.isExecutionFailure()) {
        throw e;
      }
      return false;
    }
  }

  private Rpc l1() {
    return bridge.contract().provider();
  }
}
