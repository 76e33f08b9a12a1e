package io.hotshot4j.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.harness.Founders;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A new network has the newest versions, and an existing one keeps its own. */
@Timeout(120)
class NetworkVersionsTest {
  private static final Transaction CALL = Transaction.ofUtf8("call");
  private static final StateMachine<Long> COUNTER =
      (state, _, _) -> Outcome.done(state.add("n", 1));

  @Test
  @Tag("slow")
  void aLocalClusterRunsWhatProductionRuns() {
    try (LocalCluster<Long> cluster = LocalCluster.start(4, COUNTER)) {
      Genesis genesis = cluster.genesis();
      assertEquals(StateRules.newest(Genesis.of(genesis.committee()), COUNTER), genesis);
      assertEquals(SigningDomain.NEWEST_VERSION, genesis.protocolVersion());
      ReplicatedState<Long> node = cluster.node(0);
      assertEquals(GenesisRulesAndMachineVersion.NEWEST, node.summary().rules());
      for (int i = 0; node.engine().epochStatus().decidedByCommitVotes() == 0; i++) {
        assertTrue(i < 50, "no block was decided by commit votes");
        node.execute(CALL).join();
      }
    }
  }

  @Test
  @Tag("slow")
  void aProgramThatComputesItsGenesisIsSentToTheStoredOne(@TempDir Path home) {
    Committee members = Committee.ofEqualStake(List.of(NodeHome.of(home).publicKey()));
    Genesis computed = StateRules.newest(Genesis.of(members), COUNTER);
    Founders.ofOldNetwork(home, computed.withProtocolVersion(2), members.member(0).key());
    try (var node = builder(home).start()) {
      node.execute(CALL).join();
    }

    Path stored = home.resolve("genesis.json");
    var changed = builder(home).genesis(computed);
    String refusal = assertThrows(HotShotException.class, changed::start).toString();
    assertTrue(refusal.contains("load the stored " + stored), refusal);

    try (var node = builder(home).genesis(stored).start()) {
      assertEquals(2, node.execute(CALL).join().result());
      assertEquals(2, node.engine().epochStatus().membership().protocolVersion());
    }
  }

  @ParameterizedTest
  @CsvSource({"1, 1, false", "4, 2, false", "4, 3, false", "3, 4, false", "2, 4, true"})
  void olderVersionsAreRefusedUntilTheGenesisIsCorrected(
      int protocol, int rules, boolean isMarked, @TempDir Path home) throws IOException {
    PublicKey key = NodeHome.of(home).publicKey();
    if (isMarked) {
      NodeHome.of(home).nextStart().markNewKey(key);
    }
    Genesis newest = StateRules.newest(Genesis.of(Committee.ofEqualStake(List.of(key))), COUNTER);
    Genesis old =
        new GenesisRulesAndMachineVersion(rules, 1).applyTo(newest.withProtocolVersion(protocol));
    String refusal =
        assertThrows(HotShotException.class, builder(home).genesis(old)::start).toString();
    assertEquals(protocol < 4, refusal.contains("\"protocolVersion\": 4"), refusal);
    assertEquals(
        rules < 4, refusal.contains("\"stateRules\": 4 and \"machineVersion\": 1"), refusal);
    assertEquals(Optional.empty(), NodeHome.of(home).genesis());
    NodeHome.of(home).store(old); // As after a start that was killed before its refusal.
    String advice =
        assertThrows(HotShotException.class, builder(home).genesis(newest)::start).toString();
    assertTrue(advice.contains("delete that file if it is wrong"), advice);
    Files.delete(NodeHome.of(home).genesisFile());
    try (var node = builder(home).genesis(newest).start()) {
      assertEquals(1, node.execute(CALL).join().result());
    }
    assertEquals(Optional.of(newest), NodeHome.of(home).genesis());
  }

  private static StateBuilder<Long> builder(Path home) {
    return ReplicatedState.builder(COUNTER, Backend.memory())
        .home(home)
        .transport(run -> MemoryNetwork.create().endpoint(run.id()));
  }
}
