package io.hotshot4j.runtime.internal.jointrecovery;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.safety.SafetyRecord;

/**
 * A participant's summary of its safety record, exchanged during a joint recovery (the coordinated
 * restart of a halted chain).
 *
 * @param start identifies the participant's current run, and changes when it restarts
 * @param reached the highest view in the record
 * @param closed the view up to which the participant casts no more votes
 * @param awaited the view up to which the participant cannot contribute a vote or timeout, so that
 *     it waits for the network to pass it
 * @param highQc the view of the participant's highest quorum certificate
 */
record SafetyRecordSummary(
    Kind kind, Hash start, View reached, View closed, View awaited, View highQc) {
  /** The state of the record. The codes are on the wire. */
  enum Kind {
    LOST(1),
    /**
     * The record replaces a lost one. It has a view up to which the member must not sign, but may
     * lack the lock of a vote cast before the loss.
     */
    FLOOR_ONLY(2),
    INTACT(3);

    final int code;

    Kind(int code) {
      this.code = code;
    }
  }

  /**
   * Summarizes a safety record. If {@code isLost}, the record is a placeholder that holds
   * certificates.
   */
  static SafetyRecordSummary of(SafetyRecord record, boolean isLost, Hash start) {
    View floor = record.floor();
    View highQc = record.highQc().view();
    View timeout = record.lastTimeoutView();
    View closed = View.max(floor, timeout);
    boolean isIntact = !floor.isAfter(highQc.next()) || !floor.isAfter(record.highTcView());
    return new SafetyRecordSummary(
        isLost ? Kind.LOST : isIntact ? Kind.INTACT : Kind.FLOOR_ONLY,
        start,
        View.max(certified(record), View.max(closed, record.lastVotedView())),
        closed,
        new View(Math.max(record.silentUpTo().value(), timeout.value() - 1)),
        highQc);
  }

  static View certified(SafetyRecord record) {
    return View.max(record.highQc().view(), record.highTcView());
  }
}
