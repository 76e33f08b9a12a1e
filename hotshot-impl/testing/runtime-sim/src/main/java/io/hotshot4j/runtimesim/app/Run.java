package io.hotshot4j.runtimesim.app;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtimesim.kit.FakeSigner;
import io.hotshot4j.runtimesim.kit.Fault;
import io.hotshot4j.runtimesim.kit.PaddedSignatures;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.runtimesim.net.SimNet;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.FakeCrypto;
import io.hotshot4j.sim.kit.VirtualTime;
import io.hotshot4j.state.StateRules;
import io.hotshot4j.state.internal.app.SimulatedL1Inbox;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One seed: the network begins, suffers faults, recovers, and takes a wiped member back. */
final class Run<A extends Application> {
  private static final long SECOND = 1_000 * VirtualTime.MILLI;
  private static final long CATCH_UP_SECONDS = 70;
  private static final int CRASHES = 6;
  private static final int MAX_OPEN_TRANSACTIONS = 50;
  private static final List<Fault> FAULTS =
      List.of(Fault.LOSS, Fault.DELAY, Fault.DUPLICATION, Fault.PARTITION, Fault.SLOW_DISK);

  final ApplicationSimulation<A> settings;
  final long seed;
  final Universe universe;
  final Genesis genesis;
  final SimNet net;
  final SimulatedL1Inbox inbox;
  final History history = new History();
  private final Dice dice;
  private final List<Member<A>> members = new ArrayList<>();
  private final List<Transaction> open = new ArrayList<>();
  private int submitted;
  private long sent;
  private boolean paused;
  private @Nullable AssertionError failure;

  Run(ApplicationSimulation<A> settings, long seed) {
    this.settings = settings;
    this.seed = seed;
    dice = Dice.of(seed);
    universe = new Universe(dice.split(), settings.log);
    universe.faults.only(List.of(), dice);
    FakeCrypto crypto = new FakeCrypto();
    IntFunction<CryptoSuite> simulated =
        i -> new CryptoSuite(new FakeSigner(crypto, crypto.createKey(i, dice)), crypto, crypto);
    List<CryptoSuite> suites =
        IntStream.range(0, settings.nodes).mapToObj(settings.crypto.orElse(simulated)).toList();
    List<PublicKey> keys = suites.stream().map(suite -> suite.signer().publicKey()).toList();
    Genesis plain =
        Genesis.of(Committee.ofEqualStake(keys))
            .withInitialState(settings.initialState)
            .withProtocolVersion(settings.protocolVersion);
    genesis = settings.machine.map(it -> StateRules.newest(plain, it.get())).orElse(plain);
    List<Signer> followers =
        settings.crypto.isPresent()
            ? suites.stream().map(CryptoSuite::signer).toList()
            : keys.stream().map(key -> PaddedSignatures.signer(crypto, key)).toList();
    inbox = new SimulatedL1Inbox(genesis, followers);
    net = new SimNet(universe, dice.split(), keys.stream().map(PublicKey::toPeerId).toList());
    for (CryptoSuite suite : suites) {
      members.add(new Member<>(this, members.size(), suite, dice.split()));
    }
  }

  ApplicationSimulation.Result play() {
    try {
      members.forEach(Member::start);
      submit();
      catchUp("the start");
      injectFaults();
      catchUp("the last fault");
      wipeOne();
      catchUp("a disk was wiped");
      if (members.getFirst().hasDatabase()) {
        loseOneLog();
        catchUp("a log was lost");
      }
      requireTransactions();
      settings.l1Messages.ifPresent(_ -> requireMessages());
    } catch (RuntimeException e) {
      // Failure policy: whatever ends a run is reported with its seed.
      fail("The run of seed " + seed + " ended with " + e + "\n", e);
    } finally {
      members.forEach(Member::wipe);
    }
    throwFailure();
    return new ApplicationSimulation.Result(
        seed,
        history.height,
        history.decided.size(),
        history.restarts,
        history.restores,
        universe.faults.injected().getOrDefault(Fault.LOSS, 0L),
        universe.trace.toString());
  }

  private void injectFaults() {
    universe.faults.only(FAULTS, dice);
    for (int i = 0; i < CRASHES; i++) {
      boolean power = dice.chance(0.5);
      for (Member<A> member : dice.chance(0.15) ? members : List.of(dice.pick(members))) {
        member.crash(power);
        universe.time.after(
            dice.between(0, dice.chance(0.7) ? SECOND / 5 : 6 * SECOND), member::start);
      }
      runUntil(() -> false, dice.between(0, 4 * SECOND));
    }
    universe.faults.heal();
    net.heal();
    members.forEach(Member::start);
  }

  private void wipeOne() {
    Member<A> member = dice.pick(members);
    member.note("loses its disk at height " + member.height());
    member.wipe();
    member.start();
  }

  /** Clients pause meanwhile, because the nodes of a simulation retain only a few blocks. */
  private void loseOneLog() {
    Member<A> member = dice.pick(members);
    paused = true;
    runUntil(() -> open.isEmpty() && member.height() == history.height, 10 * SECOND);
    member.loseLog();
    member.start();
    if (dice.chance(0.5)) {
      runUntil(() -> false, dice.between(0, SECOND / 2));
      member.crash(dice.chance(0.5));
      member.start();
    }
    runUntil(() -> member.node().isPresent(), CATCH_UP_SECONDS * SECOND);
    paused = false;
  }

