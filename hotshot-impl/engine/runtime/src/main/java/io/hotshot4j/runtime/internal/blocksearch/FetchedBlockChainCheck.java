package io.hotshot4j.runtime.internal.blocksearch;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.snapshot.SourcePeers;
import io.hotshot4j.transport.PeerId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Decides which of the blocks that members supply in one search belong to this node's chain.
 *
 * <p>A commit proof is enough in the latest epoch. A former committee can certify other blocks at
 * any time, so a block of an ended epoch must also lead to a block that this node has, or come from
 * members that include an honest one. One thread at a time.
 */
public final class FetchedBlockChainCheck {
  private final EpochHistory epochs;
  private final Function<BlockHeight, Optional<Leaf>> stored;
  private final Supplier<SourcePeers> sources;
  private final Map<PeerId, List<Leaf>> supplied = new HashMap<>();

  /**
   * Creates the check for one search. {@code stored} returns the decided leaf at a height, if the
   * storage can read it.
   */
  public FetchedBlockChainCheck(
      EpochHistory epochs,
      Function<BlockHeight, Optional<Leaf>> stored,
      Supplier<SourcePeers> sources) {
    this.epochs = epochs;
    this.stored = stored;
    this.sources = sources;
  }

  public static FetchedBlockChainCheck of(NodeContext node, BlockLogReader log) {
    return new FetchedBlockChainCheck(
        node.epochs().history(),
        height -> log.readable(height).map(decided -> decided.record().block().leaf()),
        node::sources);
  }

  /**
   * Returns how many blocks at the start of a verified, non-empty range are confirmed to be on this
   * node's chain. If the range has no commit proof, only ancestors of a stored block count.
   */
  public int count(PeerId from, RangeResponse range) {
    List<Leaf> leaves = range.blocks().stream().map(entry -> entry.block().leaf()).toList();
    if (range.proof().isPresent()) {
      return count(from, leaves);
    }
    int count = leaves.size();
    while (count > 0 && !isStoredParent(leaves.get(count - 1))) {
      count--;
    }
    return count;
  }

  /**
   * Returns how many of these leaves, counted from the first, are confirmed to be on this node's
   * chain. They must be consecutive leaves of one epoch that have a commit proof.
   */
  public int count(PeerId from, List<Leaf> leaves) {
    Optional<EpochEnd> end = epochs.end(leaves.getFirst().epoch());
    if (end.isEmpty()) {
      return leaves.size();
    }
    SourcePeers members = sources.get();
    if (members.members().contains(from)) {
      supplied.put(from, leaves);
    }
    for (int count = leaves.size(); count > 0; count--) {
      Leaf leaf = leaves.get(count - 1);
      if (leaf.equals(end.get().block().leaf())
          || members.includeHonest(suppliersOf(leaf, count - 1))
          || isStoredParent(leaf)) {
        return count;
      }
    }
    return 0;
  }

  private List<PeerId> suppliersOf(Leaf leaf, int index) {
    return supplied.entrySet().stream()
        .filter(each -> each.getValue().size() > index && each.getValue().get(index).equals(leaf))
        .map(Map.Entry::getKey)
        .toList();
  }

  private boolean isStoredParent(Leaf leaf) {
    return stored
        .apply(leaf.height().next())
        .filter(child -> child.parent().equals(leaf.commitment()))
        .isPresent();
  }
}
