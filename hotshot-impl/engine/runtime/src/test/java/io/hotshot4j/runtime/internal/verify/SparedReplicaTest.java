package io.hotshot4j.runtime.internal.verify;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.ForkException;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Effect;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.Recovered;
import io.hotshot4j.core.Replica;
import io.hotshot4j.core.ReplicaConfig;
import io.hotshot4j.core.ReplicaStatus;
import io.hotshot4j.core.TraceEvent;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.rules.LeaderSchedule;
import io.hotshot4j.core.rules.Ruleset;
import io.hotshot4j.core.verify.CertificateVerifier;
import io.hotshot4j.core.verify.MessageVerifier;
import io.hotshot4j.core.verify.Verification;
import io.hotshot4j.transport.PeerId;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;

/**
 * A replica that is spared old certificates does what one does that is told of all of them,
 * whatever members say, in whatever order and how often. A failure names its seed.
 */
class SparedReplicaTest {
  /** More than are remembered, with those that fail. */
  private static final int VIEWS = 3 * ObsoleteCertificateFilter.VIEWS;

  private static final int MESSAGES_PER_VIEW = 4;

  private static final Genesis GENESIS = Genesis.of(Committee.ofEqualStake(RandomHistory.keys()));

  private static final PublicKey SELF = GENESIS.committee().member(0).key();
  private static final PeerId PEER = GENESIS.committee().member(1).key().toPeerId();

  /** A replica with what stands before it. */
  private static final class Node {
    private final Replica replica =
        new Replica(
            ReplicaConfig.of(
                Membership.of(GENESIS), SELF, true, Timing.defaults(), RandomHistory.CREDULOUS),
            Recovered.fresh(GENESIS));

    private final MessageVerifier verifier =
        new MessageVerifier(
            Membership.of(GENESIS),
            LeaderSchedule.of(GENESIS),
            RandomHistory.CREDULOUS,
            new CertificateVerifier(
                Membership.of(GENESIS),
                Ruleset.of(GENESIS.committee()).thresholds(),
                RandomHistory.CREDULOUS),
            (_, _) -> true);

    private final Optional<ObsoleteCertificateFilter> old;
    private int spared;

    Node(boolean spared) {
      old = spared ? Optional.of(new ObsoleteCertificateFilter()) : Optional.empty();
      replica.step(0, new Input.Started());
    }

    /** What it does about a message, or the fork that it stops on. */
    Object hear(long now, Message message) {
      Optional<Message> left =
          old.map(o -> o.leaveOut(message, progress())).orElse(Optional.of(message));
      spared += left.equals(Optional.of(message)) ? 0 : 1;
      try {
        return replica.step(now, left.map(this::verified).orElse(instead(message))).stream()
            .filter(effect -> !isAboutEquivocation(effect))
            .toList();
      } catch (ForkException fork) {
        return fork.evidence();
      }
    }

    private Input verified(Message message) {
      Verification.Passed passed = (Verification.Passed) verifier.check(PEER, message);
      old.ifPresent(o -> o.onTold(passed.message().message()));
      return new Input.Received(passed.message());
    }

    /** Time passes all the same, and certificates still count as a heartbeat. */
    private static Input instead(Message message) {
      return new Input.Stale(
          PEER, message instanceof Certificates ? View.GENESIS : new View(View.MAX_VALUE));
    }

    private ReplicaConsensusPosition progress() {
      ReplicaStatus now = replica.status();
      return new ReplicaConsensusPosition(
          now.view(), now.record().highQc().view(), now.decided().view(), now.decided().height());
    }
  }

  /** It shows both messages whole, with the certificates that came with them. */
  private static boolean isAboutEquivocation(Effect effect) {
    return effect instanceof Effect.Trace trace && trace.event() instanceof TraceEvent.Equivocation;
  }

  @Property(tries = 15, shrinking = ShrinkingMode.OFF, seed = "1")
  @Tag("slow")
  void doesTheSame(@ForAll long seed) {
    Node told = new Node(false);
    Node spared = new Node(true);
    RandomHistory history = new RandomHistory(GENESIS, seed);
    for (int i = 0; i < VIEWS * MESSAGES_PER_VIEW; i++) {
      if (i % MESSAGES_PER_VIEW == 0) {
        history.nextView();
      }
      Message message = history.message();
      Object expected = told.hear(i * 1_000_000L, message);
      String where = "seed " + seed + ", message " + i + ": " + message;
      assertEquals(expected, spared.hear(i * 1_000_000L, message), where);
      if (!(expected instanceof List)) {
        return; // Both stop.
      }
      assertEquals(told.replica.status(), spared.replica.status(), where);
    }
    assertTrue(
        spared.replica.status().decided().height().value() > ObsoleteCertificateFilter.VIEWS / 2);
    assertTrue(spared.spared > VIEWS, "It was spared " + spared.spared);
  }

  @Tag("slow")
  @Property(tries = 15, shrinking = ShrinkingMode.OFF)
  void doesTheSameWithAFreshSeed(@ForAll long seed) {
    doesTheSame(seed);
  }
}
