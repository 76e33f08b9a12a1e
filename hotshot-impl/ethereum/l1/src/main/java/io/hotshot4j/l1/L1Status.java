package io.hotshot4j.l1;

import io.hotshot4j.api.types.PublicKey;
import java.util.List;
import java.util.Optional;

/**
 * The status of an {@link L1Follower}. Only {@code position} comes from the chain; the rest is this
 * node's local view.
 *
 * @param position how far the chain has read L1 as of the last decided block; empty before the
 *     first batch
 * @param undelivered the number of messages that the provider last reported beyond the position,
 *     including those that L1 has not finalized yet
 * @param missingSigners the members that have signed none of this member's recent batches; empty
 *     while this node signs nothing
 * @param dropped the number of malformed provider answers, malformed frames and invalid signatures
 * @param problem why the last poll of L1 signed nothing or a signed batch is still in no block, and
 *     what to do; free of the provider's secrets
 */
public record L1Status(
    Optional<L1Position> position,
    long undelivered,
    List<PublicKey> missingSigners,
    long dropped,
    Optional<String> problem) {
  /** Creates a status with an immutable copy of {@code missingSigners}. */
  public L1Status {
    missingSigners = List.copyOf(missingSigners);
  }
}
