package io.hotshot4j.runtime.internal.epoch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.core.Recipients;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RoundTripProbeTest {
  private static final long MILLI = 1_000_000;

  private final List<PublicKey> keys =
      Ed25519.publicKeys(IntStream.range(0, 19).mapToObj(Ed25519::insecureKeyPair).toList());
  private final List<PeerId> others = keys.stream().skip(1).map(PublicKey::toPeerId).toList();
  private final Membership membership = Membership.of(Genesis.of(Committee.ofEqualStake(keys)));
  private final List<Recipients> requests = new ArrayList<>();
  private long now;
  private long resultMillis;
  private final RoundTripProbe probe =
      new RoundTripProbe(
          keys.get(0).toPeerId(),
          () -> membership,
          others::contains,
          (to, request) -> requests.add(to),
          () -> now);

  private void pass(long millis) {
    for (long end = now + millis * MILLI; now < end; ) {
      now += 50 * MILLI;
      probe.flush(at -> {}, nanos -> resultMillis = nanos / MILLI);
    }
  }

  private void askAll() {
    probe.onOverdue();
    pass(250);
    assertEquals(Recipients.EVERYONE, requests.get(requests.size() - 1));
    requests.clear();
  }

  @Test
  void onePromptAnswerEndsIt() {
    probe.onOverdue();
    others.forEach(probe::onPeer);
    pass(5_000);
    assertEquals(3, requests.size());
    assertEquals(0, resultMillis);
  }

  @Test
  void lessThanAThirdOfTheStakeCannotRaiseTheResult() {
    askAll();
    others.stream().skip(6).forEach(probe::onPeer);
    pass(5_000);
    assertEquals(0, resultMillis);
  }

  @Test
  void theResultRisesWhileAnswersAreMissingAndThenDecays() {
    askAll();
    pass(800);
    assertEquals(800, resultMillis);
    others.forEach(probe::onPeer);
    pass(15_000);
    assertEquals(400, resultMillis);
  }

  @Test
  void lostRequestsAreRepeatedUpToTheLongestResult() {
    askAll();
    pass(1_000);
    assertEquals(15, requests.size());
    pass(10_000);
    assertEquals(4_000, resultMillis);
    assertEquals(3 * 15, requests.size());
  }

  @Test
  void frequentOverdueViewsDoNotPreventTheNextProbe() {
    askAll();
    others.forEach(probe::onPeer);
    for (int i = 0; i < 4; i++) {
      pass(300);
      probe.onOverdue();
    }
    assertFalse(requests.isEmpty());
  }
}
