package io.hotshot4j.api;

/**
 * Signals that the node detected a fork and stopped. Either operators have continued the chain from
 * an older block after a loss of storage (a recovery from backups or a forced rejoin), abandoning
 * this node's last blocks, or at least a third of the stake is Byzantine. In the second case, the
 * chain cannot be trusted until the operators have agreed on how to proceed.
 */
public final class ForkException extends HotShotException {
  private static final long serialVersionUID = 1L;

  private final transient ForkEvidence evidence;

  /** Creates an exception for the given evidence. */
  public ForkException(ForkEvidence evidence) {
    super(
        evidence.what()
            + ". A likely cause is a recovery from backups, or a forced rejoin, that has abandoned"
            + " this node's last blocks: see doc/network/recovery.md#an-abandoned-chain. If there was"
            + " none, a third or more of the stake is Byzantine, proven for members "
            + evidence.culprits());
    this.evidence = evidence;
  }

  /** Returns the conflict and the members responsible for it. */
  public ForkEvidence evidence() {
    return evidence;
  }
}
