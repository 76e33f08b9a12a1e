package io.hotshot4j.rollup;

import io.hotshot4j.ethereum.internal.l1.L1Header;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.ethereum.internal.l1.PaymentRunner;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.settlement.internal.l1.StateBridgeContract;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Gets an account's ether back from the bridge of a rollup that has halted for good. It needs no
 * running node. {@link L1Wallet#exit()} returns one, whose account pays the gas. Thread-safe.
 */
public final class BridgeExit {
  private final StateBridgeContract bridge;
  private final Sender sender;
  private final Optional<EthereumAddress> otherOwner;
  private final BridgeFlags flags;

  /**
   * The state of a bridge's exit in L1's latest block.
   *
   * @param hasExit false if the bridge can never be frozen
   * @param canFreeze whether it is not frozen, but anyone can freeze it now
   * @param freezableAt the time after which anyone can freeze it, unless a newer state is confirmed
   *     first; empty if it has no exit, has not opened, or is frozen
   */
  public record Status(
      boolean hasExit, boolean isFrozen, boolean canFreeze, Optional<Instant> freezableAt) {}

  /**
   * Ether of one account.
   *
   * @param balanceGwei its balance in the last confirmed state
   * @param depositGwei the sum of its deposits that this state has not received
   * @param claims its settled withdrawals, the largest first; at most 100
   */
  public record Funds(long balanceGwei, long depositGwei, List<Claim> claims) {
    /** Makes an immutable copy of the list. */
    public Funds {
      claims = List.copyOf(claims);
    }

    /** Returns the sum of the withdrawals. */
    public long withdrawalGwei() {
      return claims.stream().mapToLong(it -> it.withdrawal().gwei()).sum();
    }

    /** Returns the sum of all three parts. */
    public long totalGwei() {
      return balanceGwei + depositGwei + withdrawalGwei();
    }
  }

  BridgeExit(StateBridgeContract bridge, Sender sender, Optional<EthereumAddress> otherOwner) {
    this.bridge = bridge;
    this.sender = sender;
    this.otherOwner = otherOwner;
    this.flags = new BridgeFlags(bridge.contract());
  }

  /** Returns whether and when the bridge can be frozen. */
  public Status status() throws IOException {
    boolean hasExit = bridge.terms().exit().isPresent();
    if (!hasExit || bridge.isFrozen()) {
      return new Status(hasExit, hasExit, false, Optional.empty());
    }
    long now = L1Header.read(bridge.contract().provider(), "latest").timeSeconds();
    Optional<Instant> at = bridge.freezableAt();
    return new Status(true, false, at.filter(it -> now > it.getEpochSecond()).isPresent(), at);
  }

  /**
   * Freezes the bridge for good, and waits until L1 has finalized that. It then takes no deposits
   * and no newer state, so the proofs that are written afterwards stay valid.
   *
   * @return false if an earlier call or somebody else has frozen it
   * @throws IOException if it has no exit or cannot be frozen yet, or the provider fails
   */
  public boolean freeze() throws IOException, InterruptedException {
    return sender.payFinally("", this::freeze);
  }

  boolean freeze(PaymentRunner payment) throws IOException, InterruptedException {
    requireHalted();
    return payment.ensure(flags.frozen(), StateBridgeContract.freeze());
  }

  /**
   * Returns what the bridge has not paid of the account's ether in a finalized block. It pays
   * nothing. Until the bridge is frozen, a newer state can change the result.
   *
   * @throws IOException if the bridge has no exit, the proofs are invalid or for another anchor, or
   *     the provider fails
   */
  public Funds due(ExitProofs proofs) throws IOException {
    requireExit();
    return due(VerifiedProofs.read(proofs, bridge, owner()));
  }

  private Funds due(VerifiedProofs proofs) throws IOException {
    long deposits = 0;
    for (MessageQueue.Entry each : deposits()) {
      deposits += flags.refunded(each.index()).isSetFinally() ? 0 : each.gwei();
    }
    long balance = proofs.gwei();
    if (!flags.escaped(owner()).isSet()) {
      balance = Math.min(balance, bridge.held());
    } else if (flags.escaped(owner()).isFinal()) {
      balance = 0;
    }
    return new Funds(balance, deposits, proofs.claims());
  }

  /**
   * Has the bridge pay all that is {@linkplain #due due} to the account, and waits until L1 has
   * finalized that. It checks the proofs before it pays any gas, and {@linkplain #freeze() freezes}
   * the bridge if that is needed. It is safe to repeat, also after a failure or on another machine.
   *
   * <p>Anyone can make tiny withdrawals to an account. So beyond the 16 largest, one call claims
   * only those that are worth their gas, and at most 100. Repeat it for the next ones.
   *
   * @return what this call has had paid
   * @throws IOException as {@link #freeze()} and {@link #due} do
   * @throws IllegalArgumentException if the account has code that refuses ether
   */
  public Funds recover(ExitProofs proofs) throws IOException, InterruptedException {
    if (new RecipientChecks(bridge).refusesEther(owner())) {
      throw new IllegalArgumentException(
          "%s has code that refuses ether, so its owner must name another recipient"
              .formatted(owner()));
    }
    return recover(proofs, Optional.empty());
  }

  /**
   * Like {@link #recover}, but has the ether paid to another address.
   *
   * @throws IllegalArgumentException if the address is malformed, the ether would be lost there, or
   *     the wallet's account does not own it
   */
  public Funds recoverTo(ExitProofs proofs, String recipient)
      throws IOException, InterruptedException {
    EthereumAddress to = EthereumAddress.parse("the recipient", recipient);
    if (!owner().equals(sender.address())) {
      throw new IllegalArgumentException("only the owner of the ether can name another recipient");
    }
    new RecipientChecks(bridge).requirePayable(to);
    return recover(proofs, Optional.of(to));
  }

  private Funds recover(ExitProofs files, Optional<EthereumAddress> to)
      throws IOException, InterruptedException {
    requireHalted();
    VerifiedProofs proofs = VerifiedProofs.read(files, bridge, owner());
    Funds due = due(proofs);
    return due.totalGwei() == 0
        ? due
        : sender.payFinally("", new ExitPayments(this, bridge, proofs, due, to));
  }

  /** Returns the account's deposits that the last confirmed state has not received. */
  List<MessageQueue.Entry> deposits() throws IOException {
    long first = bridge.next();
    return bridge.sentBy(owner(), first, bridge.contract().provider().head()).stream()
        .filter(it -> it.gwei() > 0)
        .toList();
  }

  EthereumAddress owner() throws IOException {
    return otherOwner.isPresent() ? otherOwner.get() : sender.address();
  }

  private void requireExit() throws IOException {
    if (bridge.terms().exit().isEmpty()) {
      throw new IOException(
          "the bridge %s has no exit, so it cannot be frozen. It pays only withdrawals that its chain has made"
              .formatted(bridge.address()));
    }
  }

  /** Throws unless the bridge is frozen or can be. */
  private void requireHalted() throws IOException {
    requireExit();
    Status status = status();
    if (!status.isFrozen() && !status.canFreeze()) {
      throw new IOException(
          status.freezableAt().isEmpty()
              ? "the bridge has never opened, so it has taken no deposit"
              : ("the bridge is not frozen, and cannot be frozen until after %s. Each confirmed"
                      + " state postpones that; while the chain runs, withdraw there")
                  .formatted(status.freezableAt().get()));
    }
  }
}
