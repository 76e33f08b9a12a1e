package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.StartMode;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.types.View;
import io.hotshot4j.storage.MemoryStorage;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** L7c: a member of a network that is too small for reports loses its safety record. */
@Execution(ExecutionMode.CONCURRENT)
class ForcedRejoinTest {
  private static TestNetwork running(int members) {
    TestNetwork network = TestNetwork.of(members).startAll();
    network.submit(0, "before ", 5);
    network.awaitTransactions(5);
    return network;
  }

  private static void force(TestNetwork network, int node, ConsensusStorage storage) {
    Ledger ledger = new Ledger();
    NodeBuilder builder = network.builder(node).application(ledger).storage(storage);
    builder.options(network.options.withStartMode(StartMode.REJOINING)).forceRejoin(true);
    network.nodes.put(node, builder.start());
    network.ledgers.put(node, ledger);
  }

  private static ConsensusStorage stop(TestNetwork network, int node) {
    network.stop(node);
    return Objects.requireNonNull(network.storages.get(node));
  }

  private static void assertContinues(TestNetwork network, List<String> before) {
    network.submit(0, "after " + before.size() + " ", 3);
    network.awaitTransactions(before.size() + 3);
    for (int node : network.nodes.keySet()) {
      assertEquals(
          before, List.copyOf(network.ledger(node).transactions).subList(0, before.size()));
      Await.until(() -> "ready, " + network, () -> network.node(node).readiness().isReady());
    }
  }

  private static List<String> chain(TestNetwork network) {
    return List.copyOf(network.ledger(0).transactions);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void aWipedMemberContinuesTheChainOfTheOthersAboveAllEarlierViews(int members) {
    try (TestNetwork network = running(members)) {
      // The second time, its storage has no trace of the first jump.
      for (int time = 0; time < 2; time++) {
        List<String> before = chain(network);
        network.stop(1);
        View reached = network.node(0).status().view();
        MemoryStorage empty = MemoryStorage.create();
        network.storages.put(1, empty);
        force(network, 1, empty);
        Await.until(
            () -> "a later view, " + network,
            () -> network.node(0).status().view().value() > reached.value() + 1);
        assertContinues(network, before);
      }
      network.stop(1);
      network.start(1, new Ledger());
      assertContinues(network, chain(network));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void allMembersContinueFromTheirBlocks(int members) {
    try (TestNetwork network = running(members)) {
      List<String> before = chain(network);
      for (int node = 0; node < members; node++) {
        network.stop(node);
      }
      for (int node = 0; node < members; node++) {
        force(network, node, Objects.requireNonNull(network.storages.get(node)));
      }
      assertContinues(network, before);
    }
  }

  @Test
  void aMemberThatCanGetReportsIsRefusedAndKeepsItsRecord() throws Exception {
    try (TestNetwork network = running(4)) {
      ConsensusStorage storage = stop(network, 3);
      assertRefused("the other members are a quorum", network, 3, storage);
      StoredRecords.Signed signed =
          StoredRecords.signed(storage.recover().safetyRecord().orElseThrow());
      assertTrue(signed.votes().isPresent());
    }
  }

  @Test
  void anObserverAndAnOnlyMemberWithoutTheChainAreRefused() {
    try (TestNetwork network = TestNetwork.of(1)) {
      assertRefused("is not a member's", network, 1, MemoryStorage.create());
      assertRefused("its storage lacks the chain", network, 0, MemoryStorage.create());
      NodeBuilder joining = network.builder(0).forceRejoin(true);
      joining.application(new Ledger()).storage(MemoryStorage.create());
      assertEquals(
          "A forced rejoin needs StartMode.REJOINING",
          assertThrows(HotShotException.class, joining::start).getMessage());
    }
  }

  private static void assertRefused(
      String why, TestNetwork network, int node, ConsensusStorage storage) {
    String message =
        assertThrows(HotShotException.class, () -> force(network, node, storage)).getMessage();
    assertTrue(String.valueOf(message).contains(why), message);
  }
}
