package io.hotshot4j.settlement;

import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.settlement.EthereumStatus.Cause;
import io.hotshot4j.settlement.internal.l1.ChainKind;
import io.hotshot4j.settlement.internal.l1.ExitWatch;
import io.hotshot4j.settlement.internal.l1.LightClientContract;
import io.hotshot4j.settlement.internal.l1.StateDemand;
import io.hotshot4j.settlement.types.ExitStatus;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Reads the contracts on L1, and raises alarms if no node is posting states to the light client, or
 * confirming delivered messages and withdrawals. One thread checks, and any may call {@link
 * #stateAge}.
 */
final class ContractCheck {
  private static final Duration WITHDRAWAL_TIME = Duration.ofMinutes(10);
  private static final Duration NEXT_CHECK = Duration.ofNanos(1);
  private static final String REMEDY = "; check that a node has a payer, and that node's status";

  private final LightClient.Settings settings;
  private final Scheduler time;
  private final Alarms alarms;

  /** How long a problem may last before its alarm is raised: 3 intervals between posts to L1. */
  private final Duration gracePeriod;

  private volatile long stateMillis;
  private boolean hasFinding;

  /** Whether the bridge is frozen. Nothing can be confirmed then, so nothing is late. */
  private boolean isFrozen;

  // The withdrawals whose confirmation is being timed, and when the timing began.
  private long awaited;
  private long awaitedNanos;

  ContractCheck(LightClient.Settings settings, Alarms alarms) {
    this.settings = settings;
    this.time = settings.l1().scheduler();
    this.alarms = alarms;
    this.gracePeriod = settings.round().multipliedBy(3);
  }

  /**
   * Reads the L1 contracts and updates the alarms. Returns whether it found a problem, even one
   * that has not lasted long enough for an alarm.
   */
  boolean run(Optional<Settling.Terms> terms, Optional<ChainKind> kind, long decided)
      throws IOException, InterruptedException {
    hasFinding = false;
    Optional<ExitWatch> exit = terms.flatMap(_ -> kind).flatMap(ChainKind::exit);
    if (exit.isPresent()) {
      exit.get().poll();
      hasFinding = exit.get().warning().isPresent();
      isFrozen = exit.get().status().filter(ExitStatus::isFrozen).isPresent();
    }
    Optional<EthereumAddress> ofInbox = terms.flatMap(Settling.Terms::lightClient);
    if (ofInbox.isPresent()) {
      observe(
          Cause.BRIDGE_OVERDUE,
          terms.get().queue().isOverdue(),
          NEXT_CHECK,
          "a message to %s is overdue: its delivery was not confirmed within %d s%s"
                  .formatted(
                      terms.get().queue().address(),
                      terms.get().window().toSeconds(),
                      terms.get().isBridge() ? ", so the bridge refuses deposits" : "")
              + REMEDY);
    }
    Optional<EthereumAddress> lightClient = ofInbox.or(settings::address);
    if (lightClient.isPresent()) {
      Optional<Duration> window =
          terms.filter(Settling.Terms::isBridge).map(Settling.Terms::window);
      long posted = checkLightClient(lightClient.get(), window, decided);
      if (window.isPresent()) {
        observe(
            Cause.BRIDGE_CLOSED,
            !kind.orElseThrow().isOpen(),
            gracePeriod,
            "the bridge refuses deposits until the chain's first batch is confirmed" + REMEDY);
        checkWithdrawals(kind.get().withdrawals(posted), window.get());
      }
    }
    return hasFinding;
  }

  /**
   * Raises an alarm if the light client's newest state is too old, and returns that state's height.
   * A chain without new blocks needs new states only if it has a bridge.
   */
  private long checkLightClient(EthereumAddress address, Optional<Duration> window, long decided)
      throws IOException {
    LightClientContract.Newest newest =
        new LightClientContract(settings.l1(), address).requireNewest("latest");
    stateMillis = newest.timestampMillis();
    // Apply the heartbeat's limit only if the chain has grown: with a short window, the heartbeat
    // may be faster than an idle chain's blocks.
    boolean hasGrown = decided > newest.height();
    Optional<Duration> heartbeat = window.filter(_ -> hasGrown).map(StateDemand::heartbeat);
    Duration limit =
        longer(gracePeriod, heartbeat.map(it -> it.multipliedBy(2)).orElse(Duration.ofHours(1)));
    boolean isOld = stateAge().map(age -> age.compareTo(limit) > 0).orElse(true);
    observe(
        Cause.LIGHT_CLIENT_STALE,
        isOld && (window.isPresent() || hasGrown),
        gracePeriod,
        "the light client %s has no state of the last %d s: it is at height %d, and this node at %d"
                .formatted(address, limit.toSeconds(), newest.height(), decided)
            + REMEDY);
    return newest.height();
  }

  /**
   * Raises an alarm if withdrawals stay unconfirmed on L1 for too long. A busy chain always has
   * unconfirmed ones, so this times one until it is confirmed, and then the newest.
   */
  private void checkWithdrawals(ChainKind.Withdrawals now, Duration window) {
    if (now.confirmed() >= awaited) {
      awaited = now.made();
      awaitedNanos = time.nanoTime();
    }
    Duration limit = longer(gracePeriod, Collections.min(List.of(WITHDRAWAL_TIME, window)));
    observe(
        Cause.WITHDRAWALS_UNCONFIRMED,
        Duration.ofNanos(time.nanoTime() - awaitedNanos).compareTo(limit) > 0,
        NEXT_CHECK,
        "withdrawals cannot be claimed, because what the chain decided more than %d s ago is not confirmed on L1"
                .formatted(limit.toSeconds())
            + REMEDY);
  }

  private void observe(Cause cause, boolean isPresent, Duration delay, String message) {
    Optional<String> problem = Optional.of(message).filter(_ -> isPresent && !isFrozen);
    hasFinding |= problem.isPresent();
    alarms.observe(cause, problem, delay);
  }

  static Duration longer(Duration one, Duration other) {
    return Collections.max(List.of(one, other));
  }

  Optional<Duration> stateAge() {
    return Optional.of(stateMillis)
        .filter(at -> at > 0)
        .map(at -> Duration.ofMillis(Math.max(0, time.currentTimeMillis() - at)));
  }
}
