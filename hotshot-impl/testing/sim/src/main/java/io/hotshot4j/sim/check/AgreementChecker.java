package io.hotshot4j.sim.check;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.sim.kit.Violation;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** I-1: all honest nodes decide the same block at each height, also across restarts. */
public final class AgreementChecker {
  private static final String NAME = "I-1 agreement";

  private final Map<Long, Hash> decided = new HashMap<>();
  private long height;

  public void onDecided(int node, Block block) {
    Hash before = decided.putIfAbsent(block.height().value(), block.commitment());
    Violation.unless(
        before == null || before.equals(block.commitment()),
        NAME,
        () ->
            "node %s decided %s where %s was already decided"
                .formatted(node, block, before == null ? "" : before.abbreviated()));
    height = Math.max(height, block.height().value());
  }

  /** Returns the decision at a height, if there is one. */
  Optional<Hash> decidedAt(long at) {
    return Optional.ofNullable(decided.get(at));
  }

  /** Returns the highest height that any honest node has decided. */
  public long height() {
    return height;
  }
}
