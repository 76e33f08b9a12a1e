package io.hotshot4j.chaos.bridge;

import static io.hotshot4j.chaos.bridge.Evidence.all;

import io.hotshot4j.chaos.bridge.Evidence.Block;
import io.hotshot4j.chaos.bridge.Evidence.Effects;
import io.hotshot4j.chaos.bridge.Evidence.Entry;
import io.hotshot4j.chaos.bridge.Evidence.Payment;
import io.hotshot4j.chaos.bridge.Evidence.Sample;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks a finished run. What the bridge owes follows from L1 and the machine's own keys: a deposit
 * that the machine did not credit must be refunded, with the next index that the machine did not
 * get. The library's list of withdrawals is not used.
 *
 * <p>At every L1 block, the bridge's balance must equal the spendable coins, undelivered deposits,
 * and unpaid withdrawals and refunds. The drill leaves the audit's input in {@code evidence.json},
 * beside the logs.
 */
final class BridgeAudit {
  static final BigInteger GWEI = BigInteger.TEN.pow(9);

  private final Evidence run;
  private final List<Entry> deposits;
  private final List<String> findings = new ArrayList<>();

  /** By the index of the withdrawal. */
  private final Map<Long, Payment> owed = new HashMap<>();

  /** By the index of the deposit. */
  private final Map<Long, Payment> refunds = new HashMap<>();

  BridgeAudit(Evidence run) {
    this.run = run;
    deposits = all(run.chain(), Effects::deposits);
    checkCredits();
    checkWithdrawals();
    deriveDebts();
    checkPayments();
    checkBlocks(run.chain(), 1);
    for (List<Block> fork : run.forks()) {
      int common = (int) (fork.getFirst().number() - run.chain().getFirst().number());
      List<Block> branch = new ArrayList<>(run.chain().subList(0, common));
      branch.addAll(fork);
      checkBlocks(branch, common);
    }
    figures().forEach((what, count) -> check(count > 0, "the run had no %s", what));
  }

  /** Returns the violations, and what the run has failed to try. */
  List<String> findings() {
    return findings;
  }

  @SuppressWarnings("AnnotateFormatMethod") // the annotation is not a dependency
  private void check(boolean holds, String finding, Object... arguments) {
    if (!holds) {
      findings.add(finding.formatted(arguments));
    }
  }

  private static boolean isGood(Entry deposit) {
    return deposit.id().startsWith("credit-");
  }

  private void checkCredits() {
    Set<Entry> canonical = new HashSet<>(deposits);
    Set<Entry> credited = new HashSet<>();
    for (Entry credit : run.credits()) {
      check(canonical.contains(credit), "credited, but not a canonical deposit: %s", credit);
      check(credited.add(credit), "credited twice: %s", credit);
      check(isGood(credit), "credited although its handler failed: %s", credit);
    }
    for (Entry deposit : deposits) {
      check(!isGood(deposit) || credited.contains(deposit), "never credited: %s", deposit);
    }
  }

  private void checkWithdrawals() {
    Set<String> ids = new HashSet<>();
    for (Entry it : run.withdrawals()) {
      check(ids.add(it.id()), "executed twice: %s", it);
      check(it.id().startsWith("withdraw-"), "should have been refused: %s", it);
      Payment debt = new Payment(it.index(), it.address(), it.gwei());
      check(owed.put(it.index(), debt) == null, "has the index of another withdrawal: %s", it);
    }
    run.answers()
        .forEach((id, done) ->
            check(ids.contains(id) == done, "the journal contradicts the answer to %s", id));
  }

  private void deriveDebts() {
    Set<Entry> credited = new HashSet<>(run.credits());
    Deque<Entry> failed = new ArrayDeque<>(deposits);
    failed.removeIf(credited::contains);
    for (long index = 0; !failed.isEmpty(); index++) {
      if (!owed.containsKey(index)) {
        Entry deposit = failed.remove();
        Payment refund = new Payment(index, deposit.address(), deposit.gwei());
        owed.put(index, refund);
        refunds.put(deposit.index(), refund);
      }
    }
  }

  private void checkPayments() {
    Set<Long> paid = new HashSet<>();
    for (Payment payment : all(run.chain(), Effects::payments)) {
      check(payment.equals(owed.get(payment.index())), "paid, but not owed: %s", payment);
      check(paid.add(payment.index()), "paid twice: %s", payment);
    }
    owed.values().forEach(debt -> check(paid.contains(debt.index()), "never paid: %s", debt));
    List<Long> undone = all(run.removed(), Effects::payments).stream().map(Payment::index).toList();
    for (Long index : new HashSet<>(run.claimed())) {
      check(
          Collections.frequency(run.claimed(), index) <= 1 + Collections.frequency(undone, index),
          "two wallets reported the one payment of withdrawal %d",
          index);
    }
  }

