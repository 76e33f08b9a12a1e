package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.internal.SlowLinkTransitTime;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.verify.Verification;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The timeout for a large payload outlasts quick views, but only on an honest leader's evidence.
 */
class PayloadTimeoutTest {
  private static final long SECOND = 1_000_000_000L;
  private static final Payload LARGE = payload(250_000);

  private final Fixture fixture = new Fixture(1, 1, 1, 1);
  private final Replica replica =
      fixture.replica(fixture.genesis.committee().member(0).key(), Timing.defaults());
  private final Map<TimerKind, Long> timers = new EnumMap<>(TimerKind.class);
  private Block parent = fixture.genesis.block();
  private QuorumCertificate qc = fixture.genesis.quorumCertificate();
  private Optional<TimeoutCertificate> tc = Optional.empty();
  private long now;
  private boolean hasRequested;

  @BeforeEach
  void start() {
    step(new Input.Started());
  }

  @Test
  void quickViewsDoNotLowerIt() {
    failInSeparateRounds(1, 2);
    assertEquals(4 * SECOND, timeout(LARGE));
  }

  @Test
  void aSmallPayloadDoesNotGetIt() {
    failInSeparateRounds(1, 2);
    assertEquals(SECOND, timeout(payload(60_000)));
  }

  @Test
  void aFaultyLeaderCannotRaiseIt() {
    failInSeparateRounds(1, 1, 1);
    assertEquals(SECOND, timeout(LARGE));
  }

  @Test
  void aFailureWithAHalvedMinimumDoesNotCount() {
    fail();
    fail();
    quickViewsUntil(1);
    assertEquals(SECOND, timeout(LARGE));
  }

  @Test
  void theTransitTimeLimitsIt() {
    failInSeparateRounds(1, 2, 1, 2);
    assertEquals(4 * SlowLinkTransitTime.nanos(LARGE.encoded().length()), timeout(LARGE));
  }

  @Test
  void itExpires() {
    failInSeparateRounds(1, 2);
    now += 300 * SECOND;
    quickViewsUntil(1);
    assertEquals(SECOND, timeout(LARGE));
  }

  @Test
  void aQuickLargePayloadEndsIt() {
    failInSeparateRounds(1, 2);
    certify(LARGE);
    assertEquals(SECOND, timeout(LARGE));
  }

  @Test
  void thePayloadIsRequestedInItsLastQuarter() {
    failInSeparateRounds(1, 2);
    propose(LARGE);
    while (!hasRequested && now < 4 * SECOND) {
      now += AdaptiveTimeoutRule.SHORTEST_NANOS;
      step(new Input.TimerFired(TimerKind.FETCH));
    }
    assertEquals(3 * SECOND + AdaptiveTimeoutRule.SHORTEST_NANOS, now);
  }

  private static Payload payload(int bytes) {
    return Payload.of(List.of(Transaction.ofUtf8(".".repeat(bytes))));
  }

  private void failInSeparateRounds(int... leaders) {
    for (int leader : leaders) {
      quickViewsUntil(leader);
      fail();
    }
    quickViewsUntil(1);
  }

  /** Certifies at least one round of empty blocks. */
  private void quickViewsUntil(int leader) {
    for (int i = 0; i < 4 || replica.status().view().value() % 4 != leader; i++) {
      certify(Payload.EMPTY);
    }
  }

  private void certify(Payload payload) {
    parent = propose(payload);
    qc = fixture.qc(parent.commitment(), parent.view().value(), 1, 2, 3);
    tc = Optional.empty();
    tell(new Certificates(qc, tc));
  }

  private void fail() {
    long view = propose(LARGE).view().value();
    tc = Optional.of(Fixture.tc(view, qc, fixture.group(view, qc.view().value(), 1, 2, 3)));
    tell(new Certificates(qc, tc));
  }

  private long timeout(Payload payload) {
    propose(payload);
    return timers.getOrDefault(TimerKind.VIEW, now) - now;
  }

  private Block propose(Payload payload) {
    View view = replica.status().view();
    Block block =
        Block.extending(parent.leaf(), view, Epoch.FIRST, Fixture.header(payload, Hash.ZERO, 0));
    tell(fixture.proposal(block, qc, tc));
    return block;
  }

  private void tell(Message message) {
    var from = fixture.genesis.committee().member(1).key().toPeerId();
    var passed = (Verification.Passed) fixture.verifier().check(from, message);
    step(new Input.Received(passed.message()));
  }

  private void step(Input input) {
    List<Effect> effects = List.copyOf(replica.step(now, input));
    for (Effect effect : effects) {
      if (effect instanceof Effect.SetTimer timer) {
        timers.put(timer.timer(), timer.atNanos());
      } else if (effect instanceof Effect.Send send && send.message() instanceof BlockRequest) {
        hasRequested = true;
      }
    }
    for (Effect effect : effects) {
      if (effect instanceof Effect.Validate validate) {
        step(new Input.Validated(validate.block().commitment(), true));
      }
    }
  }
}
