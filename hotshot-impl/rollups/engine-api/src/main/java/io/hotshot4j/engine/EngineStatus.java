package io.hotshot4j.engine;

import java.util.Optional;

/** The state of an {@link EngineApplication} and its client at one moment. */
public interface EngineStatus {
  /** Returns why this member cannot execute blocks, or empty if it can. */
  Optional<String> trouble();

  /** Returns the number of the latest decided execution block that the application has received. */
  long decidedNumber();

  /**
   * Returns the number of the execution block on which the network built its first block, or 0
   * until that is known.
   */
  long anchorNumber();

  /** Returns the number of the block that the client has confirmed as {@code safe}. */
  long safeNumber();

  /** Returns the number of the block that the client has confirmed as {@code finalized}. */
  long finalizedNumber();

  /** Returns how many execution blocks this member has built since it started. */
  long builtBlocks();

  /** Returns how many transactions this member has taken from its client's pool to relay them. */
  long relayedTransactions();

  /** Returns how many attempts to build, execute or finalize a block or to reconnect failed. */
  long failedCalls();

  /** Returns whether the client disagrees with the network about a decided block. */
  boolean diverged();

  /** Returns why the chain stands still, if an execution block is overdue by 30 s or 3 periods. */
  Optional<String> stall();

  /**
   * Returns how the node's fork schedule differs from its client's, or from that of members with at
   * least a third of the stake, if it is known to.
   */
  Optional<String> forkMismatch();

  /**
   * Returns whether the decided chain lets each leader choose the address that receives the fees of
   * its blocks.
   */
  boolean allowsFeeAddresses();
}
