package io.hotshot4j.runtime.internal.context;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.transport.PeerId;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LeavingMembersTest {
  private static final long WEEK = LeavingMembers.AFTER_REMOVAL.toMillis();
  private static final long BLOCKS = LeavingMembers.BLOCKS_AFTER_REMOVAL;

  private Set<PeerId> admitted = Set.of();
  private long now;
  private final LeavingMembers leavers = new LeavingMembers(keys -> admitted = keys, () -> now);

  private static Committee committee(int... seeds) {
    return Committee.ofEqualStake(
        IntStream.of(seeds).mapToObj(seed -> Ed25519.insecureKeyPair(seed).publicKey()).toList());
  }

  private static PeerId peer(int seed) {
    return Ed25519.insecureKeyPair(seed).publicKey().toPeerId();
  }

  private Set<PeerId> admittedAt(long millis) {
    now = millis;
    leavers.expire(BLOCKS);
    return admitted;
  }

  @Test
  void aLeaverStaysAdmittedForAWeekHoweverManyEpochsPass() {
    leavers.onEnd(committee(0, 1), committee(1, 2), 0, 0);
    leavers.onEnd(committee(1, 2), committee(2, 3), 0, 1_000);
    leavers.onEnd(committee(2, 3), committee(2, 3, 4), 0, 2_000);
    assertEquals(Set.of(peer(0), peer(1)), admittedAt(WEEK));
    assertEquals(Set.of(peer(1)), admittedAt(WEEK + 1));
    assertEquals(Set.of(), admittedAt(WEEK + 1_001));
  }

  @Test
  void aRestartDoesNotAdmitEarlierLeaversAgain() {
    now = 2 * WEEK;
    leavers.onEnd(committee(0, 1), committee(1), 0, 0);
    leavers.expire(BLOCKS);
    assertEquals(Set.of(), admitted);
  }

  @Test
  void aHaltAroundTheChangeDoesNotUseUpTheWeek() {
    now = 2 * WEEK;
    leavers.onEnd(committee(0, 1), committee(1), 50, 0);
    leavers.expire(49 + BLOCKS);
    assertEquals(Set.of(peer(0)), admitted);
    leavers.expire(50 + BLOCKS);
    assertEquals(Set.of(), admitted);
  }

  @Test
  void aLeaverWhoseBlocksAreStillFetchedStaysLonger() {
    leavers.onEnd(committee(0, 1), committee(1), 0, 0);
    now = WEEK;
    leavers.need(peer(0));
    long end = WEEK + LeavingMembers.AFTER_NEED.toMillis();
    assertEquals(Set.of(peer(0)), admittedAt(end));
    assertEquals(Set.of(), admittedAt(end + 1));
  }
}
