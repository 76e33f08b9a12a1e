package io.hotshot4j.state;

import static io.hotshot4j.state.internal.app.Driver.mentions;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.harness.Founders;
import io.hotshot4j.light.CertifiedStateProof;
import io.hotshot4j.light.FinalityVerifier;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.internal.app.Script;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real nodes, and a wallet that has only the genesis and the bytes of a proof. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ProofsTest {
  private static final Genesis GENESIS =
      Driver.withNewestRules(
          Genesis.of(Committee.ofEqualStake(List.of(Driver.signer(0).publicKey()))));

  private final MemoryNetwork network = MemoryNetwork.create();

  private StateBuilder<String> inMemory(int index) {
    return inMemory(index, new Script(0));
  }

  private StateBuilder<String> inMemory(int index, StateMachine<String> machine) {
    return ReplicatedState.builder(machine, Backend.memory())
        .genesis(GENESIS)
        .crypto(Ed25519.suite(Ed25519.insecureKeyPair(index)))
        .storage(MemoryStorage.create(0))
        .options(options -> options.withSnapshotEvery(4).withRetainedBlocks(0))
        .transport(node -> network.endpoint(node.id()));
  }

  private static BlockHeight execute(ReplicatedState<String> node, String call) {
    return node.execute(Transaction.ofUtf8(call)).join().height();
  }

  private static Optional<Long> proven(ReplicatedState<?> node, Consistency when, String key)
      throws DecodeException {
    Bytes sent = node.prove(when, key).join().encoded();
    var verifier = new FinalityVerifier(GENESIS, Ed25519.quorumScheme());
    return CertifiedStateProof.decode(sent).verify(verifier, key).map(Bytes::toLong);
  }

  private static void assertNotRetained(CompletableFuture<?> answer, String why) {
    Throwable cause = assertThrows(CompletionException.class, answer::join).getCause();
    assertEquals(
        RequestException.Reason.NOT_RETAINED,
        assertInstanceOf(RequestException.class, cause).reason());
    mentions(String.valueOf(cause), why);
  }

  @Test
  @Tag("slow")
  void pastHeightsAreProvedAfterAChangeOfMembersAndWithoutTheirBlocks() throws Exception {
    try (ReplicatedState<String> node = inMemory(0).start()) {
      assertNotRetained(node.prove(Consistency.at(BlockHeight.GENESIS), "a"), "no header");
      assertEquals(Optional.of(7L), proven(node, Consistency.LOCAL, "initial"));
      BlockHeight first = execute(node, "add a 1");
      while (node.engine().decided(first).isPresent()) {
        execute(node, "add b 1");
      }
      assertEquals(Optional.empty(), proven(node, Consistency.at(first), "b"));
      try (ReplicatedState<String> joined = inMemory(1).start()) {
        assertEquals(Optional.of(1L), proven(joined, Consistency.atLeast(first), "a"));
        assertNotRetained(joined.prove(Consistency.at(first), "a"), "the oldest height");
        execute(node, "add a 1; name 2");
        while (node.engine().epochs().end(Epoch.FIRST).isEmpty()) {
          execute(node, "add b 1");
        }
        assertEquals(Optional.of(2L), proven(joined, Consistency.LINEARIZABLE, "a"));
        BlockHeight last = execute(node, "add a 1");
        for (BlockHeight height = first; !height.isAfter(last); height = height.next()) {
          Consistency at = Consistency.at(height);
          assertEquals(
              Optional.of(node.read(at, state -> state.getLong("a")).join()),
              proven(node, at, "a"));
        }
        assertEquals(Optional.of(1L), proven(node, Consistency.at(first), "a"));
        assertFalse(node.prove(Consistency.at(first), "a").join().links().isEmpty());
      }
    }
  }

  @Test
  void aWalletGetsOnlyTheEndsThatItLacks() throws Exception {
    StateMachine<String> restaking =
        (state, _, _) -> {
          long stake = 1 + state.add("changes", 1);
          state.nameCommittee(
              Committee.of(List.of(new Member(Driver.signer(0).publicKey(), stake))));
          return Outcome.done("");
        };
    var verifier = new FinalityVerifier(GENESIS, Ed25519.quorumScheme());
    try (ReplicatedState<String> node = inMemory(0, restaking).start()) {
      CertifiedStateProof proof;
      for (int ends = 1; ends <= 3; ends++) {
        execute(node, "");
        do {
          Epoch known = verifier.epochs().latest().epoch();
          proof = node.prove(Consistency.LINEARIZABLE, "changes", known).join();
          assertTrue(proof.ends().size() <= 1);
          assertEquals(Optional.of(Bytes.ofLong(ends)), proof.verify(verifier, "changes"));
        } while (proof.block().leaf().epoch().value() <= ends);
      }
      long lastEnd = verifier.epochs().latest().root().height().value();
      for (long height = 1; height <= lastEnd + 1; height++) {
        for (int known = 0; known <= 5; known++) {
          proof = node.prove(Consistency.at(new BlockHeight(height)), "a", new Epoch(known)).join();
          assertEquals(
              Math.max(height > lastEnd ? 0 : 1, Math.min(3, 4 - known)), proof.ends().size());
          assertEquals(Optional.empty(), proof.verify(verifier, "a"));
        }
      }
    }
  }

  @Test
  void aReadWaitsForItsHeightAndTheHistoryHasTheConfiguredLimit() {
    assertThrows(IllegalArgumentException.class, () -> inMemory(0).history(-1, 0));
    assertThrows(IllegalArgumentException.class, () -> inMemory(0).history(0, -1));
    try (ReplicatedState<String> node = inMemory(0).history(20, 1 << 20).start()) {
      BlockHeight first = execute(node, "add a 1");
      BlockHeight coming = node.summary().height().next().next();
      var waiting = node.read(Consistency.at(coming), StateView::height);
      execute(node, "add a 1");
      execute(node, "add a 1");
      assertEquals(coming, waiting.join());
      while (!node.summary().height().isAfter(new BlockHeight(first.value() + 20))) {
        execute(node, "add a 1");
      }
      assertNotRetained(node.read(Consistency.at(first), _ -> 0), "the oldest height");
    }
  }

  @Test
  @Tag("slow")
  void theHistorySurvivesARestartOnADatabase(@TempDir Path directory) throws Exception {
    BlockHeight first;
    try (ReplicatedState<String> node = onDisk(directory)) {
      first = execute(node, "add a 1");
      execute(node, "add a 1");
    }
    try (ReplicatedState<String> node = onDisk(directory)) {
      assertEquals(Optional.of(2L), proven(node, Consistency.LOCAL, "a"));
      assertTrue(execute(node, "clear a").isAfter(first));
      assertEquals(Optional.of(1L), proven(node, Consistency.at(first), "a"));
      assertEquals(Optional.empty(), proven(node, Consistency.LOCAL, "a"));
    }
  }

  private static ReplicatedState<String> onDisk(Path directory) {
    return ReplicatedState.builder(
            new Script(0), Backend.jdbc("jdbc:sqlite:" + directory.resolve("state.db")))
        .home(Founders.home(directory.resolve("home"), Ed25519.insecureKeyPair(0).publicKey()))
        .genesis(GENESIS)
        .crypto(Ed25519.suite(Ed25519.insecureKeyPair(0)))
        .transport(node -> MemoryNetwork.create().endpoint(node.id()))
        .start();
  }
}
