package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Effect.EnterView;
import io.hotshot4j.core.Effect.Halt;
import io.hotshot4j.core.Effect.TrustQc;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.verify.Verification;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The runtime needs no trace event: whatever it must act on is an effect. */
class ReplicaEffectsTest {
  private static final Hash LEAF = Fixture.hash("leaf");

  private final Fixture four = new Fixture(1, 1, 1, 1);
  private final QuorumCertificate genesis = four.genesis.quorumCertificate();
  private final Replica replica = four.replica(key(0), Fixture.fastTiming());
  private final List<Effect> started = replica.step(0, new Input.Started());

  private PublicKey key(int member) {
    return four.genesis.committee().member(member).key();
  }

  private List<Effect> receive(Message message) {
    var passed = (Verification.Passed) four.verifier().check(key(1).toPeerId(), message);
    return replica.step(0, new Input.Received(passed.message()));
  }

  /** The effects that trust a certificate or enter a view. */
  private static List<Effect> progress(List<Effect> effects) {
    return effects.stream()
        .filter(each -> each instanceof TrustQc || each instanceof EnterView)
        .toList();
  }

  @Test
  void trustsACertificateThatItFormsFromVotes() {
    assertEquals(List.of(), progress(receive(four.vote(1, 1, LEAF))));
    assertEquals(List.of(), progress(receive(four.vote(2, 1, LEAF))));
    assertEquals(
        List.of(new TrustQc(four.qc(LEAF, 1, 1, 2, 3)), new EnterView(new View(2), true)),
        progress(receive(four.vote(3, 1, LEAF))));
  }

  @Test
  void doesNotTrustACertificateThatItReceives() {
    assertEquals(
        List.of(new EnterView(new View(2), true)),
        progress(receive(new Certificates(four.qc(LEAF, 1, 1, 2, 3), Optional.empty()))));
  }

  @Test
  void entersViewsWithoutAQuorumCertificateAtStartAndAfterTimeouts() {
    assertEquals(List.of(new EnterView(new View(1), false)), progress(started));
    var tc = Fixture.tc(1, genesis, four.group(1, 0, 1, 2, 3));
    assertEquals(
        List.of(new EnterView(new View(2), false)),
        progress(receive(new Certificates(genesis, Optional.of(tc)))));
  }

  /** The member's own unrecorded timeout is also the one that makes it join the timeout. */
  @Test
  void haltsOnARollbackBeforeItAttestsAnything() {
    receive(four.timeout(1, 1, genesis));
    List<Effect> effects = receive(four.timeout(0, 1, genesis));
    Halt halt = new Halt("timeout", new View(1), View.GENESIS);
    assertTrue(effects.stream().anyMatch(Effect.Attest.class::isInstance), effects::toString);
    List<Effect> before = effects.subList(0, effects.indexOf(halt));
    assertTrue(before.stream().noneMatch(Effect.Attest.class::isInstance), effects::toString);
  }
}
