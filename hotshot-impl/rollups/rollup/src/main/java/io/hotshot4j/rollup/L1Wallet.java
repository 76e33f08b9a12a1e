package io.hotshot4j.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.ethereum.L1Connection;
import io.hotshot4j.ethereum.PaymentOptions;
import io.hotshot4j.ethereum.internal.l1.Deposit;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.ParentChain;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.PaymentRunner;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.Claim;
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
 * An account on Ethereum (L1) that deposits into a {@link Rollup}'s bridge, claims withdrawals, and
 * {@linkplain #exit() leaves} a chain that has halted. It waits up to 2 minutes for the account's
 * other pending transactions, and never replaces them. It logs each transaction's hash before
 * sending, and names it in any later exception. It pays at most 500 gwei for gas and writes no
 * file, unless it has other {@link PaymentOptions}. Logs and errors contain neither the secret nor
 * more of the URL than its host and port. Thread-safe; transactions are sent one at a time.
 *
 * <p>A method that pays returns, or reports a revert or a cancellation, only once L1 has finalized
 * that outcome, which takes 13 to 19 minutes on Ethereum. Other threads can pay in the meantime.
 */
public final class L1Wallet implements AutoCloseable {
  private final L1Client l1;
  private final StateBridgeContract bridge;
  private final Sender sender;
  private final BridgeFlags flags;

  private L1Wallet(EthereumAddress contract, Payer payer, L1Client l1, PaymentOptions options) {
    this.l1 = l1;
    bridge = new StateBridgeContract(l1, contract);
    sender = Sender.wallet(l1, payer, options);
    flags = new BridgeFlags(bridge.contract());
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
    return wei.divide(Deposit.GWEI).min(BigInteger.valueOf(Long.MAX_VALUE)).longValue();
  }

  /**
   * Returns whether {@link #deposit} is possible now. The bridge must have had its first
   * confirmation, and its time limit (window) must not have passed for confirming a message or, by
   * L1's clock, since the chain's newest state on L1. Nor may it be frozen, or ready to be. Claims
   * do not depend on this.
   */
  public boolean isOpen() throws IOException {
    BridgeExit.Status exit = exit().status();
    return !exit.isFrozen()
        && !exit.canFreeze()
        && bridge.isOpen()
        && !bridge.isOverdue()
        && Deposits.whyStale(bridge).isEmpty();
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
    ParentChain.requireNamedBy(l1, first.genesis());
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
   * Deposits ether, and waits until L1 has finalized that. The state machine then gets the message.
   * If its handler fails, this account gets a refund to {@linkplain #claim claim}.
   *
   * @param gwei at least 1
   * @param data 1 to 4,096 bytes for the state machine, such as the account to credit
   * @return the index of the message, which no longer changes
   * @throws IOException if the bridge refuses or is not {@linkplain #isOpen open}, or its address
   *     does not prove its code. If the message names a transaction hash, call this method again on
   *     this object with the same arguments: that resumes the deposit, and never makes a second.
   *     The same holds after an interrupt. A new wallet knows of it only through a {@linkplain
   *     PaymentOptions#withJournal journal}, and an unchanged balance proves nothing
   */
  public long deposit(long gwei, Bytes data) throws IOException, InterruptedException {
    return deposits().make(gwei, data, "", () -> {});
  }

  /**
   * Like {@link #deposit(long, Bytes)}, but all calls with one id make one deposit, and return its
   * index, also after a success or a crash. A bridge that takes ids also keeps that promise if the
   * journal is lost, or on another machine.
   *
   * @param id 1 to 256 characters, such as an order's number. Its hash may become public on L1
   * @throws IllegalArgumentException also if the id has been used with other arguments
   * @throws IllegalStateException if there is no {@linkplain PaymentOptions#withJournal journal}
   */
  public long deposit(long gwei, Bytes data, String id) throws IOException, InterruptedException {
    return deposits().make(gwei, data, PaymentRunner.requireId(id), () -> {});
  }

  /**
   * Returns whether the bridge has paid the withdrawal with the claim's index, in a block that L1
   * has finalized.
   */
  public boolean isPaid(Claim claim) throws IOException {
    return flags.paid(claim).isSetFinally();
  }

  /**
   * Has the bridge pay a withdrawal to its recipient, which need not be this account, and waits
   * until L1 has finalized that. It is safe to repeat.
   *
   * @return false if the withdrawal with that index was paid by an earlier call or by somebody else
   * @throws IOException if the bridge refuses the claim, or the provider fails
   */
  public boolean claim(Claim claim) throws IOException, InterruptedException {
    return sender.payFinally(
        "",
        payment -> {
          bridge.terms();
          return payment.ensure(flags.paid(claim), StateBridgeContract.claim(claim));
        });
  }

  /** Returns the way to get this account's ether back if the chain has halted for good. */
  public BridgeExit exit() {
    return new BridgeExit(bridge, sender, Optional.empty());
  }

  /**
   * Like {@link #exit()}, for the ether of another account, such as a contract wallet. This account
   * pays only the gas.
   *
   * @throws IllegalArgumentException if the address is malformed
   */
  public BridgeExit exit(String owner) {
    return new BridgeExit(bridge, sender, Optional.of(EthereumAddress.parse("the owner", owner)));
  }

  EthereumAddress bridge() {
    return bridge.address();
  }

  L1Client provider() {
    return l1;
  }

  BridgeDeposits deposits() {
    return new BridgeDeposits(bridge, sender);
  }

  RecipientChecks recipients() {
    return new RecipientChecks(bridge);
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
    return ClaimSearch.rootOf(claim).equals(Optional.of(bridge.root(claim.count())));
  }

  /** Closes the connections. A transaction that has been sent may still be mined. */
  @Override
  public void close() {
    l1.close();
  }
}
