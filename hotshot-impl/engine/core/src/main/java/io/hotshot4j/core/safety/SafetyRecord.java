package io.hotshot4j.core.safety;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import java.util.Optional;

/**
 * The last statement of each kind that this member signed, and its highest certificates at that
 * time. Persisted atomically. The highest quorum certificate is also the lock.
 *
 * @param epoch the epoch of all views in the record
 * @param lastVote the view and leaf of the last vote
 * @param lastTimeout the view of the last timeout and the certificate view signed in it
 * @param lastProposal the view and leaf of the last proposal
 * @param lastDaVote the view and commitments of the last DA vote
 * @param highQc the highest quorum certificate
 * @param highTc the highest timeout certificate, if any
 * @param floor the signing floor: the member signs nothing at or below this view, which a lost
 *     record may have covered; the genesis view if it never lost a record
 */
public record SafetyRecord(
    Epoch epoch,
    Optional<LeafChoice> lastVote,
    Optional<TimeoutChoice> lastTimeout,
    Optional<LeafChoice> lastProposal,
    Optional<DaChoice> lastDaVote,
    QuorumCertificate highQc,
    Optional<TimeoutCertificate> highTc,
    View floor) {

  /**
   * The latest version of the encoding, which ends with a DA vote. A record without one is written
   * as version 2.
   */
  private static final int VERSION = 3;

  private static final int VERSION_WITHOUT_DA_VOTE = 2;

  /** Version 1 has neither a DA vote nor a signing floor. */
  private static final int VERSION_WITHOUT_FLOOR = 1;

  private static final View FIRST = View.GENESIS.next();

  /** The view and leaf commitment of a vote or proposal. */
  public record LeafChoice(View view, Hash leaf) {}

  /** The view of a timeout, and the view of the highest quorum certificate signed in it. */
  public record TimeoutChoice(View view, View highQcView) {}

  /** The view of a DA vote, and its commitments to the payload and to the shares. */
  public record DaChoice(View view, Hash payload, Hash vid) {}

  /**
   * Returns the record of a member that has signed nothing in the epoch of this root certificate.
   */
  public static SafetyRecord initial(QuorumCertificate genesis) {
    return new SafetyRecord(
        genesis.epoch(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        genesis,
        Optional.empty(),
        View.GENESIS);
  }

  /**
   * Returns the placeholder for a member that is known to have lost its safety record. Having had a
   * record proves that the network has started, so the placeholder counts as evidence of that,
   * whatever other members report.
   */
  public static SafetyRecord lost(QuorumCertificate genesis) {
    return initial(genesis).withFloor(FIRST);
  }

  /**
   * Returns whether the member cannot have signed in a later epoch before it lost an earlier
   * record. That holds if its signing floor, the highest view that the lost record may have
   * covered, is at most one view after the end of this epoch (rule E3).
   *
   * @param ended the view of the block that ended this record's epoch
   */
  public boolean isGoodAfter(View ended) {
    return !floor.isAfter(ended.next());
  }

  /** Returns the view of the last vote, or the genesis view if there is none. */
  public View lastVotedView() {
    return lastVote.map(LeafChoice::view).orElse(View.GENESIS);
  }

  /** Returns the view of the last timeout, or the genesis view if there is none. */
  public View lastTimeoutView() {
    return lastTimeout.map(TimeoutChoice::view).orElse(View.GENESIS);
  }

  /** Returns the view of the last proposal, or the genesis view if there is none. */
  public View lastProposedView() {
    return lastProposal.map(LeafChoice::view).orElse(View.GENESIS);
  }

  /** Returns the view of the last DA vote, or the genesis view if there is none. */
  public View lastDaVotedView() {
    return lastDaVote.map(DaChoice::view).orElse(View.GENESIS);
  }

  /** Returns the view of the highest timeout certificate, or the genesis view if there is none. */
  public View highTcView() {
    return highTc.map(TimeoutCertificate::view).orElse(View.GENESIS);
  }

  /** Returns a copy that records a vote. */
  public SafetyRecord withVote(View view, Hash leaf) {
    return new SafetyRecord(
        epoch,
        Optional.of(new LeafChoice(view, leaf)),
        lastTimeout,
        lastProposal,
        lastDaVote,
        highQc,
        highTc,
        floor);
  }

  /** Returns a copy that records a timeout, which signs the view of {@code highQc}. */
  public SafetyRecord withTimeout(View view) {
    return new SafetyRecord(
        epoch,
        lastVote,
        Optional.of(new TimeoutChoice(view, highQc.view())),
        lastProposal,
        lastDaVote,
        highQc,
        highTc,
        floor);
  }

  /**
   * Returns a copy that forbids new statements up to this view, for a coordinated restart after too
   * many members have lost their records. This pause is stored as a sentinel: a last timeout whose
   * certificate view equals its own view, which no real timeout has.
   */
  public SafetyRecord withPause(View view) {
    return new SafetyRecord(
        epoch,
        lastVote,
        Optional.of(new TimeoutChoice(view, view)),
        lastProposal,
        lastDaVote,
        highQc,
        highTc,
        floor);
  }

  /**
   * Returns the view up to which the member signs nothing new: its signing floor, or the view set
   * by {@link #withPause} if that is higher.
   */
  public View silentUpTo() {
    boolean isPaused =
        lastTimeout.isPresent() && lastTimeout.get().view().equals(lastTimeout.get().highQcView());
    return isPaused ? View.max(floor, lastTimeoutView()) : floor;
  }

  /** Returns a copy that records a proposal. */
  public SafetyRecord withProposal(View view, Hash leaf) {
    return new SafetyRecord(
        epoch,
        lastVote,
        lastTimeout,
        Optional.of(new LeafChoice(view, leaf)),
        lastDaVote,
        highQc,
        highTc,
        floor);
  }

  /** Returns a copy that records a DA vote. */
  public SafetyRecord withDaVote(DaChoice choice) {
    return new SafetyRecord(
        epoch, lastVote, lastTimeout, lastProposal, Optional.of(choice), highQc, highTc, floor);
  }

  /** Returns a copy with this quorum certificate if it is higher, and this record otherwise. */
  public SafetyRecord learning(QuorumCertificate qc) {
    return qc.view().isAfter(highQc.view())
        ? new SafetyRecord(
            epoch, lastVote, lastTimeout, lastProposal, lastDaVote, qc, highTc, floor)
        : this;
  }

  /** Returns a copy with this timeout certificate if it is higher, and this record otherwise. */
  public SafetyRecord learning(TimeoutCertificate tc) {
    return tc.view().isAfter(highTcView())
        ? new SafetyRecord(
            epoch, lastVote, lastTimeout, lastProposal, lastDaVote, highQc, Optional.of(tc), floor)
        : this;
  }

  /** Returns a copy with this signing floor, the view at or below which nothing may be signed. */
  public SafetyRecord withFloor(View view) {
    return new SafetyRecord(
        epoch, lastVote, lastTimeout, lastProposal, lastDaVote, highQc, highTc, view);
  }

  /**
   * Returns a copy with this signing floor (the view up to which signing is barred), for a member
   * that joined before anything was certified. To mark that case, the copy records a timeout of the
   * genesis view: no other member has a recorded timeout at or below its floor.
   */
  public SafetyRecord withFoundersFloor(View view) {
    return new SafetyRecord(
        epoch,
        lastVote,
        Optional.of(new TimeoutChoice(View.GENESIS, View.GENESIS)),
        lastProposal,
        lastDaVote,
        highQc,
        highTc,
        view);
  }

  /**
   * Returns whether a timeout may be signed for this view although it is at or below the signing
   * floor, where signing is normally barred. That is allowed if nothing was certified when the
   * member joined, because any timeout that it signed earlier for this view was identical: it named
   * the genesis certificate.
   */
  public boolean isFoundersTimeout(View view) {
    return !view.isAfter(floor)
        && highQc.view().equals(View.GENESIS)
        && lastTimeout.filter(choice -> !choice.view().isAfter(floor)).isPresent();
  }

  /**
   * Returns whether the record has no evidence that the network has started: no vote, no
   * certificate except a timeout certificate for view 1, no later timeout, and no floor derived
   * from such evidence.
   */
  public boolean knowsNoStart() {
    return lastVote.isEmpty()
        && highQc.view().equals(View.GENESIS)
        && !View.max(lastTimeoutView(), highTcView()).isAfter(FIRST)
        && (floor.equals(View.GENESIS) || isFoundersTimeout(FIRST));
  }

  /** Returns the encoding for storage. */
  public Bytes encoded() {
    CanonicalWriter writer = new CanonicalWriter(1024);
    writer.u8(lastDaVote.isPresent() ? VERSION : VERSION_WITHOUT_DA_VOTE).i64(epoch.value());
    writeChoice(writer, lastVote);
    lastTimeout.ifPresentOrElse(
        choice -> writer.u8(1).i64(choice.view().value()).i64(choice.highQcView().value()),
        () -> writer.u8(0));
    writeChoice(writer, lastProposal);
    highQc.write(writer);
    highTc.ifPresentOrElse(tc -> tc.write(writer.u8(1)), () -> writer.u8(0));
    writer.i64(floor.value());
    lastDaVote.ifPresent(
        choice -> writer.i64(choice.view().value()).hash(choice.payload()).hash(choice.vid()));
    return writer.toBytes();
  }

  /** Decodes the result of {@link #encoded}. */
  public static SafetyRecord decode(Bytes encoded) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(encoded);
    int version = reader.u8();
    if (version < VERSION_WITHOUT_FLOOR || version > VERSION) {
      throw new DecodeException(
          "unsupported safety record version " + version + "; expected 1 to " + VERSION);
    }
    Epoch epoch = new Epoch(reader.counter("epoch"));
    Optional<LeafChoice> vote = readChoice(reader);
    Optional<TimeoutChoice> timeout = Optional.empty();
    if (present(reader)) {
      timeout =
          Optional.of(
              new TimeoutChoice(
                  new View(reader.counter("timeout view")),
                  new View(reader.counter("high QC view"))));
    }
    Optional<LeafChoice> proposal = readChoice(reader);
    QuorumCertificate highQc = QuorumCertificate.read(reader);
    Optional<TimeoutCertificate> highTc =
        present(reader) ? Optional.of(TimeoutCertificate.read(reader)) : Optional.empty();
    View floor =
        version == VERSION_WITHOUT_FLOOR ? View.GENESIS : new View(reader.counter("floor"));
    Optional<DaChoice> daVote =
        version == VERSION
            ? Optional.of(
                new DaChoice(new View(reader.counter("view")), reader.hash(), reader.hash()))
            : Optional.empty();
    reader.end();
    return new SafetyRecord(epoch, vote, timeout, proposal, daVote, highQc, highTc, floor);
  }

  private static void writeChoice(CanonicalWriter writer, Optional<LeafChoice> choice) {
    choice.ifPresentOrElse(
        present -> writer.u8(1).i64(present.view().value()).hash(present.leaf()),
        () -> writer.u8(0));
  }

  private static Optional<LeafChoice> readChoice(CanonicalReader reader) throws DecodeException {
    return present(reader)
        ? Optional.of(new LeafChoice(new View(reader.counter("view")), reader.hash()))
        : Optional.empty();
  }

  private static boolean present(CanonicalReader reader) throws DecodeException {
    int flag = reader.u8();
    if (flag > 1) {
      throw new DecodeException("a presence flag must be 0 or 1, not " + flag);
    }
    return flag == 1;
  }
}
