package io.hotshot4j.sim.check;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Records every leaf that an honest node has stored or proposed, even if the node crashed. */
public final class Ledger {
  private final Map<Hash, Block> blocks = new HashMap<>();

  public Ledger(Block genesis) {
    add(genesis);
  }

  public void add(Block block) {
    blocks.put(block.commitment(), block);
  }

  public Optional<Leaf> leaf(Hash commitment) {
    return block(commitment).map(Block::leaf);
  }

  Optional<Block> block(Hash commitment) {
    return Optional.ofNullable(blocks.get(commitment));
  }

  /** Returns whether {@code leaf} is {@code ancestor} or one of its descendants. */
  public boolean isOrExtends(Leaf leaf, Leaf ancestor) {
    Leaf at = leaf;
    while (at.view().isAfter(ancestor.view())) {
      Block parent = blocks.get(at.parent());
      if (parent == null) {
        return false;
      }
      at = parent.leaf();
    }
    return at.equals(ancestor);
  }
}
