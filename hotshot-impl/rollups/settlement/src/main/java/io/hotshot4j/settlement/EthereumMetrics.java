package io.hotshot4j.settlement;

import io.hotshot4j.l1.internal.FollowerMetrics;
import io.hotshot4j.settlement.EthereumStatus.Cause;
import io.hotshot4j.settlement.types.ExitStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * Converts an {@link EthereumStatus} to named metric values. The module {@code hotshot-micrometer}
 * has their descriptions.
 */
final class EthereumMetrics {
  private final Map<String, Double> values = new TreeMap<>();

  private EthereumMetrics() {}

  static Map<String, Double> of(EthereumStatus status, Instant now) {
    EthereumMetrics metrics = new EthereumMetrics();
    for (Cause cause : Cause.values()) {
      metrics.flag(
          "l1.problem." + cause.name().toLowerCase(Locale.ROOT),
          status.problems().containsKey(cause));
    }
    metrics.values.putAll(FollowerMetrics.of(status.follower(), now));
    metrics.addStakes(status.stakes());
    metrics.addSettlement(status);
    return Collections.unmodifiableMap(metrics.values);
  }

  private void addStakes(Optional<StakeStatus> stakes) {
    orZero("l1.stake.seal", stakes, it -> it.seal().orElse(0));
    orZero("l1.stake.seats", stakes, StakeStatus::seats);
    orZero("l1.stake.unready", stakes, it -> it.notReady().size());
    flag(
        "l1.stake.pending",
        stakes.filter(it -> it.seal().isPresent() && !it.isCurrent()).isPresent());
    flag("l1.stake.failing", stakes.flatMap(StakeStatus::problem).isPresent());
  }

  private void addSettlement(EthereumStatus status) {
    var writer = status.writer();
    var causes = status.problems().keySet();
    orNaN(
        "settlement.finalized.height",
        status.settledHeight().stream().boxed().findAny(),
        Long::doubleValue);
    orNaN("settlement.age.seconds", status.stateAge(), Duration::toSeconds);
    orNaN("settlement.freezable.seconds", status.exit(), it -> it.timeLeft().toSeconds());
    flag("settlement.frozen", status.exit().filter(ExitStatus::isFrozen).isPresent());
    flag(
        "settlement.failing",
        causes.contains(Cause.OTHER_CHAIN) || causes.contains(Cause.CONTRACTS_UNREADABLE));
    orNaN("settlement.writer.height", writer, it -> it.height());
    orZero("settlement.writer.states", writer, it -> it.states());
    orZero("settlement.writer.gas.day", writer, it -> it.gasLastDay());
    flag(
        "settlement.writer.failing",
        causes.contains(Cause.WRITER_FAILING) || writer.flatMap(it -> it.problem()).isPresent());
    orNaN(
        "settlement.writer.balance.ether", status.payerBalance(), wei -> wei.doubleValue() / 1e18);
  }

  private void flag(String name, boolean isSet) {
    values.put("hotshot." + name, isSet ? 1.0 : 0.0);
  }

  private <T> void orZero(String name, Optional<T> part, ToDoubleFunction<T> value) {
    values.put("hotshot." + name, part.map(value::applyAsDouble).orElse(0.0));
  }

  /**
   * Adds a metric that is NaN if its value is absent. This is for values where 0 would mislead,
   * such as the balance of a node without a payer.
   */
  private <T> void orNaN(String name, Optional<T> part, ToDoubleFunction<T> value) {
    values.put("hotshot." + name, part.map(value::applyAsDouble).orElse(Double.NaN));
  }
}
