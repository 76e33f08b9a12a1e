package io.hotshot4j.runtime.internal;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.StartMode;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Recovered;
import io.hotshot4j.core.safety.SafetyRecord;
import java.util.List;
import java.util.Optional;

/**
 * Makes a new safety record for a member that cannot rejoin through reports, because the other
 * members are not a quorum. The record says that the member has timed out in a view far above any
 * that the network has used. The others follow it there (L7c).
 */
final class ForcedRejoin {
  /** Covers the views since a backup was taken if the clock is behind. */
  private static final long LEAST_JUMP = 1_000_000_000L;

  private final NodeComponents components;
  private final Committee committee;
  private final long stake;

  /**
   * Checks that this node may be forced, before its record is discarded.
   *
   * @throws HotShotException if it may not
   */
  ForcedRejoin(NodeComponents components) {
    this.components = components;
    this.committee = components.genesis().committee();
    if (!components.isMember()) {
      throw new HotShotException(
          "Cannot force a rejoin: the key "
              + components.self()
              + " is not a member's. Start the node with the member's key");
    }
    if (components.options().startMode() != StartMode.REJOINING) {
      throw new HotShotException("A forced rejoin needs StartMode.REJOINING");
    }
    int self = committee.indexOf(components.self()).getAsInt();
    this.stake = committee.member(self).stake();
    if (!committee.isInEveryQuorum(self)) {
      throw new HotShotException(
          "Cannot force a rejoin: the other members are a quorum, so they would not follow this"
              + " one. Rejoin without force");
    }
  }

  /**
   * Returns the new record.
   *
   * @param proof the proof of the last decided block
   * @param certificates all stored certificates
   * @throws HotShotException if the member could not continue the stored chain
   */
  SafetyRecord record(
      Optional<CommitProof> proof,
      List<Recovered.Undecided> undecided,
      List<QuorumCertificate> certificates,
      long wallMillis) {
    if (stake >= committee.quorum() && !proof.map(last -> has(undecided, last)).orElse(false)) {
      throw new HotShotException(
          "Cannot force a rejoin: this member decides alone, and its storage lacks "
              + proof
                  .map(last -> "block " + last.child().height() + ", which it has certified")
                  .orElse("the chain")
              + ". Restore a backup of this node or of an observer; an exported chain and a"
              + " backup by release 2 (c486f2dc) end with the last decided block");
    }
    SafetyRecord record = SafetyRecord.initial(components.genesis().quorumCertificate());
    for (QuorumCertificate certificate : certificates) {
      record = record.learning(certificate);
    }
    // Views take longer than a microsecond, so this is also above an earlier forced rejoin's.
    View floor = new View(Math.max(1000 * wallMillis, record.highQc().view().value() + LEAST_JUMP));
    return record.withFloor(floor).withTimeout(floor.next());
  }

  private static boolean has(List<Recovered.Undecided> undecided, CommitProof proof) {
    Hash child = proof.childQc().leaf();
    return undecided.stream().anyMatch(stored -> stored.block().commitment().equals(child));
  }
}
