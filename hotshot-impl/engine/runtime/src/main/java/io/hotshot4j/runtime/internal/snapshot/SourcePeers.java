package io.hotshot4j.runtime.internal.snapshot;

import io.hotshot4j.transport.PeerId;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * The members that a node can ask for a snapshot or a block.
 *
 * @param stakes the stake of each member except this node, in a fixed order
 * @param oneHonest a stake that the faulty members cannot reach
 */
public record SourcePeers(Map<PeerId, Long> stakes, long oneHonest) {

  /** Returns the members. */
  public Set<PeerId> members() {
    return stakes.keySet();
  }

  long stake(PeerId member) {
    return stakes.getOrDefault(member, 0L);
  }

  /**
   * Returns the highest height that at least one honest member is sure to have reached, given the
   * heights that the members report, or 0.
   */
  public long honestHeight(ToLongFunction<PeerId> reported) {
    long stake = 0;
    for (PeerId member :
        members().stream().sorted(Comparator.comparingLong(reported).reversed()).toList()) {
      stake += stake(member);
      if (stake >= oneHonest) {
        return reported.applyAsLong(member);
      }
    }
    return 0;
  }

  /** Returns whether at least one of these distinct members is honest. */
  public boolean includeHonest(Collection<PeerId> members) {
    return members.stream().mapToLong(this::stake).sum() >= oneHonest;
  }
}
