package io.hotshot4j.settlement;

import io.hotshot4j.ethereum.internal.l1.BatchWriter;
import io.hotshot4j.ethereum.internal.l1.L1Fault;
import io.hotshot4j.ethereum.internal.l1.Sender;
import io.hotshot4j.l1.L1Follower;
import io.hotshot4j.l1.L1Status;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.settlement.EthereumStatus.Cause;
import io.hotshot4j.settlement.internal.l1.ChainKind;
import io.hotshot4j.settlement.internal.l1.ExitWatch;
import io.hotshot4j.settlement.types.ExitStatus;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node's {@link EthereumStatus} up to date, across restarts of its engine. One thread
 * checks, and any may read.
 */
final class Monitor {
  private static final Logger LOG = LoggerFactory.getLogger(Monitor.class);

  // The polls between two checks of the contracts, while all is well and otherwise.
  private static final int QUIET_POLLS = 10;
  private static final int ALERT_POLLS = 2;

  /** The least delay before a failure to post to L1 is reported. It outlasts the first retries. */
  private static final Duration WRITER_RETRY = Duration.ofSeconds(5);

  private final LightClient.Settings settings;
  private final Scheduler time;
  private final Supplier<Duration> pace;
  private final Optional<L1Follower> follower;
  private final Alarms alarms;
  private final ContractCheck contracts;
  private final AtomicLong settled = new AtomicLong();
  private volatile Optional<NodeRun> run = Optional.empty();
  private volatile Optional<LightClient> client = Optional.empty();
  private volatile Optional<Settling.Terms> known = Optional.empty();
  private volatile Optional<String> unreadable = Optional.empty();
  private long checkedNanos;
  private int pause;

  Monitor(LightClient.Settings settings, Supplier<Duration> pace, Optional<L1Follower> follower) {
    this.settings = settings;
    this.time = settings.l1().scheduler();
    this.pace = pace;
    this.follower = follower;
    alarms = new Alarms(time::nanoTime);
    contracts = new ContractCheck(settings, alarms);
    checkedNanos = time.nanoTime();
  }

  void watch(NodeRun started) {
    run = Optional.of(started);
  }

  void watch(LightClient started) {
    client = Optional.of(started);
  }

  /** Updates the alarms from the node's components, and reads the contracts if that is due. */
  void check(Optional<Settling.Terms> terms, Optional<ChainKind> kind, long decided)
      throws IOException, InterruptedException {
    status();
    if (known.isEmpty() && terms.isPresent()) {
      known = terms;
      pause = 0;
      warnOfInterval(terms.get());
    }
    if (time.nanoTime() - checkedNanos >= pace.get().toNanos() * pause) {
      checkedNanos = time.nanoTime();
      pause = contracts.run(known, kind, decided) ? ALERT_POLLS : QUIET_POLLS;
      unreadable = Optional.empty();
    }
  }

  private void warnOfInterval(Settling.Terms terms) {
    if (terms.isBridge()
        && settings.interval().filter(it -> it.compareTo(terms.window()) > 0).isPresent()) {
      LOG.warn(
          "the interval between states, {} s, exceeds the bridge's window of {} s, so a payer uses"
              + " a quarter of the window instead; shorten the interval, or leave it unset",
          settings.round().toSeconds(),
          terms.window().toSeconds());
    }
  }

  void failed(Exception failure) {
    pause = 1;
    unreadable = Optional.of("cannot read the contracts on L1: " + FailureText.text(failure));
    status();
  }

