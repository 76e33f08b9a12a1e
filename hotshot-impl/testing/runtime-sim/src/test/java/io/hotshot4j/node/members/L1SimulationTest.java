package io.hotshot4j.node.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.l1.L1Batch;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.light.NamespacedTransaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the decided chain of a simulation against the inbox, without the rules under test. */
class L1SimulationTest {
  static LongStream seeds() {
    return LongStream.range(0, Long.getLong("l1.seeds", 2))
        .map(i -> Long.getLong("l1.seed", 1) + i);
  }

  @ParameterizedTest(name = "seed {0}")
  @Tag("slow")
  @MethodSource("seeds")
  void aFaultyLeaderBreaksNeitherTheRulesNorTheBound(long seed) throws DecodeException {
    try (L1Simulation world = new L1Simulation(seed)) {
      world.play();
      System.out.printf(
          "seed %d: %d blocks, %d messages, forgeries %s%n",
          seed, world.chain.size(), world.inbox.messages.size(), world.forged);
      check(world);
      assertFalse(world.forged.isEmpty());
      assertTrue(
          world.machines.get(L1Simulation.OBSERVER).restores > 0, "no snapshot was restored");
    }
  }

  private static void check(L1Simulation world) throws DecodeException {
    Optional<L1Position> position = Optional.empty();
    List<L1Message> delivered = new ArrayList<>();
    Block parent = world.genesis.block();
    for (DecidedBlock decided : world.chain.values()) {
      Block block = decided.block();
      BlockHeader header = block.header();
      assertEquals(parent.commitment(), block.leaf().parent());
      Optional<L1Position> named = HeaderPart.position(ChainFormat.BLOCK_TREE, block.header());
      List<Transaction> entries =
          named.isPresent() || position.isPresent() ? in(decided, L1Entry.NAMESPACE) : List.of();
      int before = delivered.size();
      assertTrue(entries.size() <= (header.end().isPresent() ? 0 : 1), "I4");
      for (Transaction transaction : entries) {
        L1Entry entry = L1Entry.of(transaction);
        L1Batch batch = entry.batch();
        checkSigners(world.genesis, entry, world.committeeAfter(parent));
        assertEquals(delivered.size(), batch.first(), "I2");
        long number = position.map(it -> it.block().number()).orElse(0L);
        assertTrue(batch.block().number() >= number + (batch.messages().isEmpty() ? 1 : 0), "I3");
        checkCopies(decided, batch);
        delivered.addAll(batch.messages());
        position = Optional.of(batch.position());
      }
      if (!header.stateCommitment().equals(parent.header().stateCommitment())) {
        assertEquals(position, named);
        int waiting =
            header.end().isPresent() ? 0 : world.available.getOrDefault(block.view(), 0) - before;
        assertTrue(delivered.size() - before >= Math.min(16, waiting), "the bound, in " + block);
      }
      parent = block;
    }
    assertEquals(world.inbox.messages, delivered);
  }

  private static void checkSigners(Genesis genesis, L1Entry entry, Committee committee) {
    Statement statement = entry.batch().statement(genesis.domain());
    assertTrue(entry.signatures().size() >= 3, "I1");
    entry
        .signatures()
        .forEach((member, signature) ->
            assertTrue(
                Ed25519.verifier().verify(committee.member(member).key(), statement, signature),
                "I1"));
  }

  private static void checkCopies(DecidedBlock block, L1Batch batch) {
    for (long namespace : List.of(0L, 7L, 8L, -1L)) {
      List<Transaction> copies =
          batch.messages().stream()
              .filter(message -> message.namespace() == namespace)
              .map(message -> new NamespacedTransaction(namespace, message.data()).toTransaction())
              .toList();
      assertEquals(copies, in(block, namespace).stream().limit(copies.size()).toList());
    }
  }

  private static List<Transaction> in(DecidedBlock block, long namespace) {
    return block.transactions().stream()
        .filter(each -> NamespacedTransaction.namespaceOf(each) == namespace)
        .toList();
  }
}
