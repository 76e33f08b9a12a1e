package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.Role;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Transport;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** L7c: a member of a network that is too small for reports loses its safety record. */
@Execution(ExecutionMode.CONCURRENT)
class ForcedRejoinTest {
  private static TestNetwork running(int members) {
    return running(members, 1);
  }

  private static TestNetwork running(int members, int version) {
    TestNetwork network =
        TestNetwork.of(members, genesis -> genesis.withProtocolVersion(version)).startAll();
    network.submit(0, "before ", 5);
    network.awaitTransactions(5);
    return network;
  }

  private static void force(TestNetwork network, int node, ConsensusStorage storage) {
    force(network, node, storage, 1);
  }

  private static void force(TestNetwork network, int node, ConsensusStorage storage, int number) {
    NextStart.of(() -> storage)
        .again(number)
        .forceRejoin(network.genesis, network.keys.get(node).publicKey());
    network.start(node, new Ledger(), storage);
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
  @Tag("slow")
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
  @CsvSource({"1, 1", "3, 1", "1, 2", "3, 2"})
  @Tag("slow")
  void allMembersContinueFromTheirBlocks(int members, int version) {
    try (TestNetwork network = running(members, version)) {
      assertFalse(CommitVotesTest.endsWithCommitCertificate(network.node(0)));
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

  /** The second floor comes from a storage that has seen the first jump, the third from none. */
  @Test
  @Tag("slow")
  void aWipedMemberRejoinsSoonAfterAnotherWasForcedTwice() {
    try (TestNetwork network = running(2)) {
      for (int time = 0; time < 2; time++) {
        List<String> before = chain(network);
        force(network, 0, stop(network, 0), time + 1);
        assertContinues(network, before);
      }
      network.stop(1);
      force(network, 1, MemoryStorage.create());
      assertContinues(network, chain(network));
    }
  }

  @Test
  @Tag("slow")
  void aBackupFromBeforeAChangeOfMembersIsNotForced() throws Exception {
    try (var network = new ChangingNetwork(Availability.ALL, 0)) {
      network.start(0, 1, 2, 3);
      for (int i = 0; i < 4; i++) {
        network.awaitProgress();
      }
      MemoryStorage backup = decidedOnly(Objects.requireNonNull(network.storages.get(0)), 3);
      network.changeTo(0, 1, 2, 3);
      network.wipe(0);
      network.storages.put(0, backup);
      NextStart.of(() -> backup).forceRejoin(network.genesis, network.key(0));
      network.start(0);
      network.await(
          "all sign",
          node ->
              node.status().role() == Role.MEMBER
                  && node.epochStatus().membership().epoch().value() == 2);
      network.awaitProgress();
      assertEquals(network.roster(1).blocks.get(4L), network.roster(0).blocks.get(4L));
      assertTrue(network.node(0).status().view().value() < 1_000_000);
    }
  }

  @Test
  void aStartFailsIfItsTransportIsClosedWhileItAsksItsPeers() {
    try (TestNetwork network = TestNetwork.of(1)) {
      Transport own = network.network.endpoint(network.keys.getFirst().publicKey().toPeerId());
      InboundHandler closesInsteadOfAnswering =
          new InboundHandler() {
            @Override
            public Admission onFrame(PeerId from, ByteBuffer frame) {
              own.close();
              return Admission.ACCEPTED;
            }

            @Override
            public void onPeer(PeerId peer, boolean present) {}
          };
      try (Transport peer = network.network.endpoint(PeerId.of(new byte[] {1}))) {
        peer.start(Set.of(), closesInsteadOfAnswering);
        NodeBuilder builder =
            network
                .builder(0)
                .transport(own)
                .application(new Ledger())
                .storage(MemoryStorage.create());
        String message = assertThrows(HotShotException.class, builder::start).toString();
        assertTrue(message.contains("transport was closed"), message);
      }
    }
  }

  /** An exported chain, or a backup by release 2: it lacks the certified child. */
  private static MemoryStorage decidedOnly(ConsensusStorage from, long last) throws Exception {
    MemoryStorage copy = MemoryStorage.create();
    copy.recover();
    for (long number = 1; number <= last; number++) {
      BlockHeight height = new BlockHeight(number);
      StoredBlock stored = from.decided(height).orElseThrow();
      StoredRecords.Kept kept = StoredRecords.block(stored.block());
      Hash leaf = kept.block().commitment();
      WriteBatch batch =
          new WriteBatch(
              Optional.empty(),
              List.of(new WriteBatch.BlockRecord(leaf, kept.block().view(), kept.common())),
              List.of(new WriteBatch.DecidedRecord(height, leaf, stored.proof())));
      copy.append(batch, Durability.SYNCED).toCompletableFuture().join();
    }
    copy.close();
    return copy;
  }

  @Test
  void theOnlyMemberContinuesWithoutTheCertifiedBlockEvenAfterARestart() throws Exception {
    try (TestNetwork network = running(1)) {
      network.start(1); // An observer, which knows the certified block.
      Await.until(() -> "blocks", () -> network.node(1).status().decidedHeight().value() > 2);
      network.stop(1);
      List<String> before = chain(network);
      ConsensusStorage original = stop(network, 0);
      long last = original.recover().lastDecided().orElseThrow().value();
      assertRefused("its storage lacks block 2", network, 0, decidedOnly(original, 1));

      MemoryStorage restored = decidedOnly(original, last);
      network.storages.put(0, restored);
      NodeOptions quick = network.options;
      Duration hour = Duration.ofHours(1); // It stops before it has proposed.
      network.options = quick.withTiming(Timing.defaults().withProposeTimes(hour, hour));
      force(network, 0, restored);
      assertTrue(network.node(0).status().highQcView().value() < 1_000_000);
      network.stop(0);
      network.options = quick;
      network.start(0, new Ledger());
      assertContinues(network, before);
      network.start(1, new Ledger());
      assertContinues(network, chain(network));
    }
  }

  @Test
  void readinessAsksForForceIfReportsCannotSuffice() {
    try (TestNetwork network = TestNetwork.of(3)) {
      HotShotNode fresh = network.start(0);
      MemoryStorage storage = MemoryStorage.create();
      NextStart.of(() -> storage).rejoin();
      HotShotNode lost = network.start(1, new Ledger(), storage);
      Await.until(
          () -> lost.readiness().detail(), () -> lost.readiness().detail().contains("forceRejoin"));
      assertFalse(fresh.readiness().detail().contains("forceRejoin"), fresh.readiness().detail());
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
    }
  }

  private static void assertRefused(
      String why, TestNetwork network, int node, ConsensusStorage storage) {
    String message =
        assertThrows(HotShotException.class, () -> force(network, node, storage)).getMessage();
    assertTrue(String.valueOf(message).contains(why), message);
  }
}
