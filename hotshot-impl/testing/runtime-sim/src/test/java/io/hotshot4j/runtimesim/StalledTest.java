package io.hotshot4j.runtimesim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeReadiness.Reason;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtimesim.disk.Platter;
import io.hotshot4j.runtimesim.kit.FakeSigner;
import io.hotshot4j.runtimesim.kit.NodeClock;
import io.hotshot4j.runtimesim.node.SimProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Readiness of whole nodes that stop making progress, and of those that only seem to. */
class StalledTest {
  private static final long SEED = 4710;
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final String SKIPPED = "never valid";

  private QuietNetwork network = new QuietNetwork(SEED, 5, 4, Availability.ALL, 1);
  private final List<App> apps = new ArrayList<>();
  private final List<SimProcess> processes = new ArrayList<>();

  @AfterEach
  void stop() {
    processes.forEach(SimProcess::kill);
  }

  private void start(int count) {
    start(count, _ -> network.options.timing());
  }

  private void start(int count, IntFunction<Timing> timing) {
    System.out.println("seed " + SEED);
    for (int index = 0; index < count; index++) {
      App app = new App();
      var clock = new NodeClock(network.universe, network.dice.split());
      var process =
          new SimProcess(
              network.universe,
              network.dice.split(),
              network.net,
              index,
              clock,
              new Platter(),
              () -> {});
      var signer = new FakeSigner(network.crypto, network.key(index));
      var suite = new CryptoSuite(signer, network.crypto, network.crypto);
      var machine = network.machine(index);
      var options = network.options.withTiming(timing.apply(index));
      apps.add(app);
      processes.add(process);
      process.scheduling.onHostThread(
          "start", () -> machine.node = process.start(network.genesis, suite, app, options, 1));
    }
    network.require(
        "readiness",
        () ->
            IntStream.range(0, count).allMatch(i -> network.machine(i).node != null && isReady(i)));
  }

  private void kill(int index) {
    processes.get(index).kill();
    network.machine(index).node = null;
  }

  /** Stops a node's threads, and leaves its connections open. */
  private void freeze(int index) {
    processes.get(index).scheduling.kill();
  }

  private boolean isReady(int index) {
    return network.node(index).readiness().isReady();
  }

  private void await(int index, Reason reason, String text, Duration most) {
    HotShotNode node = network.node(index);
    network.runUntil(() -> node.readiness().reason() == reason, most);
    assertEquals(reason, node.readiness().reason(), node.readiness() + network.toString());
    assertTrue(node.readiness().detail().contains(text), node.readiness().detail());
  }

  private void staysReady(Duration duration, int... indices) {
    assertFalse(
        network.runUntil(() -> !IntStream.of(indices).allMatch(this::isReady), duration),
        () -> IntStream.of(indices).mapToObj(i -> network.node(i).readiness()).toList().toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"build", "validateHeader", "onDecideHeader", "onPayload"})
  void aStageThatNeverCompletesIsNamedUntilItDoes(String method) {
    network = new QuietNetwork(SEED, 4, 4, Availability.committee(4), 1);
    start(4);
    App app = apps.get(0);
    app.hanging = method;
    while (app.held.isEmpty()) {
      network.submit(1);
      network.run(Duration.ofSeconds(1));
    }
    await(0, Reason.STALLED, "application's " + method + " has not completed", MINUTE);

    app.hanging = "";
    app.held.forEach(Runnable::run);
    await(0, Reason.READY, "", MINUTE);
  }

  @Test
  @Tag("slow")
  void aBuildThatWasLostDoesNotCountOnceALaterOneCompletes() {
    start(4);
    App app = apps.get(0);
    app.hanging = "build";
    network.require("a build", () -> !app.held.isEmpty());
    await(0, Reason.STALLED, "build", MINUTE);

    app.hanging = "";
    IntStream.range(0, 8).forEach(_ -> decide(1));
    await(0, Reason.READY, "", MINUTE);
  }

