package io.hotshot4j.runtime.internal.retrieval;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.runtime.internal.payload.PayloadAssignment;
import io.hotshot4j.runtime.internal.verify.EpochContext;
import io.hotshot4j.transport.PeerId;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The nodes that may hold the payloads of one epoch: its members, followed by the members of the
 * latest epoch and the former members that wait to leave, which may have retrieved them. On one
 * thread at a time.
 */
final class CandidatePayloadHolders {
  private final PayloadAssignment assignment;
  private final Epoch latest;
  private final int members;
  private final List<PeerId> peers;
  private final PayloadHolderSelector keepers;
  private final PayloadHolderSelector successors;
  private final PayloadHolderSelector shareHolders;

  CandidatePayloadHolders(EpochContext own, EpochContext latest, Collection<PeerId> formerMembers) {
    this.assignment = own.assignment();
    this.latest = latest.epoch();
    this.members = own.membership().committee().size();
    List<PeerId> later = Stream.concat(latest.peers().stream(), formerMembers.stream()).toList();
    this.peers = Stream.concat(own.peers().stream(), later.stream()).distinct().toList();
    this.keepers = new PayloadHolderSelector(assignment.keepers(), peers.size());
    List<Integer> others =
        IntStream.range(0, own.epoch().equals(this.latest) ? 0 : later.size())
            .filter(member -> member != latest.assignment().self())
            .mapToObj(member -> peers.indexOf(later.get(member)))
            .distinct()
            .toList();
    this.successors = new PayloadHolderSelector(others, peers.size());
    this.shareHolders = new PayloadHolderSelector(assignment.shareHolders(), peers.size());
  }

  PayloadAssignment assignment() {
    return assignment;
  }

  int memberCount() {
    return members;
  }

  boolean isAsOf(Epoch epoch) {
    return latest.equals(epoch);
  }

  PeerId peer(int index) {
    return peers.get(index);
  }

  /** Returns all peers that {@link #choose} may return. */
  List<PeerId> candidates() {
    return Stream.of(keepers, successors, shareHolders)
        .flatMap(each -> each.candidates().stream())
        .distinct()
        .map(peers::get)
        .toList();
  }

  /**
   * Chooses the peer to ask for a whole payload, as {@link PayloadHolderSelector#choose} does.
   *
   * @param anyMember whether the epoch's other members are asked too, after all the rest
   */
  OptionalInt choose(
      Predicate<PeerId> present,
      IntPredicate asked,
      long start,
      long timeoutNanos,
      boolean anyMember) {
    IntPredicate isPresent = index -> present.test(peers.get(index));
    OptionalInt chosen = keepers.choose(isPresent, asked, start, timeoutNanos);
    if (chosen.isEmpty()) {
      chosen = successors.choose(isPresent, asked, start, timeoutNanos);
    }
    return chosen.isEmpty() && anyMember
        ? shareHolders.choose(isPresent, asked, start, timeoutNanos)
        : chosen;
  }

  /**
   * Subtracts the unused part of the timeout from the total waiting time of a peer that has
   * delivered a payload. Peers with less waiting time are asked first.
   */
  void onDelivered(PeerId from, long spareNanos) {
    int index = peers.indexOf(from);
    if (index >= 0) {
      (assignment.keepers().contains(index) ? keepers : successors).onDelivered(index, spareNanos);
      shareHolders.onDelivered(index, spareNanos);
    }
  }
}
