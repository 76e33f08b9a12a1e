package io.hotshot4j.runtime.internal.retrieval;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.record.BackfillProgressMarker;
import io.hotshot4j.runtime.internal.record.BackfillProgressMarker.Heights;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Tracks the epochs whose payloads may exist on only a single disk, such as that of the only member
 * of a new network. The members of later epochs copy those payloads, so that this disk can be
 * replaced. Thread-safe.
 */
final class SingleCopyEpochs {
  private final NodeContext node;
  private final BackfillProgressMarker marker;

  /**
   * The first epoch that has not been examined for payloads that may be on a single disk. This
   * field and the following ones are guarded by this.
   */
  private Epoch considered = Epoch.FIRST;

  private boolean isMember;

  /** The last height of the latest ended epoch whose payloads may be on a single disk. */
  private long needed;

  /**
   * The height up to which a check for missing payloads has begun. {@code copied} is the height up
   * to which one has ended.
   */
  private long taken;

  private long copied;

  SingleCopyEpochs(NodeContext node) {
    this.node = node;
    this.marker =
        new BackfillProgressMarker(
            "copied", node.components().storage().snapshotStore(), node.reporter()::trouble);
    this.copied = marker.read().filter(it -> !it.equals(Heights.ALL)).map(Heights::last).orElse(0L);
    this.taken = copied;
  }

  /**
   * Returns whether an epoch's payloads may be on a single disk, because one member of its DA
   * committee has a quorum of the stake by itself.
   */
  static boolean areIn(Membership epoch) {
    return IntStream.range(0, epoch.committee().size())
        .anyMatch(member ->
            epoch.daCommittee().contains(member)
                && epoch.committee().member(member).stake() >= epoch.committee().quorum());
  }

  /**
   * Returns whether this node is a member and has not yet checked all ended epochs whose payloads
   * may be on a single disk.
   */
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

  /**
   * Returns the heights whose payloads may be on a single disk and must be copied, or empty if
   * there are no new ones since the last call.
   */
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
   * Records that the payloads of these heights are durable or abandoned. If a possible holder was
   * absent, this is not persisted, so the next start checks them again. Called on one thread.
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