  private void decide(int index) {
    network.submit(index);
    network.require("a decision", () -> network.node(index).status().poolTransactions() == 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1 transaction is pending", "a block was requested", "a change of"})
  void pendingWorkStallsAHaltedNetworkUntilItResumes(String work) {
    start(4);
    apps.forEach(app -> app.failing = true);
    staysReady(MINUTE, 0);
    if (work.contains("transaction")) {
      network.submit(0);
    } else if (work.contains("requested")) {
      network.node(0).requestBlock();
    } else {
      apps.forEach(app -> app.failing = false);
      apps.forEach(app -> app.haltsWith = Optional.of(network.committee(0, 1, 2)));
      decide(1);
    }
    await(0, Reason.STALLED, work, MINUTE);

    apps.forEach(app -> app.failing = false);
    await(0, Reason.READY, "", Duration.ofMinutes(5));
  }

  private static Timing period(long seconds) {
    return Timing.defaults().withBlockPeriod(Duration.ofSeconds(seconds));
  }

  @ParameterizedTest
  @CsvSource({"1, 45, a block is due", "120, 750, a block is due", "0, 300, an idle block is due"})
  @Tag("slow")
  void aHaltWithEmptyPoolsStallsMembersAndObservers(int period, int seconds, String why) {
    start(5, _ -> period == 0 ? Timing.defaults() : period(period));
    staysReady(MINUTE, 0, 4);
    apps.get(2).rejects = true;
    apps.get(3).rejects = true;
    await(0, Reason.STALLED, why, Duration.ofSeconds(seconds + period));
    await(4, Reason.STALLED, why, Duration.ofSeconds(5));

    apps.forEach(app -> app.rejects = false);
    await(0, Reason.READY, "", Duration.ofMinutes(20));
  }

  /** The observer has the default timing. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  void longGapsBetweenBlocksAreNoStallEvenWithAHungMember(boolean hasPeriod) {
    Duration gap = Duration.ofMinutes(6);
    Timing idle =
        Timing.defaults().withViewTimeout(gap.multipliedBy(2)).withProposeTimes(Duration.ZERO, gap);
    start(5, index -> index == 4 ? Timing.defaults() : hasPeriod ? period(gap.toSeconds()) : idle);
    staysReady(gap.multipliedBy(3), 0, 4);
    freeze(3);
    staysReady(gap.multipliedBy(9), 0, 4);
  }

  @Test
  @Tag("slow")
  void slowBuildsAreNotTakenForAWrongClock() {
    start(4, _ -> period(1));
    var troubles = IntStream.range(0, 4).mapToObj(network::troublesOf).toList();
    apps.forEach(app -> app.buildTime = Duration.ofSeconds(15));
    long before = network.node(0).status().decidedHeight().value();
    network.require("blocks", () -> network.node(0).status().decidedHeight().value() > before + 6);
    var all = troubles.stream().flatMap(List::stream);
    assertEquals(List.of(), all.filter(it -> it.contains("clock")).toList());
  }

  @Test
  @Tag("slow")
  void aMemberWhosePeriodIsTooLongSaysSo() {
    start(4, index -> period(index == 3 ? 5 : 1));
    List<String> troubles = network.troublesOf(3);
    List<String> others = network.troublesOf(0);
    String cause = "its block period is 5000 ms, while the others propose about every ";
    network.run(Duration.ofSeconds(50));
    await(3, Reason.READY, cause, Duration.ZERO);
    String detail = network.node(3).readiness().detail();
    assertTrue(detail.matches(".* every (9|10)\\d\\d ms; give all members the same.*"), detail);
    assertEquals(1, troubles.stream().filter(it -> it.contains(cause)).count());
    assertEquals(List.of(), others);
  }

  @Test
  @Tag("slow")
  void turnsThatAreLostForAnotherReasonAreNotBlamedOnThePeriod() {
    start(4, _ -> period(1));
    List<String> troubles = network.troublesOf(3);
    network.net.tap = (from, _, frame) -> from == 3 ? Optional.empty() : Optional.of(frame);
    network.run(MINUTE);
    assertTrue(network.node(0).status().viewsTimedOut() > 5);
    assertEquals(List.of(), troubles.stream().filter(it -> it.contains("period")).toList());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  void aDaCommitteeWithoutAQuorumStallsPendingTransactions(boolean reachable) {
    network = new QuietNetwork(SEED, 7, 7, Availability.committee(4), 1);
    start(7);
    var keepers = network.node(0).epochStatus().membership().daCommittee();
    IntStream.range(0, 7)
        .filter(keepers::contains)
        .limit(2)
        .forEach(reachable ? this::freeze : this::kill);
    int other = IntStream.range(0, 7).filter(i -> !keepers.contains(i)).findFirst().orElseThrow();
    network.submit(other);

    network.run(MINUTE);
    await(
        other,
        Reason.STALLED,
        reachable ? "the DA committee's members" : "DA committee are not a quorum",
        MINUTE);
    assertFalse(network.runUntil(() -> isReady(other), Duration.ofMinutes(3)));
  }

  @Test
  @Tag("slow")
  void anIdleNetworkAndAChangeThatWaitsForNewMembersAreReady() {
    start(4);
    staysReady(Duration.ofMinutes(3), 0, 1);
    apps.forEach(app -> app.named = Optional.of(network.committee(0, 4)));
    decide(0);
    network.require("a due change", () -> network.node(0).epochStatus().change().isPresent());
    staysReady(Duration.ofMinutes(6), 0, 1);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 4})
  @Tag("slow")
  void aTransactionThatTheApplicationSkipsIsNoStall(int keepers) {
    var availability = keepers == 0 ? Availability.ALL : Availability.committee(keepers);
    network = new QuietNetwork(SEED, 5, 4, availability, 1);
    start(5);
    network.node(0).submit(Transaction.ofUtf8(SKIPPED));
    network.node(4).submit(Transaction.ofUtf8(SKIPPED + " either"));

    staysReady(Duration.ofMinutes(4), 0, 1, 2, 3, 4);
    kill(3);
    staysReady(Duration.ofMinutes(8), 0, 1, 2, 4);
  }

  @Test
  @Tag("slow")
  void aBacklogThatIsWorkedOffSlowlyIsNoStall() {
    start(4);
    apps.forEach(app -> app.buildTime = Duration.ofSeconds(5));
    IntStream.range(0, 100).forEach(_ -> network.submit(0));

    staysReady(Duration.ofMinutes(2), 0, 1);
    assertTrue(network.node(0).status().waitingTransactions() > 0);
  }

  @Test
  void theApplicationGivesAReasonOfItsOwn() {
    start(4);
    apps.get(0).reason = () -> Optional.of("the index is being rebuilt");
    await(0, Reason.APPLICATION_NOT_READY, "the index is being rebuilt", Duration.ofSeconds(1));
    apps.get(0).reason = () -> Optional.of(List.<String>of().getFirst());
    network.run(Duration.ofSeconds(1));
    await(0, Reason.APPLICATION_NOT_READY, "unreadyReason failed", Duration.ZERO);
    decide(0);

    apps.get(0).reason = Optional::empty;
    await(0, Reason.READY, "", Duration.ofSeconds(1));
  }

  /** Has no state, and puts one transaction into a block. */
  private final class App implements DispersedApplication {
    final List<Runnable> held = new ArrayList<>();
    String hanging = "";
    boolean failing;
    boolean rejects;
    Duration buildTime = Duration.ZERO;
    Optional<Committee> named = Optional.empty();
    Optional<Committee> haltsWith = Optional.empty();
    Supplier<Optional<String>> reason = Optional::empty;

    private <T> CompletionStage<T> answer(String method, CompletionStage<T> result) {
      if (!method.equals(hanging)) {
        return result;
      }
      CompletableFuture<Void> released = new CompletableFuture<>();
      held.add(() -> released.complete(null));
      return released.thenCompose(_ -> result);
    }

    @Override
    public Optional<String> unreadyReason() {
      return reason.get();
    }

    @Override
    public Optional<Committee> committee(StateRef after) {
      return named;
    }

    @Override
    public CompletionStage<BlockDraft> build(BuildContext context) {
      var taken = context.pending().stream().filter(each -> !each.utf8().startsWith(SKIPPED));
      var payload = Payload.of(taken.limit(1).toList());
      var draft = new BlockDraft(payload, context.parentState().commitment(), Bytes.EMPTY);
      CompletableFuture<BlockDraft> built = new CompletableFuture<>();
      network.universe.time.after(buildTime.toNanos(), () -> built.complete(draft));
      return answer("build", built);
    }

    @Override
    public CompletionStage<Verdict> validateHeader(Block block, StateRef parentState) {
      if (rejects) {
        return CompletableFuture.completedStage(Verdict.reject("other rules"));
      }
      return failing
          ? CompletableFuture.failedStage(new IllegalStateException("out of order"))
          : answer("validateHeader", CompletableFuture.completedStage(Verdict.accept(parentState)));
    }

    @Override
    public CompletionStage<Void> onDecideHeader(Block block, CommitProof proof) {
      if (haltsWith.isPresent() && named.isEmpty() && block.header().transactionCount() > 0) {
        named = haltsWith;
        failing = true;
      }
      return answer("onDecideHeader", CompletableFuture.completedStage(null));
    }

    @Override
    public CompletionStage<Void> onPayload(BlockHeight height, Payload payload) {
      return answer("onPayload", CompletableFuture.completedStage(null));
    }
  }
}
