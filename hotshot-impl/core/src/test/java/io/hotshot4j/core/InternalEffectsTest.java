package io.hotshot4j.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.internal.InternalEffect;
import io.hotshot4j.core.internal.InternalEffect.EnterView;
import io.hotshot4j.core.internal.InternalEffect.Halt;
import io.hotshot4j.core.internal.InternalEffect.TrustQc;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.verify.Verification;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The runtime needs no trace event: whatever it must act on is an effect. */
class InternalEffectsTest {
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

  private static List<InternalEffect> internal(List<Effect> effects) {
    return effects.stream()
        .filter(InternalEffect.Carrier.class::isInstance)
        .map(effect -> ((InternalEffect.Carrier) effect).effect())
        .toList();
  }

  @Test
  void trustsACertificateThatItFormsFromVotes() {
    assertEquals(List.of(), internal(receive(four.vote(1, 1, LEAF))));
    assertEquals(List.of(), internal(receive(four.vote(2, 1, LEAF))));
    assertEquals(
        List.of(new TrustQc(four.qc(LEAF, 1, 1, 2, 3)), new EnterView(new View(2), true)),
        internal(receive(four.vote(3, 1, LEAF))));
  }

  @Test
  void doesNotTrustACertificateThatItReceives() {
    assertEquals(
        List.of(new EnterView(new View(2), true)),
        internal(receive(new Certificates(four.qc(LEAF, 1, 1, 2, 3), Optional.empty()))));
  }

  @Test
  void entersViewsWithoutAQuorumCertificateAtStartAndAfterTimeouts() {
    assertEquals(List.of(new EnterView(new View(1), false)), internal(started));
    var tc = Fixture.tc(1, genesis, four.group(1, 0, 1, 2, 3));
    assertEquals(
        List.of(new EnterView(new View(2), false)),
        internal(receive(new Certificates(genesis, Optional.of(tc)))));
  }

  /** The member's own unrecorded timeout is also the one that makes it join the timeout. */
  @Test
  void haltsOnARollbackBeforeItAttestsAnything() {
    receive(four.timeout(1, 1, genesis));
    List<Effect> effects =
        receive(four.timeout(0, 1, genesis)).stream()
            .filter(effect -> effect instanceof CarriedEffect || effect instanceof Effect.Attest)
            .toList();
    assertEquals(new CarriedEffect(new Halt("timeout", new View(1), View.GENESIS)), effects.get(0));
    assertTrue(effects.get(1) instanceof Effect.Attest, effects::toString);
  }

  @Test
  void aPublicVisitorSeesTheTraceAndNotTheInternalEffect() {
    assertEquals(List.of(), calls(new CarriedEffect(new TrustQc(genesis)), Effect.Visitor.class));
    assertEquals(
        List.of("onTrustQc"),
        calls(
            new CarriedEffect(new TrustQc(genesis)),
            Effect.Visitor.class,
            InternalEffect.Visitor.class));
    var entered = new TraceEvent.ViewEntered(new View(1), 1, TraceEvent.EntryReason.RESTART);
    assertTrue(started.contains(new Effect.Trace(entered)));
  }

  private static List<String> calls(Effect effect, Class<?>... visitors) {
    List<String> calls = new ArrayList<>();
    ClassLoader loader = Effect.class.getClassLoader();
    effect.accept(
        (Effect.Visitor)
            Proxy.newProxyInstance(loader, visitors, (self, m, args) -> calls.add(m.getName())));
    return calls;
  }

  @Test
  void noInternalEffectHasADefault() {
    assertEquals(
        List.of(),
        Stream.of(InternalEffect.Visitor.class.getMethods()).filter(Method::isDefault).toList());
  }
}
