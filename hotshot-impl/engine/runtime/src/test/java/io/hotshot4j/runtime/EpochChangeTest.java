package io.hotshot4j.runtime;

import static io.hotshot4j.api.types.SigningDomain.NEWEST_VERSION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.EpochStatus;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.Role;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtime.internal.epoch.EpochSettings;
import io.hotshot4j.runtime.internal.epoch.EpochSettings.Checkpoint;
import io.hotshot4j.storage.MemoryStorage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** HS-28, T-15: whole nodes change their members and their protocol version. */
class EpochChangeTest {
  private static final Duration CHANGE_TIMEOUT = EpochSettings.DEFAULT_CHANGE_TIMEOUT;

  @ParameterizedTest
  @Tag("slow")
  @ValueSource(ints = {0, 2})
  void allFoundersAreReplacedAndNothingIsLost(int daCommittee) {
    try (var network = new ChangingNetwork(new Availability(daCommittee))) {
      network.start(0, 1, 2, 3, 4, 5, 6, 7);
      network.changeTo(0, 1, 2, 3, 4, 5, 6);
      network.changeTo(4, 5, 6, 7);
      Await.until(
          () -> "all transactions" + network,
          () ->
              network.rosters.values().stream()
                  .allMatch(each -> each.transactions().containsAll(network.submitted)));
      Await.until("a founder may leave", () -> network.node(0).epochStatus().mayLeave());
      assertEquals(Role.OBSERVER, network.node(0).status().role());
      assertFalse(network.node(4).epochStatus().mayLeave());
      network.stop(0, 1, 2, 3);

      // It knows only the genesis, whose members are gone.

      network.start(8);
      network.changeTo(4, 5, 6, 8);
      network.stop(7, 6);
      network.awaitProgress();

      assertEquals(new Epoch(4), network.node(8).epochStatus().membership().epoch());
      Await.until(
          "the payloads of all epochs",
          () -> network.roster(8).transactions().containsAll(network.roster(4).transactions()));
      assertEquals(network.roster(4).blocks.get(2L), network.roster(8).blocks.get(2L));
    }
  }

  /** Members that caught up by ranges have no certificates for the blocks that they serve. */
  @Test
  @Tag("slow")
  void payloadsOutliveAllMembersThatFirstStoredThem() {
    try (var network = new ChangingNetwork(new Availability(2))) {
      Set<String> early = replaceFoundersByLateNodes(network, true);
      network.start(8);
      Await.until(
          "the founders' payloads", () -> network.roster(8).transactions().containsAll(early));
    }
  }

  @Test
  @Tag("slow")
  void lostPayloadsDoNotHoldUpLaterOnes() {
    try (var network = new ChangingNetwork(new Availability(2))) {
      network.losesReceipts = true;
      Set<String> early = replaceFoundersByLateNodes(network, false);
      network.options = network.options.withRetrieval(true);
      network.start(8);
      var _ = network.node(4).submit(Transaction.ofUtf8("later"));
      Await.until("a later payload", () -> network.roster(8).transactions().contains("later"));
      assertFalse(network.roster(8).transactions().containsAll(early));
    }
  }

  /** Returns the transactions that were decided before the new members started. */
  private static Set<String> replaceFoundersByLateNodes(ChangingNetwork network, boolean retrieve) {
    network.start(0, 1, 2, 3);
    for (int i = 0; i < 5; i++) {
      network.awaitProgress();
    }
    Set<String> early = Set.copyOf(network.submitted);
    network.options = network.options.withRetrieval(retrieve);
    network.start(4, 5, 6, 7);
    if (retrieve) {
      network.await(
          "the payloads",
          _ ->
              network.rosters.values().stream()
                  .allMatch(each -> each.transactions().containsAll(early)));
    }
    network.name(4, 5, 6, 7);
    network.await("epoch 2", node -> node.epochStatus().membership().epoch().equals(new Epoch(2)));
    network.stop(0, 1, 2, 3);
    return early;
  }

