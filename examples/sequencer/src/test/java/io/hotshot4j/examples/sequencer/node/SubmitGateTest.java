package io.hotshot4j.examples.sequencer.node;

import static io.hotshot4j.query.SampleChain.GENESIS;
import static org.junit.jupiter.api.Assertions.assertThrowsExactly;

import io.hotshot4j.api.NodeRemovedException;
import io.hotshot4j.api.NotAdmittedException;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.examples.sequencer.state.SampleChains;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.transport.PeerId;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys 0 to 3 are the genesis's members, and keys 4 and 5 replace them. */
class SubmitGateTest {
  private static final List<KeyPair> KEYS = SampleChain.keys(0, 8);

  private final Set<PeerId> present = new HashSet<>();
  @TempDir private Path directory;

  private SubmitGate gate(int key, boolean hasRelay) {
    Identity identity = new Identity(KEYS.get(key), Optional.of(GENESIS), Optional.empty());
    return new SubmitGate(
        identity, Optional.of(NodeHome.of(directory)), hasRelay, present::contains);
  }

  @Test
  void aMemberThatMayHaveMissedItsRemovalRefusesUntilItsEngineAnswers() {
    SubmitGate gate = gate(0, true);
    assertThrowsExactly(NotAdmittedException.class, () -> gate.check(false));
    gate.check(true);
  }

  @Test
  void aNodeThatHasStoredItsRemovalRefusesUntilItsEngineAnswers() {
    SampleChains.fillWithAChange(directory);
    gate(4, false).check(false);
    SubmitGate removed = gate(0, true);
    assertThrowsExactly(NodeRemovedException.class, () -> removed.check(false));
    removed.check(true);
    assertThrowsExactly(NodeRemovedException.class, () -> removed.check(false));
  }

  @Test
  void aRemovalIsRememberedWhileTheEngineRestarts() {
    NodeHome.of(directory).nextStart().markNewKey(KEYS.get(0).publicKey());
    SubmitGate gate = gate(0, true);
    gate.check(false);
    SampleChain chain = new SampleChain();
    gate.follow(chain.epochs());
    gate.check(true);
    chain.ending(KEYS.subList(4, 6));
    assertThrowsExactly(NodeRemovedException.class, () -> gate.check(false));
  }

  @Test
  void anObserverWithoutARelayRefusesUntilItHasReachedAMember() {
    gate(6, true).check(false);
    SubmitGate gate = gate(6, false);
    assertThrowsExactly(NotAdmittedException.class, () -> gate.check(false));
    present.add(KEYS.get(7).publicKey().toPeerId());
    assertThrowsExactly(NotAdmittedException.class, () -> gate.check(true));
    present.add(KEYS.get(2).publicKey().toPeerId());
    assertThrowsExactly(NotAdmittedException.class, () -> gate.check(false));
    gate.check(true);
    present.clear();
    gate.check(true);
  }
}
