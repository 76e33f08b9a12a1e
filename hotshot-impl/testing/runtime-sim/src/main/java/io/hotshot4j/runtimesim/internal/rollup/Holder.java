package io.hotshot4j.runtimesim.internal.rollup;

import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.Withdrawal;
import io.hotshot4j.rollup.Rollup;
import io.hotshot4j.runtimesim.internal.l1.Ledger;
import io.hotshot4j.runtimesim.kit.SimScheduler;
import io.hotshot4j.settlement.internal.l1.StateBridgeContract;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.request.RequestException;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Has funds on the rollup, and withdraws and claims them at any node. */
abstract sealed class Holder permits User, ContractWallet {
  /** How long a request is valid, and how long its answer is awaited. */
  static final Duration LIFETIME = Duration.ofSeconds(40);

  /** The most unpaid claims of a page that it leaves to its wallet. */
  private static final int CLAIMS_IN_TURN = 4;

  final World world;
  final Dice dice;
  final Workload.Wallet account;

  /** The sender of its deposits. It withdraws to the address of its {@link #account}. */
  final EthereumAddress address;

  final Client client;
  String trouble = "none";

  private final Set<Claim> claims = new LinkedHashSet<>();

  /** This holder's entries in a node's state. */
  private record Funds(long delivered, Optional<Transaction> exit, List<Withdrawal> withdrawals) {}

  Holder(World world, Workload.Wallet account, EthereumAddress address, Client client) {
    this.world = world;
    this.account = account;
    this.address = address;
    this.client = client;
    dice = world.dice.split();
  }

  /** Acts at random until told to stop, and returns when none of its requests can run any more. */
  abstract void act(BooleanSupplier isOver) throws InterruptedException;

  /** Deposits, and does not wait for the outcome. */
  abstract void depositWithoutClient();

  /** Makes a call, and returns whether the next one may follow at once. */
  abstract boolean call(Transaction call) throws InterruptedException;

  final boolean call(Optional<Transaction> call) throws InterruptedException {
    return call.isPresent() && call(call.get());
  }

  /** Returns whether its account on the rollup is its address, and not an Ed25519 key. */
  final boolean isEthereum() {
    return account.key().encoded().equals(address.bytes());
  }

  /** Waits for its next turn, and returns false if there is none. */
  final boolean awaitTurn(long mostSeconds, BooleanSupplier isOver) throws InterruptedException {
    boolean isTold = world.within(world.seconds(1, mostSeconds), isOver);
    while (world.isIdle && !isTold) {
      isTold = world.within(Duration.ofMinutes(1), isOver);
    }
    return !isTold;
  }

  final void withdraw() throws InterruptedException {
    call(read(Consistency.LOCAL, this::funds).flatMap(Funds::exit));
  }

  /** Withdraws everything, and returns when L1 has paid it. */
  final void leave() throws InterruptedException {
    while (true) {
      Optional<Funds> now = read(Consistency.LOCAL, this::funds);
      if (now.filter(this::isSettled).isPresent()
          && read(Consistency.LINEARIZABLE, this::funds).filter(this::isSettled).isPresent()) {
        return;
      }
      if (!call(now.flatMap(Funds::exit))) {
        claim();
        world.sleep(5, 15);
      }
    }
  }

  private Funds funds(StateView state) {
    return new Funds(
        state.l1Position().map(L1Position::next).orElse(0L),
        world.workload.exit(account, state),
        state.withdrawals(account.address(), 0).toList());
  }

  private boolean isSettled(Funds now) {
    Ledger l1 = world.l1.latest();
    return now.exit().isEmpty()
        && now.delivered() == l1.messages(world.bridge).size()
        && now.withdrawals().stream().mapToLong(Withdrawal::gwei).sum()
            == world.books.paid(l1, this);
  }

  final void claim() throws InterruptedException {
    try {
      Optional<Rollup<?>> node = world.anyReady();
      for (long from = 0; node.isPresent(); ) {
        List<Claim> page = node.get().claims("0x" + account.address().toHex(), from);
        sendBacklog(page);
        for (Claim claim : page) {
          collect(claim);
          from = claim.withdrawal().index() + 1;
        }
        node = node.filter(_ -> !page.isEmpty());
      }
    } catch (RequestException | SimScheduler.Gone e) {
      trouble = e.toString();
    }
  }

  /**
   * A wallet waits for L1's finality after each claim, so a burst of withdrawals would occupy it
   * for longer than {@link World#PATIENCE}. Anyone may claim, so another account sends the later
   * ones at once. The wallet still confirms each of them.
   */
  private void sendBacklog(List<Claim> page) {
    List<Long> paid =
        world.l1.latest().payments(world.bridge).stream().map(Ledger.Payment::index).toList();
    page.stream()
        .filter(it -> !paid.contains(it.withdrawal().index()))
        .skip(CLAIMS_IN_TURN)
        .forEach(this::sendWithoutWallet);
  }

  private void sendWithoutWallet(Claim claim) {
    world.l1.transact(
        World.address("deployer"), world.bridge, StateBridgeContract.claim(claim), BigInteger.ZERO);
  }

  private void collect(Claim claim) throws InterruptedException {
    claims.add(claim);
    try {
      boolean isNew = client.run(it -> it.claim(claim));
      world.books.onClaimed(claim.withdrawal());
      if (isNew) {
        world.count(claim.withdrawal().refundOf().isPresent() ? "refunds" : "withdrawals");
      }
    } catch (IOException e) {
      trouble = e.toString();
    }
  }

  /** Sends an earlier claim again, without the wallet's checks. */
  final void repeatClaim() {
    if (!claims.isEmpty()) {
      sendWithoutWallet(dice.pick(List.copyOf(claims)));
      world.count("repeated claims");
    }
  }

  final <T> Optional<T> read(Consistency consistency, Function<StateView, T> query)
      throws InterruptedException {
    return ask(world.anyReady(), it -> it.state().read(consistency, query));
  }

  final <T> Optional<T> ask(
      Optional<Rollup<?>> node, Function<Rollup<?>, Future<? extends T>> request)
      throws InterruptedException {
    try {
      return node.isEmpty()
          ? Optional.empty()
          : Optional.of(world.time.await(request.apply(node.get()), LIFETIME));
    } catch (ExecutionException | TimeoutException e) {
      if (e instanceof ExecutionException && !(e.getCause() instanceof RequestException)) {
        world.universe.found("request", "a request of " + this + " fails: " + e.getCause(), e);
      }
      trouble = Objects.requireNonNullElse(e.getCause(), e).toString();
      return Optional.empty();
    }
  }

  final String describe() {
    Ledger l1 = world.l1.latest();
    return "%s: deposited %s gwei, was paid %s, last failure: %s"
        .formatted(this, world.books.deposited(l1, this), world.books.paid(l1, this), trouble);
  }

  @Override
  public final String toString() {
    return account.name();
  }
}