  @Test
  @Tag("slow")
  void aMemberThatWasAwayForTenEpochsSignsAgain() {
    try (var network = new ChangingNetwork(Availability.ALL)) {
      network.start(0, 1, 2, 3, 4);
      network.changeTo(0, 1, 2, 3, 4);
      network.stop(0);
      for (int i = 0; i < 5; i++) {
        network.changeTo(1, 2, 3);
        network.changeTo(1, 2, 3, 4);
      }
      network.stop(1, 2, 3, 4);
      network.start(0, 1, 2, 3, 4);
      network.changeTo(0, 1);
      network.awaitProgress();
      assertEquals(new Epoch(13), network.node(0).epochStatus().membership().epoch());
    }
  }

  @Test
  void aMissingOrInvalidKeyChangesNothing() {
    try (var network = new ChangingNetwork(Availability.ALL)) {
      network.start(0, 1, 2, 3);
      network.name(0, 1, 2, 9);
      network.await(
          "only the absent key is missing",
          node ->
              node.epochStatus()
                  .change()
                  .map(EpochStatus.Change::missing)
                  .equals(Optional.of(List.of(network.key(9)))));
      network.awaitProgress();

      network.name(0, 1, 2, ChangingNetwork.INVALID);
      network.await("no change is due", node -> node.epochStatus().change().isEmpty());
      network.awaitProgress();
      assertEquals(Epoch.FIRST, network.node(0).epochs().latest().epoch());
    }
  }

  @Test
  @Tag("slow")
  void aLateMemberRejoinsOnceThePatienceHasRunOut() {
    try (var network = new ChangingNetwork(Availability.ALL)) {
      network.settings = new EpochSettings(NEWEST_VERSION, 1, Duration.ZERO, Optional.empty());
      network.start(0, 1, 2, 3);
      network.changeTo(0, 1, 2, 4);
      network.start(4);
      Await.until(
          () -> "the late member signs" + network,
          () -> network.node(4).status().role() == Role.MEMBER);
      network.stop(0);
      network.awaitProgress();
    }
  }

  @Test
  void theVersionRisesWhenAllAllowItAndAnOlderReleaseWaits() {
    try (var network = new ChangingNetwork(Availability.ALL)) {
      network.genesis = network.genesis.withProtocolVersion(1);
      network.settings = new EpochSettings(1, 1, CHANGE_TIMEOUT, Optional.empty());
      network.start(0, 4);
      network.settings = new EpochSettings(3, 3, CHANGE_TIMEOUT, Optional.empty());
      network.start(1, 2, 3);
      network.awaitProgress();
      assertEquals(1, network.node(1).epochs().latest().protocolVersion());

      network.stop(0);
      network.settings = new EpochSettings(3, 2, CHANGE_TIMEOUT, Optional.empty());
      network.start(0);
      network.await("version 2", node -> node.epochStatus().membership().protocolVersion() == 2);
      assertEquals(NodeReadiness.Reason.VERSION_UNKNOWN, network.node(4).readiness().reason());

      network.stop(4);
      network.start(4);
      network.awaitProgress();
      network.await("a commit certificate", CommitVotesTest::endsWithCommitCertificate);
      HotShotNode node = network.node(1);
      for (long height = node.epochs().latest().root().height().value(); height > 0; height--) {
        assertEquals(
            Optional.empty(),
            node.decided(new BlockHeight(height)).orElseThrow().proof().commitCertificate());
      }
    }
  }

