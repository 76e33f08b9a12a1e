package io.hotshot4j.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.ethereum.L1Connection;
import io.hotshot4j.ethereum.PaymentOptions;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.PaymentRunner;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.internal.Recipients;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.light.MerklePath;
import io.hotshot4j.settlement.internal.l1.BridgeCreation;
import io.hotshot4j.settlement.internal.l1.Deposits;
import io.hotshot4j.settlement.internal.l1.StateBridgeContract;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * An account on Ethereum (L1) that deposits into a {@link Rollup}'s bridge and claims withdrawals.
 * It waits up to 2 minutes for the account's other pending transactions, and never replaces them.
 * It logs each transaction's hash before sending, and names it in any later exception. It pays at
 * most 500 gwei for gas and writes no file, unless it has other {@link PaymentOptions}. Logs and
 * errors contain neither the secret nor more of the URL than its host and port. Thread-safe;
 * transactions are sent one at a time.
 */
public final class L1Wallet implements AutoCloseable {
  private static final BigInteger GWEI = BigInteger.TEN.pow(9);

  private final L1Client l1;
  private final StateBridgeContract bridge;
  private final Sender sender;

  private L1Wallet(EthereumAddress contract, Payer payer, L1Client l1, PaymentOptions options) {
    this.l1 = l1;
    bridge = new StateBridgeContract(l1, contract);
    sender = Sender.wallet(l1, payer, options);
  }

  /**
   * Returns a wallet, without a request to the provider.
   *
   * @param secret a private key in hex, or a mnemonic, whose first account is used
   * @throws IllegalArgumentException if an argument is null or malformed. A mnemonic's words and
   *     checksum are checked at its first use, because an account that an earlier release derived
   *     from them stays valid if it is in use on L1
   */
  public static L1Wallet connect(URI provider, String bridge, String secret) {
    return connect(Collections.singletonList(provider), bridge, secret);
  }

  /** Like {@link #connect(URI, String, String)}, with failover among several providers. */
  public static L1Wallet connect(List<URI> providers, String bridge, String secret) {
    return connect(providers, bridge, secret, PaymentOptions.defaults());
  }

  /**
   * Like {@link #connect(List, String, String)}, with options such as a file that records payments
   * across crashes, or another limit on the gas price.
   */
  public static L1Wallet connect(
      List<URI> providers, String bridge, String secret, PaymentOptions options) {
    return new L1Wallet(
        EthereumAddress.parse("the bridge", bridge),
        Payer.of(secret),
        L1Client.open(providers),
        options);
  }

  /** Like {@link #connect(URI, String, String)}, over a shared connection. */
  public static L1Wallet connect(L1Connection l1, String bridge, String secret) {
    return connect(l1, bridge, secret, PaymentOptions.defaults());
  }

  /** Like {@link #connect(List, String, String, PaymentOptions)}, over a shared connection. */
  public static L1Wallet connect(
      L1Connection l1, String bridge, String secret, PaymentOptions options) {
    return new L1Wallet(
        EthereumAddress.parse("the bridge", bridge),
        Payer.of(secret),
        L1Client.borrow(l1),
        options);
  }

