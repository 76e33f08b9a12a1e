package io.hotshot4j.runtime.internal.jointrecovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.safety.SafetyGuard;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.safety.Unsigned;
import io.hotshot4j.runtime.internal.jointrecovery.RecoveryRule.Refuse;
import io.hotshot4j.runtime.internal.jointrecovery.RecoveryRule.Skip;
import io.hotshot4j.runtime.internal.jointrecovery.RecoveryRule.Step;
import io.hotshot4j.runtime.internal.jointrecovery.RecoveryRule.Store;
import io.hotshot4j.runtime.internal.jointrecovery.RecoveryRule.Wait;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecoveryRuleTest {
  private static final Committee FOUR =
      Committee.ofEqualStake(
          IntStream.range(0, 4)
              .mapToObj(i -> new PublicKey(Bytes.wrap(new byte[] {(byte) i})))
              .toList());
  private static final SafetyRecord LOST = SafetyRecord.lost(qc(10));
  private static final SafetyRecord IDLE = SafetyRecord.initial(qc(10));
  private static final SafetyRecord VOTED = IDLE.withVote(new View(11), Hash.ZERO);
  private static final SafetyRecord FLOORED = LOST.withFloor(new View(12));
  private static final SafetyRecord PAUSED = VOTED.withPause(new View(12));

  private static QuorumCertificate qc(long view) {
    return new QuorumCertificate(
        Hash.ZERO, new View(view), Epoch.FIRST, SignerSet.NONE, Bytes.EMPTY);
  }

  private static SafetyRecordSummary summary(SafetyRecord record) {
    return SafetyRecordSummary.of(record, record.equals(LOST), Hash.ZERO);
  }

  private static Map<Integer, SafetyRecordSummary> round(SafetyRecord... records) {
    Map<Integer, SafetyRecordSummary> round = new TreeMap<>();
    List.of(records).forEach(record -> round.put(round.size(), summary(record)));
    return round;
  }

  /** Returns the step of the first member. */
  private static Step after(Map<Integer, SafetyRecordSummary> previous, SafetyRecord... records) {
    return RecoveryRule.next(FOUR, records[0], summary(records[0]), previous, round(records));
  }

  private static Step step(SafetyRecord... records) {
    return after(round(records), records);
  }

  @Test
  void aStandingNeedsItsCertificateAndANearView() {
    assertTrue(RecoveryRule.counts(summary(PAUSED), IDLE, Duration.ZERO));
    assertFalse(RecoveryRule.counts(summary(IDLE.learning(qc(11))), IDLE, Duration.ZERO));
    SafetyRecordSummary far = summary(IDLE.withPause(new View(1011)));
    assertFalse(RecoveryRule.counts(far, IDLE, Duration.ZERO));
    assertTrue(RecoveryRule.counts(far, IDLE, Duration.ofSeconds(1)));
  }

  @Test
  void participantsAreAQuorumAndSurvivorsAreBlocking() {
    assertTrue(RecoveryRule.objection(FOUR, List.of(0, 1)).isPresent());
    assertEquals(Optional.empty(), RecoveryRule.objection(FOUR, List.of(0, 1, 3)));
    assertInstanceOf(Refuse.class, step(LOST, VOTED, LOST, LOST));
  }

  @Test
  void aMemberWithOnlyAFloorIsNoSurvivor() {
    assertInstanceOf(Refuse.class, step(LOST, VOTED, FLOORED));
    assertInstanceOf(Refuse.class, step(LOST, VOTED, FLOORED.learning(tc(11))));
    assertInstanceOf(Store.class, step(LOST, VOTED, FLOORED.learning(tc(12))));
    assertInstanceOf(Store.class, step(LOST, VOTED, FLOORED.learning(qc(11))));
  }

  private static TimeoutCertificate tc(long view) {
    var group = new TimeoutCertificate.Group(new View(10), SignerSet.of(0), Bytes.EMPTY);
    return new TimeoutCertificate(new View(view), Epoch.FIRST, List.of(group), qc(10));
  }

  @Test
  void theFloorIsAboveEveryVoteAndPauseOfASurvivor() {
    assertEquals(new Store(FLOORED), step(LOST, IDLE, VOTED, FLOORED));
    assertEquals(new Store(LOST.withFloor(new View(13))), step(LOST, IDLE, PAUSED));
  }

  @Test
  void survivorsPauseOnceAllHaveRecordsAndOnlyIfOneIsStuck() {
    assertEquals(new Wait(List.of(3)), step(VOTED, IDLE, FLOORED, LOST));
    assertEquals(new Store(PAUSED), step(VOTED, IDLE, FLOORED, FLOORED));
    assertEquals(new Wait(List.of()), step(VOTED, IDLE, VOTED.withTimeout(new View(11))));
  }

  @Test
  void aSkipNeedsTwoClosedRoundsOfTheSameStarts() {
    assertEquals(new Skip(new View(13)), step(FLOORED, PAUSED, PAUSED));
    assertEquals(new Skip(new View(13)), step(FLOORED, PAUSED, PAUSED.withTimeout(new View(13))));
    assertEquals(new Wait(List.of(2)), step(FLOORED, PAUSED, VOTED));
    assertEquals(new Wait(List.of(0, 1, 2)), after(Map.of(), FLOORED, PAUSED, PAUSED));
    Map<Integer, SafetyRecordSummary> first = round(FLOORED, PAUSED, VOTED);
    assertEquals(new Wait(List.of(2)), after(first, FLOORED, PAUSED, PAUSED));
    first.put(2, SafetyRecordSummary.of(PAUSED, false, Hash.parse("0x" + "1".repeat(64))));
    assertEquals(new Wait(List.of(2)), after(first, FLOORED, PAUSED, PAUSED));
  }

  @Test
  void theGuardEnforcesAPauseAndTakesNothingElse() throws Exception {
    SafetyGuard guard = new SafetyGuard(VOTED);
    View view = new View(12);
    assertTrue(guard.objectionToRecovery(IDLE.withPause(view)).isPresent());
    assertTrue(guard.objectionToRecovery(PAUSED.withFloor(view)).isPresent());
    assertEquals(
        Optional.empty(), guard.objectionToRecovery(SafetyRecord.decode(PAUSED.encoded())));
    assertTrue(guard.objectionToRecovery(VOTED.withPause(new View(11))).isPresent());
    var vote = new Unsigned.UnsignedVote(view, Epoch.FIRST, Hash.ZERO, 0);
    assertTrue(guard.objection(PAUSED.withVote(view, Hash.ZERO), vote).isPresent());
  }
}
