package io.hotshot4j.api;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;

/**
 * Receives measurements of a node's work. It is called concurrently, on the threads that do that
 * work, so it must return at once and must not call the node. A listener that throws is removed.
 */
@FunctionalInterface
public interface StepListener {
  /** What has been timed. Later releases may add steps. */
  enum Step {
    /** From entering a view to entering the next, which includes waiting for transactions. */
    VIEW,
    /** The application's {@code build}, until its stage completes. */
    BUILD,
    /** The application's validation of a block or a header. */
    VALIDATE,
    /** The application's {@code onDecide}, {@code onDecideHeader} or {@code onPayload}. */
    DECIDE,
    /**
     * The time from handing the storage a safety record (the record of what this member signs)
     * until that record and all earlier writes are durable.
     */
    SYNC,
    /** The signer's work on a consensus statement. */
    SIGN,
    /**
     * From a submission to this node's pool until its block is decided. One transaction in each
     * millisecond is timed.
     */
    TRANSACTION
  }

  /** A step has ended, with or without success. */
  void onStep(Step step, long nanos);

  /**
   * A member's vote has arrived, or this node has cast one. Late votes count too, and are not
   * verified. In a committee of more than 16, a node by default gets votes only when it leads next.
   */
  default void onVote(PublicKey member) {}

  /**
   * This member skips a transaction, because the {@linkplain io.hotshot4j.api.app.Application
   * application has failed on it} again after others have succeeded. Its retries are not reported.
   * An observer never builds a block, and so skips nothing.
   */
  default void onSkipped(Hash transaction) {}

  /**
   * Reports that this member has chosen not to propose in a view that it leads, because a step
   * takes it far longer than a quorum needs to vote: {@link Step#SYNC}, {@link Step#SIGN} or {@link
   * Step#VALIDATE}.
   */
  default void onStoodBack(Step cause) {}
}