  /**
   * Returns the account's address, as {@code 0x} and 40 hexadecimal digits.
   *
   * @throws UncheckedIOException if the mnemonic is invalid, or if earlier releases read it
   *     differently and L1 cannot be asked which account is in use
   */
  public String address() {
    try {
      return sender.address().toString();
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  /**
   * Returns the account's balance on L1 in gwei, rounded down, and at most {@link Long#MAX_VALUE}.
   */
  public long balanceGwei() throws IOException {
    return gweiOf(sender.address());
  }

  /** Returns the bridge's balance, like {@link #balanceGwei}. */
  public long bridgeGwei() throws IOException {
    return gweiOf(bridge.address());
  }

  private long gweiOf(EthereumAddress owner) throws IOException {
    BigInteger wei = l1.balance(owner.toString());
    return wei.divide(GWEI).min(BigInteger.valueOf(Long.MAX_VALUE)).longValue();
  }

  /**
   * Returns whether {@link #deposit} is possible now. The bridge must have had its first
   * confirmation, and its time limit (window) must not have passed for confirming a message or, by
   * L1's clock, since the chain's newest state on L1. Claims do not depend on this.
   */
  public boolean isOpen() throws IOException {
    bridge.terms();
    return bridge.isOpen() && !bridge.isOverdue() && Deposits.whyStale(bridge).isEmpty();
  }

  /**
   * Checks that the bridge has this release's code, and that its light client began with the
   * members of this genesis. The provider is trusted only for the chain id and the contract's
   * existence.
   *
   * <p>This does not prove that the network follows the bridge. Genesis members who have since left
   * can create one that passes, open it, and take its deposits. Use only the address that a node
   * which you trust follows.
   *
   * @throws IOException if the bridge is not that network's, or the provider fails
   */
  public void verify(Genesis genesis) throws IOException {
    verify(Membership.of(genesis));
  }

  /**
   * Like {@link #verify(Genesis)}, for a bridge that was deployed in a later epoch.
   *
   * @param first the members of that epoch, from a node or a verifier that you trust
   */
  public void verify(Membership first) throws IOException {
    StateBridgeContract.Terms terms = bridge.terms();
    Hash genesis = first.genesis().hash();
    if (!terms.genesis().equals(genesis)) {
      throw new IOException(
          "the bridge %s belongs to the genesis %s, not %s; do not deposit into it"
              .formatted(bridge.address(), terms.genesis(), genesis));
    }
    BridgeCreation expected =
        terms.code().startingWith(first, terms.bridge().step(), terms.bridge().window());
    if (!expected.bridge().equals(bridge.address())) {
      throw new IOException(
          ("the light client of the bridge %s was not created with this release's code and the"
                  + " members of epoch %s, so its deployer may be able to take the funds; do not"
                  + " deposit, unless it passes with the members of the epoch of its deployment")
              .formatted(bridge.address(), first.epoch()));
    }
  }

  /**
   * Deposits ether, and waits until that is mined. The state machine gets the message when L1 has
   * finalized it. If its handler fails, this account gets a refund to {@linkplain #claim claim}.
   *
   * @param gwei at least 1
   * @param data 1 to 4,096 bytes for the state machine, such as the account to credit
   * @return the index of the message. It is provisional until L1 has finalized the deposit: a
   *     reorganization may change it or remove the deposit, whose nonce this account's next
   *     transaction then takes
   * @throws IOException if the bridge refuses or is not {@linkplain #isOpen open}, or its address
   *     does not prove its code. If the message names a transaction hash that may be mined, call
   *     this method again on this object with the same arguments: that resumes the deposit, and
   *     never makes a second. The same holds after an interrupt. A new wallet knows of it only
   *     through a {@linkplain PaymentOptions#withJournal journal}, and an unchanged balance proves
   *     nothing
   */
  public synchronized long deposit(long gwei, Bytes data) throws IOException, InterruptedException {
    return send(gwei, data, "");
  }

  /**
   * Like {@link #deposit(long, Bytes)}, but all calls with one id make one deposit, and return its
   * index, also after a success. With a {@linkplain PaymentOptions#withJournal journal}, that holds
   * across crashes; without one, for this object.
   *
   * @param id 1 to 256 characters, such as an order's number. It is not sent to L1
   * @throws IllegalArgumentException also if the id has been used with other arguments
   */
  public synchronized long deposit(long gwei, Bytes data, String id)
      throws IOException, InterruptedException {
    return send(gwei, data, PaymentRunner.requireId(id));
  }

  /**
   * Returns whether a deposit with these arguments would resume an earlier one instead of paying
   * again. The id may be empty.
   */
  synchronized boolean resumes(long gwei, Bytes data, String id)
      throws IOException, InterruptedException {
    BigInteger wei = BigInteger.valueOf(gwei).multiply(GWEI);
    return sender.pay(
        id, it -> it.resumes(bridge.address(), StateBridgeContract.deposit(data), wei));
  }

  private long send(long gwei, Bytes data, String id) throws IOException, InterruptedException {
    if (gwei < 1) {
      throw new IllegalArgumentException("a deposit must be at least 1 gwei, not " + gwei);
    }
    if (data.isEmpty() || data.length() > L1Message.MAX_DATA_BYTES) {
      throw new IllegalArgumentException(
          "a deposit's data must have 1 to 4,096 bytes, not " + data.length());
    }
    BigInteger wei = BigInteger.valueOf(gwei).multiply(GWEI);
    return sender.pay(
        id,
        payment ->
            bridge.indexIn(
                Deposits.send(payment, checkedBridge(), StateBridgeContract.deposit(data), wei)));
  }

  /** Returns whether the bridge has paid the withdrawal with the claim's index. */
  public boolean isPaid(Claim claim) throws IOException {
    return bridge.isPaid(claim.withdrawal().index());
  }

  /**
   * Has the bridge pay a withdrawal to its recipient, which need not be this account, and waits
   * until that is mined. It is safe to repeat.
   *
   * @return false if the withdrawal with that index had been paid before
   * @throws IOException if the bridge refuses the claim, or the provider fails
   */
  public synchronized boolean claim(Claim claim) throws IOException, InterruptedException {
    return sender.pay(payment -> claim(payment, claim));
  }

  private boolean claim(PaymentRunner payment, Claim claim)
      throws IOException, InterruptedException {
    if (isPaid(claim)) {
      return false;
    }
    try {
      payment.update(checkedBridge().address(), StateBridgeContract.claim(claim));
      return true;
    } catch (IOException e) {
      if (isPaid(claim)) {
        return false; // Someone else claimed it first.
      }
      throw e;
    }
  }

  EthereumAddress bridge() {
    return bridge.address();
  }

  /**
   * Returns the check for addresses at which funds would be lost. It refuses the bridge's light
   * client, and {@code to} if that is the staking contract.
   */
  Recipients recipients(EthereumAddress to) throws IOException {
    Bytes lightClient = bridge.terms().bridge().lightClient();
    Optional<Bytes> table =
        isStakeTable(to, lightClient) ? Optional.of(to.bytes()) : Optional.empty();
    return new Recipients(() -> Optional.of(lightClient), table);
  }

  /** Returns whether an address has code, other than a delegation by its key under EIP-7702. */
  boolean isContract(EthereumAddress address) throws IOException {
    Bytes code = l1.call("eth_getCode", address.toString(), "latest").bytes();
    return !code.isEmpty() && !code.toHex().startsWith("ef0100");
  }

  /**
   * Returns whether an address is the staking contract ({@code StakeTable}) that uses this light
   * client. No other contract records that address, so this calls the address itself.
   */
  private boolean isStakeTable(EthereumAddress address, Bytes lightClient) throws IOException {
    if (!isContract(address)) {
      return false;
    }
    Contract contract = new Contract(l1, address);
    try {
      contract.read("nextSeal()", 2);
      return contract
          .read("lightClient()", 1)
          .slice(12, EthereumAddress.LENGTH)
          .equals(lightClient);
    } catch (Contract.Refused _) {
      return false;
    }
  }

  /**
   * Calls {@link #verify(Membership)} with each epoch's members, the latest first, and throws if
   * the bridge passes with none.
   */
  void verifyWithAny(EpochHistory epochs) throws IOException {
    bridge.terms(); // Caches the terms, so that no provider can fail below.
    for (Epoch epoch = epochs.latest().epoch(); ; epoch = new Epoch(epoch.value() - 1)) {
      try {
        verify(epochs.membership(epoch).orElseThrow());
        return;
      } catch (IOException | IllegalArgumentException e) {
        // An IllegalArgumentException means that these members have no Ethereum addresses.
        if (epoch.equals(Epoch.FIRST)) {
          throw new IOException(e.getMessage(), e);
        }
      }
    }
  }

  /** Returns whether a claim's Merkle path leads to a root that the bridge has stored. */
  boolean isConfirmed(Claim claim) throws IOException {
    Hash leaf = BlockTree.leafHash(claim.withdrawal().commitment());
    return MerklePath.root(leaf, claim.withdrawal().index(), claim.count(), claim.path())
        .equals(Optional.of(bridge.root(claim.count())));
  }

  private StateBridgeContract checkedBridge() throws IOException {
    bridge.terms();
    bridge.requireCode(); // Ether sent to a bridge lost in a reorganization would be gone.
    return bridge;
  }

  /** Closes the connections. A transaction that has been sent may still be mined. */
  @Override
  public void close() {
    l1.close();
  }
}
