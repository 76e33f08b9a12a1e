package io.hotshot4j.settlement.internal.signing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.EthereumSignature;
import io.hotshot4j.ethereum.internal.types.TreeCertificate;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.node.internal.CertifiedSettlementTree;
import io.hotshot4j.query.SampleChain;
import io.hotshot4j.settlement.internal.l1.Comparison;
import io.hotshot4j.settlement.internal.l1.KnownLightClients;
import io.hotshot4j.settlement.internal.signing.TreeNetwork.Site;
import io.hotshot4j.settlement.types.FinalizedState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettlementTreeTest {
  private static final int LONG_WAIT =
      PrunedBlockSkipper.TIMEOUT_TICKS + 2 * PrunedBlockSkipper.REPEAT_TICKS;

  private final TreeNetwork network = new TreeNetwork(3);
  private final EpochHistory epochs = network.sample.epochs();
  private final Site own = network.sites.get(0);
  private final List<Site> others = network.sites.subList(1, 4);

  SettlementTreeTest() throws DecodeException {}

  private <T> T result(CompletionStage<T> stage) {
    network.tick(4);
    assertTrue(stage.toCompletableFuture().isDone());
    return stage.toCompletableFuture().join();
  }

  @Test
  void aStateNamesStandInsAndWaitsForEveryVerdict() {
    own.lacks = height -> height == 6;
    network.tick(LONG_WAIT);
    for (int height = 0; height <= 10; height++) {
      FinalizedState state =
          FinalizedState.at(
              network.settled(height), network.root(0, height), network.committee.hash());
      Block block = network.blocks.get(height);
      assertEquals(Optional.of(state), others.get(0).chain.stateAt(block));
      assertEquals(Optional.of(state).filter(it -> it.height() < 6), own.chain.stateAt(block));
    }
  }

  @Test
  void nothingBelowTheSwitchIsSignedOrNeeded() throws DecodeException {
    TreeNetwork old = new TreeNetwork(1);
    Site site = old.sites.getFirst();
    site.lacks = height -> height <= 11;
    assertEquals(Optional.empty(), site.chain.stateAt(old.blocks.get(0)));
    assertEquals(OptionalLong.empty(), site.tree.neededFrom());

    old.blocks.add(old.sample.upgrading(3).block());
    old.decide(3);
    assertEquals(Optional.empty(), site.chain.stateAt(old.blocks.get(11)));
    assertEquals(old.root(12, 14), site.chain.stateAt(old.blocks.get(14)).orElseThrow().blocks());
    assertEquals(OptionalLong.of(12), site.tree.neededFrom());
  }

  @Test
  void pruningWaitsForAQuorumAndReadersForAThird() throws DecodeException {
    others.subList(1, 3).forEach(site -> site.lacks = height -> height == 4);
    CompletableFuture<CertifiedSettlementTree> tree = own.certify(9);
    network.tick(1);
    TreeCertificate weak = TreeCertificate.decode(result(own.clients.certificate(9)));
    assertEquals(network.root(0, 10), weak.blocks());
    assertEquals(Optional.empty(), weak.objectionOfClient(epochs.latest()));
    assertTrue(weak.objectionOfMember(epochs.latest()).isPresent());
    assertFalse(tree.isDone());
    assertEquals(OptionalLong.of(0), own.tree.neededFrom());

    others.get(1).lacks = _ -> false;
    result(tree).verify(network.blocks.get(9), epochs);
    assertEquals(OptionalLong.of(9), own.tree.neededFrom());
  }

  @Test
  void aReaderIsServedByMembersThatAreAlwaysBehind() throws DecodeException {
    others.forEach(site -> site.lacks = height -> height > network.blocks.size() - 4);
    network.tick(1);
    CompletableFuture<Bytes> first = own.clients.certificate(9).toCompletableFuture();
    network.tick(20);
    assertTrue(first.isCompletedExceptionally());

    network.decide(5);
    network.tick(1);
    assertEquals(10, TreeCertificate.decode(result(own.clients.certificate(9))).height());
    CompletableFuture<Bytes> waiting = own.clients.certificate(15).toCompletableFuture();
    own.clients.close();
    assertTrue(waiting.isCompletedExceptionally());
  }

  @Test
  void noByteOfASnapshotsTreeCanBeChanged() throws DecodeException {
    Block at = network.blocks.get(9);
    Bytes snapshot = result(own.certify(9)).appendedTo(Bytes.ofLong(7));
    assertEquals(Bytes.ofLong(7), CertifiedSettlementTree.split(at, snapshot, epochs).own());
    assertThrows(
        DecodeException.class,
        () -> CertifiedSettlementTree.split(network.blocks.get(8), snapshot, epochs));
    for (int i = Long.BYTES; i < snapshot.length(); i++) {
      byte[] changed = snapshot.toByteArray();
      changed[i] ^= 1;
      assertThrows(
          DecodeException.class,
          () -> CertifiedSettlementTree.split(at, Bytes.wrap(changed), epochs),
          "byte " + i);
    }
  }

  @Test
  void aNodeSkipsOnlyWhatAnHonestMemberHasPrunedAndOnlyToACertifiedTree() {
    own.lacks = height -> height == 4;
    CertifiedSettlementTree real = result(others.get(0).certify(7));
    others.get(0).prunedBelow = 7;
    network.tick(LONG_WAIT);
    assertEquals(4, own.tree.size());

    CertifiedSettlementTree forged =
        new CertifiedSettlementTree(real.below().append(Hash.ZERO), real.certificate());
    others.get(1).prunedBelow = 7;
    others.get(1).forgery = _ -> new Message.Pruned(Epoch.FIRST, 4, Optional.of(forged));
    network.tick(2 * PrunedBlockSkipper.REPEAT_TICKS);
    assertEquals(OptionalLong.of(7), own.tree.first());
    assertEquals(Optional.of(network.root(0, 11)), own.clients.rootBelow(11));
  }

  @Test
  void aNodeWaitsLongerIfMostMembersMayStillServeThePayload() {
    own.lacks = height -> height == 4;
    result(others.get(0).certify(7));
    network.growTo(7);
    network.sites.subList(1, 4).forEach(site -> site.prunedBelow = 7);
    network.tick(LONG_WAIT);
    assertEquals(4, own.tree.size());
    network.tick(PrunedBlockSkipper.LONG_TIMEOUT_TICKS);
    assertEquals(OptionalLong.of(7), own.tree.first());
  }

  /** Members 0 and 1 have skipped the end, 2 has signed it, and 3 is silent. */
  @Test
  void membersThatHaveSkippedTheirEndSignTheRootThatCurrentMembersVouchFor(@TempDir Path directory)
      throws IOException {
    network.growTo(7);
    network.sites.subList(0, 2).forEach(site -> site.skipTo(14));
    Site late = network.sites.get(5);
    late.collectEnds(directory.resolve("late"));
    network.tick(2);
    late.ends = Optional.empty();
    for (int member : new int[] {0, 1, 2, 4}) {
      network.sites.get(member).collectEnds(directory.resolve("" + member));
    }
    network.tick(500);
    assertEquals(Optional.empty(), own.ends.orElseThrow().signatures(Epoch.FIRST));

    late.skipTo(14);
    late.collectEnds(directory.resolve("late"));
    network.tick(500);
    EndCollector.End end = own.ends.orElseThrow().signatures(Epoch.FIRST).orElseThrow();
    assertTrue(end.isComplete());
    assertEquals(network.root(0, 11), end.state().blocks());
  }

  @Test
  void formerKeysDoNotMakeANewcomerSignARoot(@TempDir Path directory) throws IOException {
    network.growTo(7);
    Site newcomer = network.sites.get(4);
    newcomer.skipTo(14);
    newcomer.collectEnds(directory.resolve("ends"));
    Hash forged =
        FinalizedState.at(
                network.blocks.get(11), Hash.ZERO, own.chain.committee(new Epoch(2)).hash())
            .signingHash(own.chain.genesis());
    List<EthereumSignature> half =
        SampleChain.keys(0, 2).stream()
            .map(key -> EthereumKey.ofMember(key::deriveSecret).sign(forged))
            .toList();
    own.send(newcomer.id, new Message.SignedState(Epoch.FIRST, Hash.ZERO, half));
    network.tick(2);
    assertEquals(Optional.empty(), newcomer.ends.orElseThrow().signatures(Epoch.FIRST));
  }

  @Test
  void aStateBelowTheTreeIsStillComparedWithTheLog() {
    own.skipTo(7);
    assertEquals(
        Optional.of(network.blocks.get(3)),
        Comparison.of(own.chain, new KnownLightClients(), 0).blocks().apply(3));
  }

  @Test
  void aLostTreeContinuesFromTheSnapshotOnlyIfTheLogIsPruned() {
    result(own.certify(7));
    for (long pruned : new long[] {0, 7}) {
      own.prunedBelow = pruned;
      own.files.reset(BlockTree.EMPTY);
      network.tick(2);
      assertEquals(OptionalLong.of(pruned), own.tree.first());
      assertEquals(Optional.of(network.root(0, 11)), own.clients.rootBelow(11));
    }
  }

  @Test
  void aStartDropsEntriesThatAreNotOfTheLogsChain() {
    network.tick(1);
    own.tree.resume(8);
    assertEquals(9, own.tree.size());

    own.files.append(9, Hash.ZERO);
    own.tree.resume(10);
    assertEquals(Optional.of(network.root(0, 11)), own.clients.rootBelow(11));
  }
}
