package io.hotshot4j.runtimesim.internal.l1;

import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.settlement.types.FinalizedState;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The accounts and contracts after a block. Only {@link ModelL1#setBalance} changes it. */
public final class Ledger {
  /** The values of a bridge's views with these names. */
  public record Exit(
      boolean isFrozen, long anchorHeight, long anchorTime, long freezableAt, long held) {}

  /** A withdrawal, refund or balance that a bridge has paid. */
  public record Payment(long index, EthereumAddress to, long gwei) {}

  /** The {@code gain} is what transactions have added to the balance, and may be negative. */
  private record Account(long nonce, BigInteger gain, BigInteger fees) {}

  private static final Account UNUSED = new Account(0, BigInteger.ZERO, BigInteger.ZERO);

  /** The ether from outside, which all ledgers share so that no reorganization removes it. */
  private final Map<EthereumAddress, BigInteger> grants;

  private final Map<EthereumAddress, Account> accounts;
  private final Map<EthereumAddress, ModelContract> contracts;

  Ledger() {
    this(new ConcurrentHashMap<>(), Map.of(), Map.of());
  }

  private Ledger(
      Map<EthereumAddress, BigInteger> grants,
      Map<EthereumAddress, Account> accounts,
      Map<EthereumAddress, ModelContract> contracts) {
    this.grants = grants;
    this.accounts = accounts;
    this.contracts = contracts;
  }

  /** Returns the wei of an account or contract. */
  public BigInteger balance(EthereumAddress owner) {
    return account(owner)
        .gain()
        .add(grants.getOrDefault(owner, BigInteger.ZERO))
        .max(BigInteger.ZERO);
  }

  /** Returns the wei that an account has spent on gas. */
  public BigInteger fees(EthereumAddress owner) {
    return account(owner).fees();
  }

  /** Returns the claims that a bridge has paid, in order, and then what it has paid as an exit. */
  public List<Payment> payments(EthereumAddress bridge) {
    if (contract(bridge) instanceof ModelBridgeV2 it) {
      return Stream.of(it.payments, it.refunds, it.escapes).flatMap(List::stream).toList();
    }
    return contract(bridge) instanceof ModelBridge it ? it.payments : List.of();
  }

  /** Returns a bridge's anchor and freeze, unless it is of the first version. */
  public Optional<Exit> exit(EthereumAddress bridge) {
    return contract(bridge) instanceof ModelBridgeV2 it
        ? Optional.of(
            new Exit(it.isFrozen, it.anchorHeight, it.anchorTime, it.freezableAt(), it.held))
        : Optional.empty();
  }

  /** Returns a bridge's deposits and other messages. */
  public List<L1Message> messages(EthereumAddress bridge) {
    return contract(bridge) instanceof ModelQueue it ? it.messages() : List.of();
  }

  /** Returns all states that a light client, or that of a bridge, has accepted. */
  public List<FinalizedState> states(EthereumAddress contract) {
    EthereumAddress lightClient =
        contract(contract) instanceof ModelQueue queue ? queue.lightClient : contract;
    return contract(lightClient) instanceof ModelLightClient it ? it.states : List.of();
  }

  /** Returns the highest number of withdrawals that a bridge has confirmed. */
  public long withdrawals(EthereumAddress bridge) {
    return contract(bridge) instanceof ModelBridge it ? it.withdrawals : 0;
  }

  /** Returns the index of a bridge's first unconfirmed message. */
  public long next(EthereumAddress bridge) {
    return contract(bridge) instanceof ModelQueue it ? it.next : 0;
  }

  /** Returns whether a bridge has opened. */
  public boolean isOpen(EthereumAddress bridge) {
    return contract(bridge) instanceof ModelBridge it ? it.isOpen : next(bridge) > 0;
  }

  @Nullable ModelContract contract(EthereumAddress address) {
    return contracts.get(address);
  }

  long nonce(EthereumAddress owner) {
    return account(owner).nonce();
  }

  void setBalance(EthereumAddress owner, BigInteger wei) {
    grants.put(owner, wei.subtract(account(owner).gain()));
  }

  Ledger with(EthereumAddress address, ModelContract contract) {
    return new Ledger(grants, accounts, ModelContract.with(contracts, address, contract));
  }

  Ledger transfer(EthereumAddress from, EthereumAddress to, BigInteger wei) {
    return wei.signum() == 0
        ? this
        : add(from, 0, wei.negate(), BigInteger.ZERO).add(to, 0, wei, BigInteger.ZERO);
  }

  /** Uses up a nonce, and burns a fee. */
  Ledger charge(EthereumAddress sender, BigInteger fee) {
    return add(sender, 1, fee.negate(), fee);
  }

  private Ledger add(EthereumAddress owner, int nonces, BigInteger wei, BigInteger fee) {
    Account old = account(owner);
    Account changed = new Account(old.nonce() + nonces, old.gain().add(wei), old.fees().add(fee));
    return new Ledger(grants, ModelContract.with(accounts, owner, changed), contracts);
  }

  private Account account(EthereumAddress owner) {
    return accounts.getOrDefault(owner, UNUSED);
  }
}
