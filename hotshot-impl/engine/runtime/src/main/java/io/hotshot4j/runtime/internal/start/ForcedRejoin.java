package io.hotshot4j.runtime.internal.start;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Recovered;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.context.RecoveryAdvice;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.support.internal.text.SettingName;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Makes a new safety record for a member that cannot rejoin by asking the other members for their
 * latest views, because they are not a quorum. The record says that the member has timed out in a
 * view far above any that the network has used. The others follow it there (rule L7c of the
 * specification).
 */
public record ForcedRejoin(NodeComponents components, Membership membership) {
  /**
   * The number of views to skip if the clock is behind the stored views. It covers the views that
   * have passed since a backup was taken.
   */
  private static final long JUMP_WITHOUT_CLOCK = 1_000_000_000L;

  /**
   * Checks that this node may force a rejoin.
   *
   * @throws HotShotException if it may not
   */
  public ForcedRejoin {
    requireAllowed(membership.committee(), components.self());
  }

  /** Throws unless the key is that of a member without which the others are no quorum. */
  public static void requireAllowed(Committee committee, PublicKey key) {
    OptionalInt self = committee.indexOf(key);
    if (self.isEmpty()) {
      throw new HotShotException(
          "Cannot force a rejoin: the key " + key + " is not a member's. Use the member's key");
    }
    if (!committee.isInEveryQuorum(self.getAsInt())) {
      throw new HotShotException(
          "Cannot force a rejoin: the other members are a quorum, so they would not follow this"
              + " one. Rejoin without force (%s); ".formatted(SettingName.REJOIN)
              + RecoveryAdvice.advice("HEIGHT:LEAF")
              + ", which a rejoining member's readiness shows");
    }
  }

  /**
   * Returns whether a signing floor (the view at or below which a member never signs) is high
   * enough to have been set by a forced rejoin. Bootstrapping never sets one that high.
   */
  public static boolean mayHaveSet(View floor) {
    return floor.value() >= JUMP_WITHOUT_CLOCK;
  }

  /**
   * Returns the new safety record.
   *
   * @param proof the proof of the last decided block, unless that ended the previous epoch
   * @param certificates all stored certificates of the member's epoch
   * @throws HotShotException if the member could not continue the stored chain
   */
  SafetyRecord record(
      BlockLogReader log,
      Optional<CommitProof> proof,
      List<Recovered.Undecided> undecided,
      List<QuorumCertificate> certificates,
      long wallMillis) {
    SafetyRecord record = SafetyRecord.initial(membership.rootCertificate());
    for (QuorumCertificate certificate : certificates) {
      record = record.learning(certificate);
    }
    View floor = floor(record.highQc().view(), wallMillis);
    boolean atBoundary = proof.isEmpty() && !membership.epoch().equals(Epoch.FIRST);
    if (SecondBootstrapDetector.decidesAlone(components, membership)
        && !proof.map(last -> hasChild(undecided, last)).orElse(atBoundary)) {
      record =
          SafetyRecord.initial(
              proof.flatMap(last -> subjectQc(log, last)).orElseThrow(() -> lacks(proof)));
    }
    return record.withFloor(floor).withTimeout(floor.next());
  }

  /**
   * Returns the new signing floor, the view at or below which this member never signs. It is the
   * wall clock in microseconds: views take longer than a microsecond, so that exceeds all views
   * used since any earlier forced rejoin. Only if the clock is behind the stored view is it a fixed
   * jump above that view, because a floor ahead of the clock breaks this guarantee for the next
   * forced rejoin.
   */
  private static View floor(View stored, long wallMillis) {
    long micros = 1000 * wallMillis;
    return new View(micros > stored.value() ? micros : stored.value() + JUMP_WITHOUT_CLOCK);
  }

  /**
   * Returns whether a forced rejoin has chosen to build on the last decided block itself, and
   * nothing has been certified since. The replica must then not learn the certificate of that
   * block's child, which {@code proof} contains, or it would wait forever for the lost child.
   */
  static boolean abandonsChild(
      NodeComponents components, Membership membership, SafetyRecord record, CommitProof proof) {
    return SecondBootstrapDetector.decidesAlone(components, membership)
        && record.floor().isAfter(proof.childQc().view())
        && proof.isAbout(record.highQc().leaf());
  }

  private static boolean hasChild(List<Recovered.Undecided> undecided, CommitProof proof) {
    Hash child = proof.childQc().leaf();
    return undecided.stream()
        .anyMatch(stored -> stored.available() && stored.block().commitment().equals(child));
  }

  /**
   * Returns the quorum certificate of the last decided block, taken from its parent's proof.
   * Returns empty if {@code proof} also finalizes later blocks, because the last decided block
   * cannot be built on then.
   */
  private static Optional<QuorumCertificate> subjectQc(BlockLogReader log, CommitProof proof) {
    long height = log.lastDecided().value();
    if (height < 2 || proof.path().size() > 1 || !proof.isAbout(log.last().commitment())) {
      return Optional.empty();
    }
    return log.readable(new BlockHeight(height - 1))
        .flatMap(parent -> parent.proof().quorumCertificate())
        .filter(qc -> proof.isAbout(qc.leaf()) && qc.epoch().equals(proof.childQc().epoch()));
  }

  private static HotShotException lacks(Optional<CommitProof> proof) {
    return new HotShotException(
        "Cannot force a rejoin: this member decides alone, and its storage lacks "
            + proof
                .map(last -> "block " + last.child().height() + ", which it has certified")
                .orElse("the chain")
            + ". Restore another backup of this node or of an observer");
  }
}
