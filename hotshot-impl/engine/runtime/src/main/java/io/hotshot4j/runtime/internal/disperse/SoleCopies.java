package io.hotshot4j.runtime.internal.disperse;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.record.RefillMarker;
import io.hotshot4j.runtime.internal.record.RefillMarker.Heights;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The epochs whose payloads may be on a single disk, such as that of a network's only founder. The
 * members of later epochs keep them too, because that disk can then be replaced. Thread-safe.
 */
final class SoleCopies {
  private final NodeContext node;
  private final RefillMarker marker;

  /** The epochs before this one have been considered. All guarded by this. */
  private Epoch considered = Epoch.FIRST;

  private boolean isMember;

  /** The end of the last such epoch. */
  private long needed;

  /** A check has begun up to the first of these heights, and has ended up to the second. */
  private long taken;

  private long copied;

  SoleCopies(NodeContext node) {
    this.node = node;
    this.marker =
        new RefillMarker(
            "copied", node.components().storage().snapshotStore(), node.reports()::trouble);
    this.copied = marker.read().filter(it -> !it.equals(Heights.ALL)).map(Heights::last).orElse(0L);
    this.taken = copied;
  }

  /** Returns whether a member of the DA committee needs no other member's vote. */
  static boolean areIn(Membership epoch) {
    return IntStream.range(0, epoch.committee().size())
        .anyMatch(
            member ->
                epoch.daCommittee().contains(member)
                    && epoch.committee().member(member).stake() >= epoch.committee().quorum());
  }

  /** Returns whether this node is a member, and has not checked all such epochs that have ended. */
  synchronized boolean isDue() {
    for (; considered.compareTo(node.epochs().latest()) < 0; considered = considered.next()) {
      Membership next = membership(considered.next());
      isMember = next.committee().indexOf(node.components().self()).isPresent();
      if (areIn(membership(considered))) {
        needed = next.root().height().value();
      }
    }
    return isMember && needed > copied;
  }

  /** Returns the heights to check, once. */
  synchronized Optional<Heights> take() {
    if (!isDue() || needed <= taken) {
      return Optional.empty();
    }
    taken = needed;
    return Optional.of(new Heights(copied + 1, needed));
  }

  private Membership membership(Epoch epoch) {
    return node.epochs().history().membership(epoch).orElseThrow();
  }

  /**
   * The payloads of these heights are durable, or given up on. If a possible holder was absent, the
   * next start checks them again. On one thread.
   */
  void onChecked(Heights heights, boolean wasHolderAbsent) {
    if (!wasHolderAbsent) {
      marker.write(Optional.of(new Heights(1, heights.last())));
    }
    synchronized (this) {
      copied = heights.last();
    }
  }
}