  @Test
  @Tag("slow")
  void snapshotsCrossEpochsForANewNodeAndForARunningOne() {
    try (var network = new ChangingNetwork(Availability.ALL)) {
      network.options = network.options.withSnapshotEvery(4).withRetainedBlocks(4);
      network.start(0, 1, 2, 3, 4, 5);
      network.awaitProgress();
      network.changeTo(3, 4);
      network.stop(0);
      network.changeTo(4, 5);
      BlockHeight root = network.node(4).epochs().latest().root().height();
      // Former members serve blocks too, and each node prunes at heights of its own.
      // If a node has started late or lagged, its peers have offered it a snapshot, and keep the
      // blocks above that for two minutes.
      Await.until(
          () -> "all nodes prune the second epoch" + network,
          Duration.ofMinutes(2),
          () -> {
            network.awaitProgress();
            return network.nodes.values().stream()
                .allMatch(node -> node.decided(root.next()).isEmpty());
          });

      network.start(0, 6);
      network.changeTo(0, 6);
      network.awaitProgress();

      assertTrue(network.roster(0).restoredAt > root.value());
      assertTrue(network.roster(6).restoredAt > root.value());
    }
  }

  @Test
  void aStorageWithoutEndsFindsThemInItsBlocks() {
    try (var network = new ChangingNetwork(Availability.ALL)) {
      network.storages.put(0, new WithoutEnds());
      network.start(0, 1, 2, 3);
      network.changeTo(0, 1, 2);
      network.changeTo(0);
      network.awaitProgress();
      network.stop(0, 1, 2, 3);

      network.start(0);

      assertEquals(new Epoch(3), network.node(0).epochs().latest().epoch());
      network.awaitProgress();
    }
  }

  @Test
  void aNodeRefusesAChainWithoutItsCheckpoint() {
    try (var network = new ChangingNetwork(Availability.ALL)) {
      network.start(0, 1, 2, 3);
      network.changeTo(0, 1, 2);
      Block root = network.node(0).epochs().latest().root();
      network.settings =
          new EpochSettings(
              NEWEST_VERSION,
              1,
              CHANGE_TIMEOUT,
              Optional.of(new Checkpoint(root.height(), root.commitment())));
      network.start(4);
      network.awaitProgress();

      network.settings =
          new EpochSettings(
              NEWEST_VERSION,
              1,
              CHANGE_TIMEOUT,
              Optional.of(new Checkpoint(root.height(), Hash.ZERO)));
      network.stop(4);
      var refusal = assertThrows(RuntimeException.class, () -> network.start(4));
      assertTrue(
          String.valueOf(refusal.getMessage()).contains("but the checkpoint is"),
          refusal::toString);
    }
  }

  @Test
  @Tag("slow")
  void aWipedMemberAsksForReportsOnlyAboveItsCheckpoint() {
    try (var network = new ChangingNetwork(Availability.ALL)) {
      network.start(0, 1, 2, 3);
      network.awaitProgress();
      network.wipe(3);
      network.settings =
          new EpochSettings(
              NEWEST_VERSION,
              1,
              CHANGE_TIMEOUT,
              Optional.of(new Checkpoint(new BlockHeight(1 << 30), Hash.ZERO)));
      network.start(3);
      network.awaitProgress(); // It decides blocks, so reports would have arrived too.
      assertEquals(List.of(), network.node(3).status().rejoining().orElseThrow().reported());

      Block decided = network.node(0).decided(new BlockHeight(2)).orElseThrow().block();
      network.wipe(3);
      network.settings =
          new EpochSettings(
              NEWEST_VERSION,
              1,
              CHANGE_TIMEOUT,
              Optional.of(new Checkpoint(decided.height(), decided.commitment())));
      network.start(3);
      Await.until(
          () -> "it rejoins" + network, () -> network.node(3).status().role() == Role.MEMBER);
    }
  }

  private static final class WithoutEnds extends ForwardingStorage {
    WithoutEnds() {
      super(MemoryStorage.create());
    }

    @Override
    public boolean keepsEnds() {
      return false;
    }

    @Override
    public void keepEnd(Bytes end) {}

    @Override
    public List<Bytes> ends() {
      return List.of();
    }
  }
}
