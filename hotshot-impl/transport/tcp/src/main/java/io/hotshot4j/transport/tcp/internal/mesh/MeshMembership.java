package io.hotshot4j.transport.tcp.internal.mesh;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.support.internal.transport.NetworkKeys;
import io.hotshot4j.transport.PeerId;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The keys that belong to the mesh.
 *
 * @param committee the committee of the latest epoch
 */
record MeshMembership(Committee committee, NetworkKeys keys) {
  static MeshMembership of(Committee committee) {
    return new MeshMembership(committee, NetworkKeys.NONE.with(committee));
  }

  MeshMembership followedBy(Committee next) {
    return new MeshMembership(next, keys.followedBy(next));
  }

  MeshMembership with(UnaryOperator<NetworkKeys> change) {
    return new MeshMembership(committee, change.apply(keys));
  }

  /** Returns the number of the latest epoch. */
  long epoch() {
    return keys.epoch().value();
  }

  boolean isMember(PeerId peer) {
    return keys.isMemberOrNamed(peer);
  }

  /**
   * Returns whether a peer is a current, upcoming or leaving member, and so may connect even to
   * members that admit no observers.
   */
  boolean isKnown(PeerId peer) {
    return keys.admits(peer);
  }

  boolean isQuorum(Predicate<PeerId> counts) {
    return committee.members().stream()
            .filter(member -> counts.test(member.key().toPeerId()))
            .mapToLong(Member::stake)
            .sum()
        >= committee.quorum();
  }
}
