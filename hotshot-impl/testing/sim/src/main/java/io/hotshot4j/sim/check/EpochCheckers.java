package io.hotshot4j.sim.check;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.rules.LeaderSchedule;
import io.hotshot4j.core.rules.Thresholds;
import io.hotshot4j.core.verify.CertificateVerifier;
import io.hotshot4j.core.verify.CommitProofVerifier;
import io.hotshot4j.sim.kit.FakeCrypto;
import io.hotshot4j.sim.kit.FakeVid;
import java.util.BitSet;
import java.util.List;

/** The checkers of one epoch. They identify members by their index in its committee. */
final class EpochCheckers {
  final Membership membership;
  final CommitProofVerifier proofs;
  final SignatureChecker signatures;
  final CertificateChecker certificates;
  final CommittedChecker committed;
  final AuthenticityChecker authenticity;
  final EvidenceChecker evidence;
  final AvailabilityChecker availability;
  final BoundsChecker bounds;
  private final LeaderSchedule leaders;

  /** The node in each seat. */
  private final List<Integer> nodes;

  EpochCheckers(
      Membership membership,
      List<Integer> nodes,
      LeaderSchedule leaders,
      BitSet byzantineNodes,
      FakeCrypto crypto,
      FakeVid vid,
      Ledger ledger) {
    this.membership = membership;
    this.nodes = List.copyOf(nodes);
    this.leaders = leaders;
    Committee committee = membership.committee();
    BitSet byzantine = seats(byzantineNodes);
    proofs =
        new CommitProofVerifier(
            new CertificateVerifier(membership, Thresholds.of(committee), crypto));
    signatures = SignatureChecker.of(committee, byzantine);
    certificates = new CertificateChecker(membership, byzantine, signatures);
    committed = new CommittedChecker(committee, byzantine, ledger, membership.root().leaf());
    authenticity =
        new AuthenticityChecker(membership, leaders, byzantine, signatures, certificates);
    evidence = new EvidenceChecker(membership, leaders, crypto, byzantine);
    availability = new AvailabilityChecker(membership, byzantine, signatures, vid);
    bounds = new BoundsChecker(committee.size(), membership.domain().hasCommitVotes());
  }

  /** Returns a node's index in the committee, or -1. */
  int seat(int node) {
    return nodes.indexOf(node);
  }

  /** Returns the seats of those of the nodes that are members. */
  BitSet seats(BitSet ofNodes) {
    BitSet seats = new BitSet();
    for (int seat = 0; seat < nodes.size(); seat++) {
      seats.set(seat, ofNodes.get(nodes.get(seat)));
    }
    return seats;
  }

  /** Returns the members' disks, in the order of the committee. */
  List<DurableState> disks(List<? extends DurableState> ofNodes) {
    return nodes.stream().<DurableState>map(ofNodes::get).toList();
  }

  /** Returns the node that leads a view. */
  int leader(View view) {
    return nodes.get(leaders.leader(view));
  }
}
