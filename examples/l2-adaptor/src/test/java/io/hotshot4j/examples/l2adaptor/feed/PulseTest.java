package io.hotshot4j.examples.l2adaptor.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.examples.l2adaptor.chain.Inputs;
import io.hotshot4j.examples.l2adaptor.chain.Message;
import io.hotshot4j.examples.l2adaptor.chain.Terms;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** When heartbeats are due, and when the feed counts as out of date. */
class PulseTest {
  private static final Terms TERMS = new Terms(EthereumAddress.ZERO, 2);

  private final Pulse pulse = new Pulse(0);

  @Test
  void heartbeatsWaitForAQuietBlockTimeAndAreShared() {
    Pulse other = new Pulse(0);
    pulse.executed(block(5), at(10));
    other.executed(block(5), at(11));
    assertEquals(Optional.empty(), pulse.heartbeat(TERMS, at(12) - 1));
    Optional<Message> first = pulse.heartbeat(TERMS, at(12));
    assertTrue(first.isPresent());
    assertEquals(first, other.heartbeat(TERMS, at(13)));
    assertEquals(Optional.empty(), pulse.heartbeat(TERMS, at(13)));

    pulse.executed(block(6), at(13));
    assertEquals(Optional.empty(), pulse.heartbeat(TERMS, at(14)));
    assertNotEquals(first.get(), pulse.heartbeat(TERMS, at(15)).orElseThrow());
  }

  @Test
  void undecidedHeartbeatsAreRepeatedButDoNotPileUp() {
    Set<Message> distinct = new HashSet<>();
    for (int i = 1; i <= 1000; i++) {
      distinct.add(pulse.heartbeat(TERMS, at(2 * i)).orElseThrow());
    }
    assertEquals(10, distinct.size());
  }

  @Test
  void silenceIsAProblem() {
    assertEquals("no HotShot node has responded yet", pulse.problem(false, 0));
    pulse.reached(6);
    pulse.heard(5, at(1));
    assertEquals("", pulse.problem(true, at(16)));
    assertEquals("no HotShot node has responded for 16 s", pulse.problem(true, at(17)));
    pulse.heard(at(17));
    assertEquals("", pulse.problem(true, at(17)));
  }

  @Test
  void onlyALastingLagIsAProblem() {
    assertFalse(pulse.caughtUp(6));
    pulse.heard(5, 0);
    assertFalse(pulse.caughtUp(5));
    assertTrue(pulse.caughtUp(6));
    assertEquals("catching up with HotShot: at height 0 of 5", pulse.problem(false, 0));
    for (int second = 1; second < 30; second++) {
      pulse.reached(5 + second);
      pulse.heard(6 + second, at(second));
      assertEquals("", pulse.problem(true, at(second)));
    }
    pulse.heard(50, at(45));
    assertEquals("catching up with HotShot: at height 34 of 50", pulse.problem(true, at(45)));
  }

  private static long at(int seconds) {
    return Duration.ofSeconds(seconds).toNanos();
  }

  private static Inputs block(long height) {
    return new Inputs(height, 100, Optional.of(TERMS), List.of(), Optional.empty());
  }
}
