package io.hotshot4j.adaptor;

import java.util.Optional;

/**
 * The progress and problems of an {@link Adaptor}. The problem texts are for people, and may change
 * between releases.
 *
 * <p>A running adaptor handles failures as follows:
 *
 * <ul>
 *   <li>If the rollup node throws an exception, the adaptor reads its position again and retries,
 *       with pauses of up to 2 s. It never skips a block, and {@code problem} has the reason. An
 *       {@code Error} stops the delivery of blocks.
 *   <li>The adaptor is not ready until a HotShot node has responded, if none responds for 15 s, or
 *       if the rollup node is 10 s behind. {@code problem} also reports nodes that turn out to
 *       belong to another network.
 *   <li>If the contract is unreachable or another rollup's, execution continues, and {@code
 *       l1Problem} has the reason.
 *   <li>If the nodes refuse submissions, the transactions stay pending, and {@code submitProblem}
 *       has the reason.
 *   <li>If a node accepts transactions that are not decided, {@code submitProblem} reports that
 *       after 5 s. After 10 s the adaptor switches to the next node, logs that, and resubmits them
 *       there.
 *   <li>The adaptor also switches if a node cannot prove its height, or understates it.
 * </ul>
 *
 * @param executedUntil the rollup node has executed all blocks below this height
 * @param networkHeight the latest HotShot block that a node has proven
 * @param finalizedUntil the contract has all blocks below this height in a finalized L1 block; 0 if
 *     unknown
 * @param pending the number of submitted transactions that are not known to be decided
 * @param problem why the rollup node's state may be out of date
 * @param submitProblem why HotShot does not accept or decide the pending transactions
 * @param l1Problem why the contract cannot be read or written
 */
public record AdaptorStatus(
    long executedUntil,
    long networkHeight,
    long finalizedUntil,
    int pending,
    Optional<String> problem,
    Optional<String> submitProblem,
    Optional<String> l1Problem) {
  /** Returns whether the rollup node is up to date, so that {@link #problem} is empty. */
  public boolean isReady() {
    return problem.isEmpty();
  }
}
