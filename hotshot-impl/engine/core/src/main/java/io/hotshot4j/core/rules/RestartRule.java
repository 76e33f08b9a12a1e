package io.hotshot4j.core.rules;

import io.hotshot4j.api.types.View;
import io.hotshot4j.core.safety.SafetyRecord;

/** Determines the view in which a node resumes after a restart. */
@FunctionalInterface
public interface RestartRule {
  /**
   * Resumes in the view after the highest certificate, or in the last view that timed out if that
   * is later, which the other nodes can also reach. A vote alone never advances the view: no node
   * follows without a certificate, so the network would halt permanently if f more members failed.
   */
  RestartRule WHERE_THE_OTHERS_ARE =
      record ->
          View.max(
              record.lastTimeoutView(),
              View.max(record.highQc().view().next(), record.highTcView().next()));

  /** Returns the view in which to resume. */
  View resume(SafetyRecord record);
}