  private void checkBlocks(List<Block> branch, int first) {
    List<Entry> sent = new ArrayList<>();
    Set<Long> paid = new HashSet<>();
    for (int i = 0; i < branch.size(); i++) {
      Block block = branch.get(i);
      sent.addAll(block.effects().deposits());
      block.effects().payments().forEach(payment -> paid.add(payment.index()));
      if (i >= first) {
        long finalized = Math.max(0, block.finalized() - branch.getFirst().number());
        check(
            block.machine().delivered() <= branch.get((int) finalized).count(),
            "L1 block %d: a deposit was delivered before it was finalized",
            block.number());
        checkCover(block, sent, paid);
        checkRecipients(branch.get(i - 1), block);
      }
    }
  }

  /** Nobody donates to the bridge, so a surplus is also somebody's loss. */
  private void checkCover(Block block, List<Entry> sent, Set<Long> paid) {
    Sample machine = block.machine();
    long undelivered = 0;
    long unpaid = 0;
    for (Entry deposit : sent) {
      Payment refund = refunds.get(deposit.index());
      if (deposit.index() >= machine.delivered()) {
        undelivered += deposit.gwei();
      } else if (refund != null && !paid.contains(refund.index())) {
        unpaid += refund.gwei();
      }
    }
    unpaid +=
        run.withdrawals().stream()
            .limit(machine.withdrawals())
            .filter(it -> !paid.contains(it.index()))
            .mapToLong(Entry::gwei)
            .sum();
    BigInteger balance = block.balances().getOrDefault(run.bridge(), BigInteger.ZERO);
    check(
        balance.equals(wei(machine.spendable() + undelivered + unpaid)),
        "L1 block %d: the bridge has %d wei, for %d spendable, %d undelivered and %d unpaid gwei",
        block.number(),
        balance,
        machine.spendable(),
        undelivered,
        unpaid);
    check(machine.held() == machine.spendable(), "the library's account differs: %s", machine);
    check(block.count() == sent.size(), "L1 block %d: count() is wrong", block.number());
  }

  private void checkRecipients(Block parent, Block block) {
    Map<String, BigInteger> expected = new HashMap<>(parent.balances());
    expected.remove(run.bridge());
    Effects effects = block.effects();
    expected.replaceAll((who, wei) -> wei.subtract(effects.spent().getOrDefault(who, wei(0))));
    effects.payments().forEach(it -> expected.merge(it.to(), wei(it.gwei()), BigInteger::add));
    expected.forEach((who, wei) ->
        check(
            wei.equals(block.balances().get(who)),
            "L1 block %d: the balance of %s is not %d wei",
            block.number(),
            who,
            wei));
  }

  private static BigInteger wei(long gwei) {
    return BigInteger.valueOf(gwei).multiply(GWEI);
  }

  /** Returns how often each case occurred. A run that lacks one proves too little. */
  Map<String, Long> figures() {
    Set<String> canonical = deposits.stream().map(Entry::id).collect(Collectors.toSet());
    long concurrent = 0;
    long repeated = 0;
    Set<Long> paid = new HashSet<>();
    for (Block block : run.chain()) {
      List<Long> now = block.effects().payments().stream().map(Payment::index).toList();
      concurrent += block.effects().reverted().stream().filter(now::contains).count();
      repeated += block.effects().reverted().stream().filter(paid::contains).count();
      paid.addAll(now);
    }
    Map<String, Long> figures = new LinkedHashMap<>();
    figures.put("canonical L1 blocks", run.chain().size() - 1L);
    figures.put("removed L1 blocks", (long) run.removed().size());
    figures.put("credited deposits", (long) run.credits().size());
    figures.put("refunded deposits", (long) refunds.size());
    figures.put(
        "deposits removed for good",
        all(run.removed(), Effects::deposits).stream()
            .filter(it -> !canonical.contains(it.id()))
            .count());
    figures.put("paid withdrawals", (long) run.withdrawals().size());
    figures.put("withdrawals refused as more than the machine has", answered("overdraw-"));
    figures.put("withdrawals undone with their call", answered("abort-"));
    figures.put("claims reverted in the block of the payment", concurrent);
    figures.put("claims reverted in a later block", repeated);
    return figures;
  }

  private long answered(String prefix) {
    return run.answers().keySet().stream().filter(id -> id.startsWith(prefix)).count();
  }
}
