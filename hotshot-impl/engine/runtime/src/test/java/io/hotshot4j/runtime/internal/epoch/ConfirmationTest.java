package io.hotshot4j.runtime.internal.epoch;

import static io.hotshot4j.runtime.internal.epoch.Chains.FIRST;
import static io.hotshot4j.runtime.internal.epoch.Chains.GENESIS;
import static io.hotshot4j.runtime.internal.epoch.Chains.peer;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.runtime.internal.blocksearch.FetchedBlockChainCheck;
import io.hotshot4j.runtime.internal.snapshot.SourcePeers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which blocks may replace unreadable ones when a former committee can certify others. */
class ConfirmationTest {
  private final EpochTable table = Chains.table(EpochSettings.defaults());
  private final Map<BlockHeight, Leaf> readable = new HashMap<>();
  private final FetchedBlockChainCheck chainCheck =
      new FetchedBlockChainCheck(
          table.history(),
          height -> Optional.ofNullable(readable.get(height)),
          () -> new SourcePeers(Map.of(peer(5), 1L, peer(6), 1L, peer(7), 1L, peer(0), 0L), 2));
  private final EpochEnd end = Chains.end(FIRST, Chains.committee(4, 5, 6, 7), 1);
  private final List<Leaf> real = chain(1);
  private final List<Leaf> forged = chain(2);

  ConfirmationTest() throws IOException {}

  private static List<Leaf> chain(int viewsApart) {
    List<Leaf> leaves = new ArrayList<>();
    Block last = FIRST.root();
    for (int i = 0; i < 4; i++) {
      last = Chains.child(FIRST, last, viewsApart, GENESIS.header());
      leaves.add(last.leaf());
    }
    return leaves;
  }

  @Test
  void aProofIsEnoughInTheLatestEpoch() {
    assertEquals(4, chainCheck.count(peer(5), real));
  }

  @Test
  void theEndOfAnEpochIsKnown() {
    table.addDecided(end);
    assertEquals(1, chainCheck.count(peer(5), List.of(end.block().leaf())));
  }

  @Test
  void aReadableBlockConfirmsItsAncestorsOnly() {
    table.addDecided(end);
    readable.put(real.get(2).height(), real.get(2));
    assertEquals(0, chainCheck.count(peer(5), forged));
    assertEquals(2, chainCheck.count(peer(6), real));
  }

  @Test
  void otherwiseAnHonestMemberMustBeAmongTheSuppliers() {
    table.addDecided(end);
    assertEquals(0, chainCheck.count(peer(5), forged));
    assertEquals(0, chainCheck.count(peer(5), forged), "a member counts once");
    assertEquals(0, chainCheck.count(peer(0), forged), "a former member does not count");
    assertEquals(0, chainCheck.count(peer(6), real.subList(0, 3)));
    assertEquals(3, chainCheck.count(peer(7), real));
  }
}
