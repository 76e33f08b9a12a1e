package io.hotshot4j.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.ethereum.L1Connection;
import io.hotshot4j.ethereum.PaymentOptions;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.ethereum.internal.l1.ParentChain;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.settlement.internal.l1.BridgeCreation;
import io.hotshot4j.settlement.internal.l1.BridgeKind;
import io.hotshot4j.settlement.internal.l1.ExitTerms;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Counters;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Deploys the bridge and the light client of a {@link Rollup}. It needs either {@link #balances} or
 * {@link #withoutExit}. All settings but {@link #payments} are permanent, and determine the
 * bridge's address. Not thread-safe.
 *
 * <pre>{@code
 * String bridge = Rollup.deployment(genesis).balances(CASH).deploy(provider, payer);
 * }</pre>
 */
public final class Deployment {
  /** With this step, members agree on a block even if L1 finalizes one each second. */
  private static final long STEP = 4;

  private final Membership first;
  private Optional<Bytes> balances = Optional.empty();
  private boolean isWithoutExit;
  private Optional<Duration> delay = Optional.empty();
  private long step = STEP;
  private Duration window = MessageQueue.WINDOW;
  private PaymentOptions payments = PaymentOptions.defaults();

  Deployment(Membership first) {
    this.first = first;
  }

  /**
   * Gives the bridge an exit: if the chain halts for the {@link #delay}, each Ethereum address can
   * take its entry in this table out of the bridge.
   *
   * @param gwei must hold all ether of each user, in gwei, in every version of the machine
   */
  public Deployment balances(Counters<Account> gwei) {
    balances = Optional.of(gwei.storePrefix());
    isWithoutExit = false;
    return this;
  }

  /** Gives the bridge no exit, so that its ether stays locked if the chain halts for good. */
  public Deployment withoutExit() {
    balances = Optional.empty();
    isWithoutExit = true;
    return this;
  }

  /**
   * Sets how long a state or a message must be unconfirmed before anyone can freeze the bridge,
   * which ends the rollup (default 30 days). Nodes refuse calls from half of it on.
   *
   * @throws IllegalArgumentException unless it is 14 to 180 days
   */
  public Deployment delay(Duration time) {
    delay = Optional.of(ExitTerms.requireDelay(time));
    return this;
  }

  /**
   * Has members read up to L1 blocks whose numbers are multiples of this (default 4).
   *
   * @throws IllegalArgumentException unless it is 1 to 1,024
   */
  public Deployment step(long blocks) {
    step = MessageQueue.requireStep(blocks);
    return this;
  }

  /**
   * Sets how old the newest state on L1, or an unconfirmed message, may be before the bridge
   * refuses deposits (default 12 hours).
   *
   * @throws IllegalArgumentException unless it is 1 s to 30 days
   */
  public Deployment window(Duration time) {
    window = MessageQueue.requireWindow(time);
    return this;
  }

  /** Sets the options for paying, such as a journal or a limit on the gas price. */
  public Deployment payments(PaymentOptions options) {
    payments = Objects.requireNonNull(options, "options");
    return this;
  }

  /**
   * Deploys both contracts, unless they exist, and waits until they are mined. Anyone may do this,
   * with the same result.
   *
   * @param payer as for {@link Rollup.Builder#payer}
   * @return the bridge's address
   * @throws IOException also if the genesis names another L1
   * @throws IllegalStateException without {@link #balances} or {@link #withoutExit}, or if a bridge
   *     without an exit has a {@link #delay}
   */
  public String deploy(URI provider, String payer) throws IOException, InterruptedException {
    return deploy(Collections.singletonList(provider), payer);
  }

  /** Like {@link #deploy(URI, String)}, failing over among providers. */
  public String deploy(List<URI> providers, String payer) throws IOException, InterruptedException {
    try (L1Client l1 = L1Client.open(providers)) {
      return deploy(l1, payer);
    }
  }

  /** Like {@link #deploy(URI, String)}, over a shared connection. */
  public String deploy(L1Connection connection, String payer)
      throws IOException, InterruptedException {
    Optional<ExitTerms> exit = exit();
    Payer account = Payer.of(payer);
    try (L1Client l1 = L1Client.borrow(connection)) {
      ParentChain.requireNamedBy(l1, first.genesis());
      BridgeCreation contracts =
          BridgeKind.state(l1.call("eth_chainId").counter(), exit)
              .startingWith(first, step, window);
      return Sender.wallet(l1, account, payments)
          .pay(payment -> {
            contracts.create(payment);
            return contracts.bridge().toString();
          });
    }
  }

  private Optional<ExitTerms> exit() {
    if (balances.isEmpty() && !isWithoutExit) {
      throw new IllegalStateException(
          "name the table that holds the users' ether with balances(table), so that they can leave"
              + " if the chain halts, or call withoutExit()");
    }
    if (isWithoutExit && delay.isPresent()) {
      throw new IllegalStateException("a bridge without an exit has no delay; remove one of them");
    }
    return balances.map(prefix -> new ExitTerms(delay.orElse(ExitTerms.DELAY), prefix));
  }
}
