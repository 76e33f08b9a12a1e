package io.hotshot4j.runtimesim.internal.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.Withdrawal;
import io.hotshot4j.runtimesim.internal.l1.Ledger;
import io.hotshot4j.sim.kit.Violation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Checks L1 against what the holders of funds have ordered, and what they were told. */
final class Books {
  /** All gifts together are then smaller than any deposit. */
  private static final int MAX_GIFTS = 19;

  /** An attempted transfer. Its amount is a bit of its own, so a sum shows which have happened. */
  private record Gift(Holder from, Holder to, long gwei) {}

  /** A client's result: the order is the message with this index. */
  private record Outcome(Order order, long index) {}

  final List<Holder> holders = new ArrayList<>();

  private final World world;
  private final Set<Long> amounts = new HashSet<>();
  private final List<Gift> gifts = new ArrayList<>();
  private final List<Outcome> outcomes = new ArrayList<>();

  Books(World world) {
    this.world = world;
  }

  /** Returns an amount of 0.001 to 1 ether that no other deposit has. */
  long newAmount() {
    long gwei = world.dice.between(1_000_000, 999_999_999);
    return amounts.add(gwei) ? gwei : newAmount();
  }

  boolean allowGift() {
    return gifts.size() < MAX_GIFTS;
  }

  /** Returns the amount for a transfer. */
  long newGift(Holder from, Holder to) {
    gifts.add(new Gift(from, to, 1L << gifts.size()));
    return gifts.getLast().gwei();
  }

  boolean isMined(Order order) {
    return world.l1.latest().messages(world.bridge).stream().anyMatch(order::is);
  }

  void onDeposited(Order order, long index) {
    Outcome outcome = new Outcome(order, index);
    outcomes.add(outcome);
    Violation.unless(
        holds(outcome, world.l1.finalizedLedger().messages(world.bridge)),
        "early outcome",
        () -> "a client calls %s message %s, which L1 has not finalized".formatted(order, index));
  }

  void onClaimed(Withdrawal it) {
    var payment = new Ledger.Payment(it.index(), new EthereumAddress(it.to()), it.gwei());
    Violation.unless(
        world.l1.finalizedLedger().payments(world.bridge).contains(payment),
        "early outcome",
        () ->
            "a client calls withdrawal %s paid, which L1 has not finalized".formatted(it.index()));
  }

  private static boolean holds(Outcome outcome, List<L1Message> messages) {
    return messages.stream().anyMatch(it -> it.index() == outcome.index && outcome.order.is(it));
  }

  long deposited(Ledger l1, Holder holder) {
    return l1.messages(world.bridge).stream()
        .filter(it -> it.sender().equals(holder.address.bytes()))
        .mapToLong(L1Message::gwei)
        .sum();
  }

  long paid(Ledger l1, Holder holder) {
    return paid(l1, holder.account.address()::equals);
  }

  long paid(Ledger l1, Predicate<Bytes> recipient) {
    return l1.payments(world.bridge).stream()
        .filter(it -> recipient.test(it.to().bytes()))
        .mapToLong(Ledger.Payment::gwei)
        .sum();
  }

  private long surplus(Ledger l1, Holder holder) {
    return paid(l1, holder) - deposited(l1, holder);
  }

  private long sumOf(Predicate<Gift> which) {
    return gifts.stream().filter(which).mapToLong(Gift::gwei).sum();
  }

  /** Checks what must hold in every block of L1. */
  void check() {
    Ledger l1 = world.l1.latest();
    List<L1Message> messages = l1.messages(world.bridge);
    Set<Long> seen = new HashSet<>();
    for (L1Message it : messages) {
      Violation.unless(
          it.gwei() == 0 || seen.add(it.gwei()),
          "deposited twice",
          () -> "message %s pays the order of %s gwei again".formatted(it.index(), it.gwei()));
    }
    for (Outcome it : outcomes) {
      Violation.unless(
          holds(it, messages),
          "retracted outcome",
          () -> "%s is no longer message %s, as its client said".formatted(it.order, it.index));
    }
    for (Holder holder : holders) {
      Violation.unless(
          world.workload.movesFunds() || surplus(l1, holder) <= sumOf(it -> it.to.equals(holder)),
          "paid twice",
          holder::describe);
    }
  }

  /** Checks that a holder has got exactly its deposits, changed by the transfers that happened. */
  void checkRepaid(Holder holder) {
    Violation.unless(
        world.workload.movesFunds() || unpaid(holder) == 0,
        "lost funds",
        () -> "%s gwei are missing. %s".formatted(unpaid(holder), holder.describe()));
  }

  /** Returns what L1 has not paid a holder, once all recipients of transfers have been paid. */
  private long unpaid(Holder holder) {
    Ledger l1 = world.l1.latest();
    Predicate<Gift> happened = it -> (Math.max(0, surplus(l1, it.to)) & it.gwei) != 0;
    return sumOf(happened.and(it -> it.to.equals(holder)))
        - sumOf(happened.and(it -> it.from.equals(holder)))
        - surplus(l1, holder);
  }

  /** Checks that a frozen bridge has returned every deposit that its anchor has not delivered. */
  void checkRefunded() {
    Ledger l1 = world.l1.latest();
    List<Long> due =
        l1.messages(world.bridge).stream()
            .skip(l1.next(world.bridge))
            .map(L1Message::gwei)
            .filter(it -> it > 0)
            .toList();
    List<Long> paid = l1.payments(world.bridge).stream().map(Ledger.Payment::gwei).toList();
    Violation.unless(
        paid.containsAll(due), "lost funds", () -> "not all of " + due + " are refunded");
    due.forEach(_ -> world.count("refunds after a freeze"));
  }

  /**
   * Checks that each Ethereum address has got exactly its funds out of a frozen bridge. What is
   * left must be the balances of the Ed25519 keys, which have no exit.
   */
  void checkEscaped() {
    holders.stream().filter(Holder::isEthereum).forEach(this::checkRepaid);
    long left = holders.stream().mapToLong(this::unpaid).sum();
    checkBridge(left, world.exit().orElseThrow().held());
  }

  private long bridgeGwei() {
    return world.l1.latest().balance(world.bridge).divide(World.GWEI).longValueExact();
  }

  /** Checks L1 against the machine's books and the library's, after all holders have left. */
  void checkBridge(long remainder, long bridged) {
    long held = bridgeGwei();
    Violation.unless(
        held == remainder && held == bridged,
        "lost funds",
        () ->
            "the bridge holds %s gwei, the machine's remainder is %s, and bridgedGwei() is %s"
                .formatted(held, remainder, bridged));
  }
}
