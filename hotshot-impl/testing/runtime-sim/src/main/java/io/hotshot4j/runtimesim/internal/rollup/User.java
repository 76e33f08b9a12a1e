package io.hotshot4j.runtimesim.internal.rollup;

import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.Withdrawal;
import io.hotshot4j.rollup.L1Wallet;
import io.hotshot4j.rollup.Rollup;
import io.hotshot4j.runtimesim.internal.l1.Ledger;
import io.hotshot4j.runtimesim.kit.SimScheduler;
import io.hotshot4j.settlement.internal.l1.StateBridgeContract;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.LocalCluster;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.request.Request;
import io.hotshot4j.state.request.RequestException;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Deposits, calls, withdraws and claims at any node, and tries to be paid again. */
final class User {
  private static final Duration LIFETIME = Duration.ofSeconds(40);

  final Workload.Account account;

  /** The data of deposits that it makes next. */
  final Queue<Bytes> unusual = new ArrayDeque<>();

  private final World world;
  private final Dice dice;
  private final Signer signer;
  private final boolean isEthereum;
  private final L1Wallet wallet;
  private final List<Request> requests = new ArrayList<>();
  private final Set<Claim> claims = new LinkedHashSet<>();
  private long inDoubtUntilMillis;
  private int deposits;
  private String trouble = "none";

  /** What a node's state says about this user. */
  private record Standing(
      long delivered, Optional<Transaction> exit, List<Withdrawal> withdrawals) {}

  User(World world, String name) {
    this.world = world;
    dice = world.dice.split();
    signer = LocalCluster.wallet(name);
    wallet =
        L1Wallet.connect(
            world.provider("user" + world.workload.wallets().indexOf(name)).connect(world.time),
            world.bridge.toString(),
            world.fund("user " + name));
    // A restore can undo the switch to the rules that such an account needs.
    isEthereum =
        world.workload.isEthereum(name)
            && !world.plan.events().containsAll(Set.of(Event.RULES_SWITCH, Event.ALL_DISKS_LOST));
    Bytes address = World.address("user " + name).bytes();
    account =
        new Workload.Account(
            name, isEthereum ? new PublicKey(address) : signer.publicKey(), address);
  }

  /** Acts at random until told to stop, and returns when none of its calls can run any more. */
  void act(BooleanSupplier isOver) throws InterruptedException {
    deposit();
    while (!world.within(world.seconds(1, 25), isOver)) {
      switch (unusual.isEmpty() ? dice.below(8) : 0) {
        case 0, 1 -> deposit();
        case 2, 3 -> call(world.workload.call(account, dice.below(Integer.MAX_VALUE)));
        case 4, 5 -> call(read(Consistency.LOCAL, this::standing).flatMap(Standing::exit));
        case 6 -> claim();
        default -> repeat();
      }
    }
    world.await("requests to expire", () -> world.time.currentTimeMillis() > inDoubtUntilMillis);
  }

  /** Withdraws everything, and returns when L1 has paid it. */
  void leave() throws InterruptedException {
    while (true) {
      Optional<Standing> now = read(Consistency.LOCAL, this::standing);
      if (now.filter(this::isSettled).isPresent()
          && read(Consistency.LINEARIZABLE, this::standing).filter(this::isSettled).isPresent()) {
        return;
      }
      if (!call(now.flatMap(Standing::exit))) {
        claim();
        world.sleep(5, 15);
      }
    }
  }

  private Standing standing(StateView state) {
    return new Standing(
        state.l1Position().map(L1Position::next).orElse(0L),
        world.workload.exit(account, state),
        state.withdrawals(account.address(), 0).toList());
  }

  private boolean isSettled(Standing now) {
    Ledger l1 = world.l1.latest();
    return now.exit().isEmpty()
        && now.delivered() == l1.messages(world.bridge).size()
        && now.withdrawals().stream().mapToLong(Withdrawal::gwei).sum()
            == world.audit.paid(l1, account.address()::equals);
  }

