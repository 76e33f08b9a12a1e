package io.hotshot4j.runtime.internal.epoch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Recipients;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RoundTripProbeTest {
  private static final long MILLI = 1_000_000;

  private final List<PublicKey> keys =
      Ed25519.publicKeys(IntStream.range(0, 19).mapToObj(Ed25519::insecureKeyPair).toList());
  private final List<PeerId> others = keys.stream().skip(1).map(PublicKey::toPeerId).toList();
  private final Membership membership = Membership.of(Genesis.of(Committee.ofEqualStake(keys)));
  private final List<Recipients> requests = new ArrayList<>();
  private final Set<PeerId> present = new HashSet<>(others);

  /** When a member answers a request that is sent now, in milliseconds. By default none does. */
  private ToLongFunction<PeerId> answerMillis = _ -> Long.MAX_VALUE;

  private final TreeMap<Long, Set<PeerId>> answers = new TreeMap<>();
  private long now;
  private long resultMillis;
  private final RoundTripProbe probe =
      new RoundTripProbe(
          keys.getFirst().toPeerId(),
          () -> membership,
          present::contains,
          (to, _) -> send(to),
          () -> now);

  private void send(Recipients to) {
    requests.add(to);
    for (PeerId peer : to instanceof Recipients.Only only ? List.of(only.peer()) : others) {
      answers.computeIfAbsent(answerMillis.applyAsLong(peer), _ -> new LinkedHashSet<>()).add(peer);
    }
  }

  private void pass(long millis) {
    for (long end = now + millis * MILLI; now < end; ) {
      now += 50 * MILLI;
      while (!answers.isEmpty() && answers.firstKey() <= now / MILLI) {
        answers.pollFirstEntry().getValue().forEach(probe::onPeer);
      }
      probe.flush(_ -> {}, nanos -> resultMillis = nanos / MILLI);
    }
  }

  private void askAll() {
    probe.onOverdue();
    pass(250);
    assertEquals(Recipients.EVERYONE, requests.getLast());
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

  /** Delivers nothing for a time, and then everything within 50 ms. */
  private void pause(long millis) {
    long end = now / MILLI + millis;
    answerMillis = _ -> Math.max(end, now / MILLI + 50);
    probe.onOverdue();
    pass(millis);
    assertTrue(resultMillis >= Math.min(millis - 350, 4_000), "result " + resultMillis);
  }

  private void view(long millis) {
    probe.onProgress(new View(2), new View(1));
    pass(millis);
    probe.onProgress(new View(2), new View(2));
  }

  @Test
  void nobodyIsAskedAgainUnlessTheLastViewWasQuick() {
    view(0);
    pause(3_000);
    requests.clear();
    pass(3_000);
    view(300);
    pass(3_000);
    assertEquals(List.of(), requests);
    view(250);
    pass(100);
    assertEquals(50, resultMillis);
  }

  @ParameterizedTest
  @ValueSource(longs = {700, 2_000, 5_000, 9_000})
  void quickAnswersOfAQuorumLowerTheResultAfterEachPause(long millis) {
    for (int i = 0; i < 3; i++) {
      pause(millis);
      view(0);
      answerMillis = peer -> others.indexOf(peer) < 6 ? Long.MAX_VALUE : now / MILLI + 50;
      pass(1_600);
      assertEquals(50, resultMillis);
      requests.clear();
      pass(5_000);
      assertEquals(List.of(), requests);
    }
  }

  @Test
  void soTheyDoAfterAPauseThatLosesAllRequests() {
    askAll();
    pass(5_000);
    answerMillis = _ -> now / MILLI + 50;
    view(0);
    pass(2_500);
    assertEquals(50, resultMillis);
  }

  @Test
  void lessThanAQuorumCannotLowerTheResult() {
    pause(3_000);
    view(0);
    answerMillis = peer -> others.indexOf(peer) < 7 ? Long.MAX_VALUE : now / MILLI + 50;
    pass(1_600);
    present.remove(others.getFirst());
    probe.onPeer(others.getFirst());
    pass(10_000);
    assertEquals(2_700, resultMillis);
  }

  @Test
  void answersToEarlierRequestsDoNotLowerTheResult() {
    for (long millis = 400; millis <= 4_000; millis += 50) {
      long slow = millis;
      answerMillis = _ -> Long.MAX_VALUE;
      probe.onOverdue();
      answerMillis = peer -> now / MILLI + (others.indexOf(peer) < 6 ? 0 : slow);
      pass(250 + slow);
      view(0);
      for (int i = 0; i < 280; i++) {
        pass(50);
        assertTrue(resultMillis >= slow - 100, resultMillis + " instead of " + slow);
      }
      pass(75_000);
      requests.clear();
      pass(5_000);
      assertEquals(List.of(), requests, "probing ends although the network stays slow");
    }
  }

  @Test
  void anOverdueViewRaisesTheResultWhileTheMembersAreAskedAgain() {
    pause(1_000);
    view(0);
    answerMillis = _ -> Long.MAX_VALUE;
    pass(3_500);
    assertEquals(700, resultMillis);
    probe.onOverdue();
    pass(50);
    assertEquals(2_050, resultMillis);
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