  EthereumStatus status() {
    Duration retry = pace.get().multipliedBy(3);
    // Prefer the application's copy of the status, which also says if it cannot use the batches.
    Optional<L1Status> following = follower.map(it -> part(L1Status.class).orElseGet(it::status));
    Optional<StakeStatus> stakes = part(StakedMembers.class).map(StakedMembers::status);
    alarms.observe(Cause.FOLLOWER_FAILING, following.flatMap(L1Status::problem), retry);
    alarms.observe(Cause.STAKES_FAILING, stakes.flatMap(StakeStatus::problem), retry);
    alarms.observe(
        Cause.COMMITTEE_IGNORED,
        part(Members.class).flatMap(Members::ignoredCommittee),
        Duration.ZERO);
    Optional<Settlement> settlement = part(Settlement.class);
    alarms.observe(Cause.WRONG_KEY, settlement.flatMap(Settlement::keyProblem), Duration.ZERO);
    alarms.observe(
        Cause.CHANGE_HELD_BACK, settlement.flatMap(Settlement::heldBack), Duration.ofSeconds(5));
    observeFinality(retry);
    observeWriter(retry);
    Optional<ExitStatus> exit = observeExit(retry);
    Optional<BigInteger> balance = settings.payer().flatMap(Sender::balance);
    alarms.observe(
        Cause.PAYER_LOW,
        balance
            .filter(_ -> client.flatMap(it -> it.writer).filter(BatchWriter::isLow).isPresent())
            .map(wei ->
                "the payer has "
                    + wei
                    + " wei, which does not cover a day at the current gas price; fund it"),
        retry);
    long height =
        settled.accumulateAndGet(client.map(LightClient::settledHeight).orElse(0L), Math::max);
    return new EthereumStatus(
        settlement
            .flatMap(it -> it.guard.reason())
            .map(why -> Map.of(Cause.SIGNING_HELD, why))
            .orElseGet(alarms::raised),
        following,
        stakes,
        client.isPresent() || settings.address().isPresent()
            ? OptionalLong.of(height)
            : OptionalLong.empty(),
        contracts.stateAge(),
        settings
            .payer()
            .map(_ ->
                client
                    .flatMap(LightClient::writer)
                    .orElse(new LightClient.WriterStatus(0, 0, 0, Optional.empty()))),
        balance,
        exit);
  }

  private Optional<ExitStatus> observeExit(Duration retry) {
    Optional<ExitWatch> watch = part(ExitWatch.class);
    Optional<ExitStatus> exit = watch.flatMap(ExitWatch::status);
    alarms.observe(Cause.FREEZE_APPROACHING, watch.flatMap(ExitWatch::warning), retry);
    alarms.observe(
        Cause.BRIDGE_FROZEN,
        exit.filter(ExitStatus::isFrozen)
            .map(_ ->
                "the bridge is frozen, so the rollup has ended; keep this node's data, and publish"
                    + " the proofs with which users take their balances out"),
        Duration.ZERO);
    return exit;
  }

  private <T> Optional<T> part(Class<T> type) {
    return run.flatMap(it -> it.find(type));
  }

  private void observeFinality(Duration retry) {
    Optional<L1Fault> fault = client.flatMap(it -> it.follower.fault());
    boolean isOther = fault.filter(it -> it.kind() == L1Fault.Kind.OTHER_HISTORY).isPresent();
    Optional<String> message = fault.map(L1Fault::getMessage);
    Duration nextPoll = retry.plus(settings.interval().orElseGet(settings.l1()::pace));
    alarms.observe(Cause.OTHER_CHAIN, message.filter(_ -> isOther), nextPoll);
    Optional<String> own = unreadable;
    alarms.observe(
        Cause.CONTRACTS_UNREADABLE,
        own.or(() -> message.filter(_ -> !isOther)),
        own.isPresent() ? retry : nextPoll);
  }

  private void observeWriter(Duration retry) {
    Optional<L1Fault> failure = client.flatMap(it -> it.writer).flatMap(BatchWriter::failure);
    Optional<String> problem = failure.map(L1Fault::getMessage);
    if (settings.payer().isPresent() && known.isPresent() && client.isEmpty()) {
      problem =
          Optional.of(
              "the payer cannot post states, because the inbox has no light client; name one");
    }
    // The writer retries these failures only in its next round, so the alarm waits a round longer.
    boolean waits =
        failure
            .map(L1Fault::kind)
            .filter(it -> it == L1Fault.Kind.CONFIRM || it == L1Fault.Kind.REVERTED)
            .isPresent();
    Duration delay = ContractCheck.longer(retry, WRITER_RETRY);
    alarms.observe(Cause.WRITER_FAILING, problem, waits ? delay.plus(settings.round()) : delay);
  }
}
