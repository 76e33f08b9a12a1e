package io.hotshot4j.runtime.internal.start;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.CommitCertificate;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.support.internal.text.SettingName;

/**
 * Detects a safety record that was rolled back: a certificate contains a signature of this member
 * that the record does not account for.
 */
public final class SafetyRollbackDetector {
  private final SafetyRecord record;
  private final int self;

  SafetyRollbackDetector(SafetyRecord record, int self) {
    this.record = record;
    this.self = self;
  }

  /**
   * Checks a certificate from the log.
   *
   * @throws HotShotException if the member has signed it and its record is older
   */
  void check(QuorumCertificate qc) {
    if (qc.signers().contains(self)
        && qc.view().isAfter(record.lastVotedView())
        && qc.view().isAfter(record.floor())) {
      throw found("vote", qc.view(), record.lastVotedView());
    }
  }

  /**
   * Throws if this member has signed a commit certificate that is newer than its safety record. A
   * member stores a view's QC before it sends a commit vote, so the record must have been rolled
   * back.
   */
  void check(CommitCertificate commits) {
    if (commits.signers().contains(self)
        && commits.view().isAfter(record.highQc().view())
        && commits.view().isAfter(record.floor())) {
      throw found("commit vote", commits.view(), record.highQc().view());
    }
  }

  /** Returns the error that stops a node whose safety record was rolled back. */
  public static HotShotException found(String what, View view, View known) {
    return new HotShotException(
        "This member signed a %s in view %d, but its safety record ends at view %d: the storage has been rolled back, or another node signs with the same key. Stop that node if there is one, and use %s before this one starts again: it keeps the blocks, discards the record and resumes signing once a quorum of the other members has reported their latest views. Rejoin only one member at a time"
            .formatted(what, view.value(), known.value(), SettingName.REJOIN));
  }
}
