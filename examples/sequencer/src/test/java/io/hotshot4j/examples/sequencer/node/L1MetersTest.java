package io.hotshot4j.examples.sequencer.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.examples.sequencer.http.L1Report;
import io.hotshot4j.examples.sequencer.metrics.Meters;
import io.hotshot4j.l1.L1Block;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.L1Status;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.settlement.StakeStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Each fact about L1 has its metric. */
class L1MetersTest {
  private static final L1Position POSITION =
      new L1Position(Bytes.wrap(new byte[20]), new L1Block(12, Hash.ZERO, 1_000), 5);

  private static void requireMetrics(String expected, L1Report report) {
    Meters meters = new Meters();
    new L1Meters(() -> report).bindTo(meters.registry());
    assertEquals(
        expected,
        meters
            .text()
            .lines()
            .filter(line -> line.startsWith("hotshot_l1_") && !line.endsWith(" 0.0"))
            .map(line -> line.substring("hotshot_l1_".length()))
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
        L1Report.of(
            status.position(),
            Optional.of(status),
            Optional.empty(),
            Instant.ofEpochSecond(1_060)));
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
        expected,
        L1Report.of(Optional.empty(), Optional.empty(), Optional.of(status), Instant.EPOCH));
  }

  @Test
  void otherNodesReportOnlyThePosition() {
    requireMetrics(
        "", L1Report.of(Optional.empty(), Optional.empty(), Optional.empty(), Instant.EPOCH));
    // A clock that is behind L1's gives no negative age.
    requireMetrics(
        "active 1.0, block 12.0, delivered 5.0",
        L1Report.of(Optional.of(POSITION), Optional.empty(), Optional.empty(), Instant.EPOCH));
  }
}
