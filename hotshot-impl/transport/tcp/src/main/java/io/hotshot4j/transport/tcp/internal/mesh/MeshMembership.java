package io.hotshot4j.transport.tcp.internal.mesh;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.transport.PeerId;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The keys that belong to the mesh.
 *
 * @param epoch the number of the latest epoch
 * @param committee the committee of the latest epoch
 * @param current the members of that committee
 * @param named the members of a pending membership change, and any keys that a stake table selects
 *     as validators
 * @param previous the members of the previous epoch, or from before the last removal, which may
 *     still have data to hand over
 * @param denied the keys that may not connect, even if they are members
 */
record MeshMembership(
    long epoch,
    Committee committee,
    Set<PeerId> current,
    Set<PeerId> named,
    Set<PeerId> previous,
    Set<PeerId> denied) {
  static MeshMembership of(Committee committee) {
    return new MeshMembership(
        Epoch.FIRST.value(), committee, peers(committee), Set.of(), Set.of(), Set.of());
  }

  /**
   * Returns the membership of the next epoch. If former members must transfer block payloads to
   * their successors ({@code handsOverPayloads}) and no member leaves now, the set of former
   * members stays unchanged: their transfer may outlast an epoch while stakes keep changing.
   */
  MeshMembership followedBy(Committee next, boolean handsOverPayloads) {
    boolean keeps = handsOverPayloads && peers(next).containsAll(current);
    return new MeshMembership(
        epoch + 1, next, peers(next), named, keeps ? previous : current, denied);
  }

  MeshMembership naming(Set<PeerId> next) {
    return new MeshMembership(epoch, committee, current, next, previous, denied);
  }

  MeshMembership denying(Set<PeerId> keys) {
    return new MeshMembership(epoch, committee, current, named, previous, keys);
  }

  boolean isMember(PeerId peer) {
    return (current.contains(peer) || named.contains(peer)) && !denied.contains(peer);
  }

  /**
   * Returns whether a peer is a current, upcoming or recently removed member, and so may connect
   * even to members that admit no observers.
   */
  boolean isKnown(PeerId peer) {
    return isMember(peer) || previous.contains(peer);
  }

  boolean isQuorum(Predicate<PeerId> counts) {
    return committee.members().stream()
            .filter(member -> counts.test(member.key().toPeerId()))
            .mapToLong(Member::stake)
            .sum()
        >= committee.quorum();
  }

  private static Set<PeerId> peers(Committee committee) {
    return committee.members().stream()
        .map(member -> member.key().toPeerId())
        .collect(Collectors.toUnmodifiableSet());
  }
}