  /** Repeats a deposit that fails, which must never make a second one. */
  private void deposit() throws InterruptedException {
    Bytes data = unusual.isEmpty() ? world.workload.deposit(account) : unusual.remove();
    long gwei = 1_000 * dice.between(1_000, 999_999) + deposits++ % 1_000; // No two are equal.
    while (true) {
      try {
        wallet.deposit(gwei, data);
        world.count("deposits");
        return;
      } catch (IOException e) {
        trouble = e.toString();
        world.sleep(5, 15);
      }
    }
  }

  /** Tries to withdraw its funds to the bridge, from which nobody could get them again. */
  void withdrawToBridge() throws InterruptedException {
    var mistaken = new Workload.Account(account.name(), account.key(), world.bridge.bytes());
    for (int attempts = 0; attempts < 8; attempts++) {
      Optional<Transaction> exit =
          read(Consistency.LOCAL, it -> world.workload.exit(mistaken, it)).flatMap(it -> it);
      if (exit.isPresent() && !call(exit)) {
        world.count(Event.WITHDRAWAL_TO_BRIDGE);
        return;
      }
      world.sleep(5, 15);
    }
  }

  /** Returns whether the call is known to have succeeded. */
  private boolean call(Optional<Transaction> call) throws InterruptedException {
    if (call.isEmpty()) {
      return false;
    }
    Instant expiry = Instant.ofEpochMilli(world.time.currentTimeMillis()).plus(LIFETIME);
    Bytes secret = Bytes.ofHex(World.secret("user " + account.name()));
    Request request =
        isEthereum
            ? Request.signEthereum(
                world.genesis, secret, requests.size(), expiry, call.get().utf8())
            : Request.sign(world.genesis, signer, requests.size(), expiry, call.get());
    requests.add(request);
    boolean isDone = execute(request).isPresent();
    if (isDone) {
      world.count("calls");
    } else {
      inDoubtUntilMillis = expiry.toEpochMilli();
    }
    return isDone;
  }

  private void claim() throws InterruptedException {
    try {
      Optional<Rollup<?>> node = world.anyReady();
      for (long from = 0; node.isPresent(); ) {
        List<Claim> page = node.get().claims(wallet.address(), from);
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

  private void collect(Claim claim) throws InterruptedException {
    claims.add(claim);
    try {
      if (wallet.claim(claim)) {
        world.count(claim.withdrawal().refundOf().isPresent() ? "refunds" : "withdrawals");
      }
    } catch (IOException e) {
      trouble = e.toString();
    }
    world.audit.checkPaid(account, false);
  }

  /** Sends its last request again, and an earlier claim without the wallet's checks. */
  private void repeat() throws InterruptedException {
    if (!requests.isEmpty()) {
      execute(requests.getLast());
    }
    if (!claims.isEmpty()) {
      Bytes call = StateBridgeContract.claim(dice.pick(List.copyOf(claims)));
      world.l1.transact(World.address("deployer"), world.bridge, call, BigInteger.ZERO);
      world.count("repeated claims");
    }
  }

  /** Some requests go to a node that is not ready, or is about to leave. */
  private Optional<?> execute(Request request) throws InterruptedException {
    return ask(
        dice.chance(0.2) ? dice.pick(world.inService()).node() : world.anyReady(),
        it -> it.state().execute(request));
  }

  <T> Optional<T> read(Consistency consistency, Function<StateView, T> query)
      throws InterruptedException {
    return ask(world.anyReady(), it -> it.state().read(consistency, query));
  }

  private <T> Optional<T> ask(
      Optional<Rollup<?>> node, Function<Rollup<?>, Future<? extends T>> request)
      throws InterruptedException {
    try {
      return node.isEmpty()
          ? Optional.empty()
          : Optional.of(world.time.await(request.apply(node.get()), LIFETIME));
    } catch (ExecutionException | TimeoutException e) {
      if (e instanceof ExecutionException && !(e.getCause() instanceof RequestException)) {
        world.universe.found(
            "request", "a request of " + account.name() + " fails: " + e.getCause(), e);
      }
      trouble = Objects.requireNonNullElse(e.getCause(), e).toString();
      return Optional.empty();
    }
  }

  String describe() {
    return "%s: deposited %s gwei, was paid %s, last failure: %s"
        .formatted(
            account.name(),
            world.audit.deposited(account.address()::equals),
            world.audit.paid(world.l1.latest(), account.address()::equals),
            trouble);
  }
}
