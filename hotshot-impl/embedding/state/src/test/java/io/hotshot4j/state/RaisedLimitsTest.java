package io.hotshot4j.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A state machine raises the limits of a block. */
@Tag("slow")
@Timeout(120)
class RaisedLimitsTest {
  /** Its calls are "name BYTES COUNT" and "approve BYTES COUNT". Others return the limits. */
  private static final StateMachine<String> MACHINE =
      (state, call, block) -> {
        List<String> words = List.of(call.bytes().utf8().split(" "));
        if (words.size() != 3) {
          return Outcome.done(block.limits().toString());
        }
        var next = new BlockLimits(Integer.parseInt(words.get(1)), Integer.parseInt(words.get(2)));
        if (words.getFirst().equals("approve")) {
          return Outcome.done("" + state.approveLimits(next));
        }
        state.nameLimits(next);
        return Outcome.done("named");
      };

  private static String call(ReplicatedState<String> node, String text) {
    return node.execute(Transaction.ofUtf8(text)).join().result();
  }

  private static void assertRefused(String reason, ReplicatedState<String> node, String text) {
    String failure = assertThrows(CompletionException.class, () -> call(node, text)).toString();
    assertTrue(failure.contains(reason), failure);
  }

  private static void awaitLimits(ReplicatedState<String> node, BlockLimits limits) {
    Eventually.until("the limits rise", () -> call(node, "?").equals(limits.toString()));
  }

  private static ReplicatedState<String> start(NodeHome home) {
    Genesis genesis =
        Genesis.of(Committee.ofEqualStake(List.of(home.publicKey())))
            .withMaxBlockBytes(4096)
            .withMaxTransactions(2);
    return ReplicatedState.builder(MACHINE, Backend.memory())
        .home(home)
        .genesis(Driver.withNewestRules(genesis))
        .transport(run -> MemoryNetwork.create().endpoint(run.id()))
        .start();
  }

  @Test
  void largerCallsAndBlocksRunAfterARaiseAndAreReplayed(@TempDir Path directory) {
    String large = "x".repeat(10_000);
    BlockLimits raised = new BlockLimits(65_536, 100);
    try (ReplicatedState<String> node = start(NodeHome.of(directory))) {
      assertRefused("bytes", node, large);
      assertEquals("named", call(node, "name 65536 100"));
      awaitLimits(node, raised);
      assertEquals(raised.toString(), call(node, large));
      var calls =
          Collections.nCopies(50, Transaction.ofUtf8("?")).stream().map(node::execute).toList();
      long blocks = calls.stream().map(it -> it.join().height()).distinct().count();
      assertTrue(blocks < 25, blocks + " blocks");
      assertRefused("can only rise", node, "name 8192 100");
    }
    try (ReplicatedState<String> node = start(NodeHome.of(directory))) {
      awaitLimits(node, raised);
      assertEquals(raised.toString(), call(node, large));
    }
  }

  @Test
  void aQuorumOfApprovalsRaisesTheLimits() {
    try (LocalCluster<String> cluster = LocalCluster.start(4, MACHINE)) {
      BlockLimits raised = cluster.genesis().limits().withMaxTransactions(10_001);
      String approval = "approve %s 10001".formatted(raised.maxBlockBytes());
      assertEquals("false", call(cluster.node(0), approval));
      assertEquals("false", call(cluster.node(0), approval));
      assertEquals("false", call(cluster.node(1), approval));
      assertEquals("false", call(cluster.node(2), approval.replace("10001", "10002")));
      assertFalse(cluster.node(2).engine().epochStatus().change().isPresent());
      assertEquals("true", call(cluster.node(3), approval));
      awaitLimits(cluster.node(2), raised);
    }
  }

  @Test
  void withMembersAMachineCannotRaiseThem() {
    try (LocalCluster<String> cluster = LocalCluster.startWithMembers(1, MACHINE)) {
      assertRefused("Members", cluster.node(0), "name 8388608 10000");
      assertRefused("Members", cluster.node(0), "approve 8388608 10000");
    }
  }
}
