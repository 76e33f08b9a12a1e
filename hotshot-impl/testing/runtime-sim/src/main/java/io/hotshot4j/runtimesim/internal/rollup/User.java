package io.hotshot4j.runtimesim.internal.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.LocalCluster;
import io.hotshot4j.state.request.Request;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;

/** A person, who deposits with a client, signs calls, and tries to be paid again. */
final class User extends Holder {
  final Orders orders;

  private final List<Request> requests = new ArrayList<>();
  private long inDoubtUntilMillis;

  User(World world, String name) {
    super(
        world,
        account(world, name),
        World.address("user " + name),
        new Client(world, "user " + name));
    orders = new Orders(world, this);
  }

  private static Workload.Wallet account(World world, String name) {
    Bytes address = World.address("user " + name).bytes();
    PublicKey key =
        world.workload.isEthereum(name) && world.plan.keepsNewestRules()
            ? new PublicKey(address)
            : LocalCluster.wallet(name).publicKey();
    return new Workload.Wallet(name, key, address);
  }

  /** Its calls do not wait for its payments, which take until L1's finality. */
  @Override
  void act(BooleanSupplier isOver) throws InterruptedException {
    Future<?> paying = world.spawn(() -> pay(isOver));
    while (awaitTurn(35, isOver)) {
      switch (dice.below(5)) {
        case 0, 1 -> call(world.workload.call(account, dice.below(Integer.MAX_VALUE)));
        case 2, 3 -> withdraw();
        default -> repeat();
      }
    }
    world.await("requests to expire", () -> world.time.currentTimeMillis() > inDoubtUntilMillis);
    world.await("the last payment", paying::isDone);
  }

  private void pay(BooleanSupplier isOver) throws InterruptedException {
    orders.deposit();
    while (awaitTurn(15, isOver)) {
      switch (orders.areDue() ? 0 : dice.below(4)) {
        case 0, 1 -> orders.deposit();
        case 2 -> claim();
        default -> orders.repeat();
      }
    }
  }

  @Override
  void depositWithoutClient() {
    orders.usual().payWithoutClient(world);
  }

  /** Tries to withdraw its funds to the bridge, from which nobody could get them again. */
  void withdrawToBridge() throws InterruptedException {
    var mistaken = new Workload.Wallet(account.name(), account.key(), world.bridge.bytes());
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

  /** Deposits for an account that nobody controls, without a client, and tries to pay it too. */
  void payNobody(Workload.Cash cash) throws InterruptedException {
    Bytes nobody =
        dice.pick(
            List.of(
                world.bridge.bytes(),
                EthereumAddress.ZERO.bytes(),
                Bytes.ofHex("%040x".formatted(1 + dice.below(17))),
                Bytes.ofUtf8(address.toString()).slice(0, EthereumAddress.LENGTH),
                Bytes.ofHex("00".repeat(12) + world.bridge.bytes().toHex()),
                Bytes.ofHex(address.bytes().toHex() + "00".repeat(12))));
    world.log(this + " pays the account " + nobody.toHex());
    Order order = new Order(address, world.books.newAmount(), nobody, Optional.empty());
    if (order.payWithoutClient(world)) {
      world.count(Event.UNSPENDABLE_ACCOUNT);
    }
    for (int attempts = 0; attempts < 3; attempts++) {
      world.sleep(10, 30);
      call(cash.transfer(nobody, 1));
    }
  }

  /** Tries to give a contract wallet some funds. */
  void give(Workload.Cash cash, ContractWallet to) throws InterruptedException {
    if (call(cash.transfer(to.address.bytes(), world.books.newGift(this, to)))) {
      world.count("transfers to contract wallets");
    }
  }

  /** Returns whether the call is known to have succeeded. */
  @Override
  boolean call(Transaction call) throws InterruptedException {
    Instant expiry = Instant.ofEpochMilli(world.time.currentTimeMillis()).plus(LIFETIME);
    Request request =
        isEthereum()
            ? Request.signEthereum(
                world.genesis, Bytes.ofHex(client.secret), requests.size(), expiry, call.utf8())
            : Request.sign(
                world.genesis, LocalCluster.wallet(account.name()), requests.size(), expiry, call);
    requests.add(request);
    boolean wasLate = isLate();
    boolean isDone = execute(request).isPresent();
    Violation.unless(
        !(isDone && wasLate && isLate()),
        "late call",
        () -> "a node takes a call of %s after half of the delay".formatted(this));
    if (wasLate && !isDone) {
      world.count("calls refused before a freeze");
    }
    if (isDone) {
      world.count("calls");
    } else {
      inDoubtUntilMillis = expiry.toEpochMilli();
    }
    return isDone;
  }

  /** Returns whether half of the delay has passed, and the nodes have had a minute to notice. */
  private boolean isLate() {
    return world.isFreezableIn(Plan.SHORT_DELAY.dividedBy(2).minusMinutes(1));
  }

  /** Sends its last request again, and an earlier claim. */
  private void repeat() throws InterruptedException {
    if (!requests.isEmpty()) {
      execute(requests.getLast());
    }
    repeatClaim();
  }

  /** Some requests go to a node that is not ready, or is about to leave. */
  private Optional<?> execute(Request request) throws InterruptedException {
    return ask(
        dice.chance(0.2) ? dice.pick(world.inService()).node() : world.anyReady(),
        it -> it.state().execute(request));
  }
}