  /** Submits a new transaction, and an open one again, because pools do not survive a crash. */
  private void submit() {
    open.removeIf(history.decided::contains);
    if (!open.isEmpty()) {
      submit(dice.chance(0.5) ? open.getFirst() : dice.pick(open));
    }
    if (!paused && open.size() < MAX_OPEN_TRANSACTIONS) {
      Transaction next = settings.transactions.apply(submitted++);
      if (settings.machine.isPresent()) {
        next = members.get((submitted - 1) % members.size()).request(submitted, next);
      }
      open.add(next);
      submit(next);
      settings.l1Messages.ifPresent(byIndex -> sent = inbox.send(byIndex).index() + 1);
    }
    universe.time.after(dice.between(0, SECOND / 3), this::submit);
  }

  private void submit(Transaction transaction) {
    history.submitted.add(transaction);
    dice.pick(members).submit(transaction);
    // Most rejected transactions are submitted again. If one is then decided, A6 is broken.
    if (history.objections.containsKey(transaction) && dice.chance(0.2)) {
      open.remove(transaction);
    }
  }

  private void catchUp(String since) {
    long target = history.height + 10;
    BooleanSupplier ready = () -> members.stream().allMatch(member -> member.isReadyAt(target));
    runUntil(ready, 10 * SECOND);
    // Clients pause from here on, because a node that is stuck gets slower with every new block.
    paused = true;
    // A member may have to validate and commit every block again.
    long replayNanos =
        2 * (settings.costNanos(history.submitted) + target * settings.commitTime.toNanos());
    runUntil(ready, (CATCH_UP_SECONDS - 10) * SECOND + replayNanos);
    paused = false;
    for (Member<A> member : members) {
      if (!member.isReadyAt(target)) {
        member.broke(
            Rule.PROGRESS,
            member.height(),
            "it is not voting at height %d, %d s after %s\nthe nodes are at heights %s\n%s"
                .formatted(
                    target,
                    CATCH_UP_SECONDS + replayNanos / SECOND,
                    since,
                    members.stream().map(Member::height).toList(),
                    member
                        .node()
                        .flatMap(node -> node.status().lastRejection())
                        .map(rejection -> "the last message it rejected: " + rejection)
                        .orElse("")));
      }
    }
    throwFailure();
  }

  /** A chain of empty blocks would pass every other check and test nothing. */
  private void requireTransactions() {
    if (settings.machine.isPresent() && !history.hasDone) {
      noTransactionWas("done", "the last outcome: " + history.lastFailure);
    } else if (history.decided.isEmpty()) {
      String objection =
          history.objections.values().stream()
              .findFirst()
              .map(first -> "the first rejection reason: " + first.value().reason())
              .orElse("");
      noTransactionWas("decided", objection);
    }
  }

  private void requireMessages() {
    paused = true;
    Member<A> first = members.getFirst();
    runUntil(() -> first.delivered() == sent, CATCH_UP_SECONDS * SECOND);
    if (first.delivered() < sent) {
      String cause = members.stream().flatMap(it -> it.l1Problem().stream()).findFirst().orElse("");
      first.broke(
          Rule.PROGRESS,
          first.height(),
          "L1 message %d of %d was not delivered\n%s".formatted(first.delivered(), sent, cause));
    } else if (!history.hasHandled) {
      first.broke(
          Rule.PROGRESS,
          first.height(),
          "all %d L1 messages failed; supply valid ones with l1Messages(...)\nthe last failure: %s"
              .formatted(sent, history.lastMessageFailure));
    }
  }

  private void noTransactionWas(String what, String hint) {
    String details =
        "none of %d transactions was %s; supply valid ones with transactions(...)\n%s"
            .formatted(submitted, what, hint);
    members.getFirst().broke(Rule.PROGRESS, history.height, details);
  }

  private void runUntil(BooleanSupplier done, long mostNanos) {
    long deadline = universe.time.nowNanos() + mostNanos;
    while (!done.getAsBoolean() && universe.time.nowNanos() < deadline && universe.time.runNext()) {
      throwFailure();
    }
  }

  /** Records the first failure. It is thrown between two events, where no node can catch it. */
  void fail(String report, @Nullable Throwable cause) {
    if (failure == null) {
      String hint =
          settings.state.isEmpty() && settings.machine.isEmpty() && history.restarts > 0
              ? "Add .state(...) to see whether a restart changed the state before this.\n"
              : "";
      failure =
          new AssertionError(
              "%s%sReplay it with .seed(%dL) or -D%s=%d; .log(System.out::println) shows each step."
                  .formatted(report, hint, seed, ApplicationSimulation.SEED_PROPERTY, seed),
              cause);
    }
  }

  private void throwFailure() {
    universe.violation().ifPresent(found -> fail("A node failed a check: " + found + "\n", found));
    if (failure != null) {
      throw failure;
    }
  }
}
