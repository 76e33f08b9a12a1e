package io.hotshot4j.examples.sequencer.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.l1.L1Block;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.L1Status;
import io.hotshot4j.micrometer.HotShotMeters;
import io.hotshot4j.program.internal.metrics.Meters;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.settlement.EthereumStatus;
import io.hotshot4j.settlement.EthereumStatus.Cause;
import io.hotshot4j.settlement.LightClient;
import io.hotshot4j.settlement.StakeStatus;
import io.hotshot4j.settlement.types.ExitStatus;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Each fact about L1 has its metric. */
class L1MetersTest {
  private static final L1Position POSITION =
      new L1Position(Bytes.wrap(new byte[20]), new L1Block(12, Hash.ZERO, 1_000), 5);

  private static void requireMetrics(String expected, Map<String, Double> metrics) {
    Meters meters = new Meters();
    meters.registry().clear();
    HotShotMeters.ofEthereum(() -> metrics).bindTo(meters.registry());
    meters
        .registry()
        .forEachMeter(it -> assertNotEquals("", it.getId().getDescription(), it.getId().getName()));
    assertEquals(
        expected,
        meters
            .text()
            .lines()
            .filter(line -> line.startsWith("hotshot_") && !line.matches(".* (0.0|NaN)"))
            .map(line -> line.replaceFirst("hotshot_(l1_)?", ""))
            .sorted()
            .collect(Collectors.joining(", ")));
  }

  @Test
  void aFollowerReportsEverything() {
    List<PublicKey> missing = Ed25519.publicKeys(SampleChain.keys(0, 2));
    L1Status status = new L1Status(Optional.of(POSITION), 3, missing, 7, Optional.of("down"));

    requireMetrics(
        "active 1.0, age_seconds 60.0, block 12.0, delivered 5.0, dropped_total 7.0, failing 1.0,"
            + " following 1.0, missing_signers 2.0, undelivered 3.0",
        of(Optional.empty(), Optional.of(status), Optional.empty(), Instant.ofEpochSecond(1_060)));
  }

  @Test
  void aStakeTableReportsHowFarTheMembersAreFromItsSeal() {
    List<PublicKey> absent = Ed25519.publicKeys(SampleChain.keys(0, 2));
    requireStakes(
        "stake_failing 1.0, stake_pending 1.0, stake_seal 3.0, stake_seats 5.0, stake_unready 2.0",
        new StakeStatus(OptionalLong.of(3), 5, absent, false, "", Optional.of("down")));
    requireStakes(
        "stake_seal 3.0, stake_seats 5.0",
        new StakeStatus(OptionalLong.of(3), 5, List.of(), true, "", Optional.empty()));
    requireStakes(
        "", new StakeStatus(OptionalLong.empty(), 0, List.of(), false, "", Optional.empty()));
  }

  private static void requireStakes(String expected, StakeStatus status) {
    requireMetrics(
        expected, of(Optional.empty(), Optional.empty(), Optional.of(status), Instant.EPOCH));
  }

  @Test
  void otherNodesReportOnlyThePosition() {
    requireMetrics("", of(Optional.empty(), Optional.empty(), Optional.empty(), Instant.EPOCH));
    // A clock that is behind L1's gives no negative age.
    requireMetrics(
        "active 1.0, block 12.0, delivered 5.0",
        of(Optional.of(POSITION), Optional.empty(), Optional.empty(), Instant.EPOCH));
  }

  @Test
  void aPayerReportsItsProgressItsBalanceAndEachCause() {
    var writer = new LightClient.WriterStatus(9, 2, 300, Optional.of("no funds"));
    var status =
        new EthereumStatus(
            Map.of(Cause.OTHER_CHAIN, "", Cause.PAYER_LOW, ""),
            Optional.empty(),
            Optional.empty(),
            OptionalLong.of(7),
            Optional.of(Duration.ofMinutes(1)),
            Optional.of(writer),
            Optional.of(new BigInteger("20500000000000000000")),
            Optional.of(new ExitStatus(Duration.ofDays(30), Duration.ofDays(1), false)));
    requireMetrics(
        "problem{cause=\"other_chain\"} 1.0, problem{cause=\"payer_low\"} 1.0,"
            + " settlement_age_seconds 60.0, settlement_failing 1.0, settlement_finalized_height 7.0,"
            + " settlement_freezable_seconds 86400.0,"
            + " settlement_writer_balance_ether 20.5, settlement_writer_failing 1.0,"
            + " settlement_writer_gas_day 300.0, settlement_writer_height 9.0,"
            + " settlement_writer_states_total 2.0",
        status.metrics(Instant.EPOCH));
    var blank = of(Optional.empty(), Optional.empty(), Optional.empty(), Instant.EPOCH);
    assertEquals(status.metrics(Instant.EPOCH).keySet(), blank.keySet());
    assertEquals(Double.NaN, blank.get("hotshot.settlement.writer.balance.ether"));
  }

  @Test
  void everyCauseHasAnAlertAndARemedy() throws Exception {
    String rules = Files.readString(Path.of("../monitoring/alerts.yml"));
    String page = Files.readString(Path.of("../../doc/reference/monitoring.md"));
    var ownMetric = Map.of(Cause.FOLLOWER_FAILING, "hotshot_l1_failing");
    for (Cause cause : Cause.values()) {
      String name = cause.name().toLowerCase(Locale.ROOT);
      assertTrue(rules.contains(ownMetric.getOrDefault(cause, name)), "no alert for " + name);
      assertTrue(page.contains("| `" + name + "` |"), "no remedy for " + name);
    }
  }

  private static Map<String, Double> of(
      Optional<L1Position> position,
      Optional<L1Status> follower,
      Optional<StakeStatus> stakes,
      Instant now) {
    var status =
        new EthereumStatus(
            Map.of(),
            follower,
            stakes,
            OptionalLong.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    return L1Meters.of(position, status, now);
  }
}
