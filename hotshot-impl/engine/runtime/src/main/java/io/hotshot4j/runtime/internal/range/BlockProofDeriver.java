package io.hotshot4j.runtime.internal.range;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.core.message.RangeResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Derives the proofs of single blocks from a verified range, which has at most one proof. */
public final class BlockProofDeriver {
  private BlockProofDeriver() {}

  /** Returns the first height of a range with blocks. */
  public static long first(RangeResponse range) {
    return range.blocks().getFirst().block().height().value();
  }

  /**
   * Returns the commit proof of a block in a range, unless the range has none. The range's proof is
   * about its last block, and the leaves in between lead to it.
   */
  public static Optional<CommitProof> of(RangeResponse range, int index) {
    return range.proof().map(last -> extended(range, index, last));
  }

  private static CommitProof extended(RangeResponse range, int index, CommitProof last) {
    List<Leaf> path = new ArrayList<>();
    range.blocks().stream().skip(index).forEach(entry -> path.add(entry.block().leaf()));
    path.addAll(last.path().subList(1, last.path().size()));
    return path.size() > CommitProof.MAX_PATH
        ? last
        : new CommitProof(path, last.child(), last.childQc());
  }

  /**
   * Returns a commit proof for the block at {@code index}: the one from the range, or the stored
   * child's proof {@code above} extended down to it, if that is shorter. A peer can pad its proof.
   * A proof from the range that does not reach down to the block is used only at the end of an
   * epoch, because elsewhere it may be for a block on another branch.
   */
  public static CommitProof shortest(
      RangeResponse range, int index, Block child, CommitProof above) {
    Block block = range.blocks().get(index).block();
    Optional<CommitProof> supplied = of(range, index);
    if (!block.leaf().epoch().equals(child.leaf().epoch())) {
      return supplied.orElseThrow(); // The end of an epoch comes only with a proof.
    }
    supplied = supplied.filter(it -> it.fits(block));
    if (!above.fits(child) || above.path().size() == CommitProof.MAX_PATH) {
      return supplied.orElse(above);
    }
    if (supplied.isPresent() && supplied.get().path().size() <= above.path().size()) {
      return supplied.get();
    }
    List<Leaf> path = new ArrayList<>(above.path());
    path.add(0, block.leaf());
    return new CommitProof(path, above.child(), above.childQc());
  }
}
