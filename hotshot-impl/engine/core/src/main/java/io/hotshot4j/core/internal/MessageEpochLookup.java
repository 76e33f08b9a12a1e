package io.hotshot4j.core.internal;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.CommitVote;
import io.hotshot4j.core.message.DaCertified;
import io.hotshot4j.core.message.DaVote;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.message.Report;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.Vote;

/** Finds the epoch whose committee has to verify a message. */
public final class MessageEpochLookup {
  private MessageEpochLookup() {}

  /** Returns the epoch that a message claims, or {@code otherwise} if it names none. */
  public static Epoch of(Message message, Epoch otherwise) {
    if (message instanceof Vote vote) {
      return vote.epoch();
    } else if (message instanceof CommitVote vote) {
      return vote.epoch();
    } else if (message instanceof Proposal proposal) {
      return proposal.block().leaf().epoch();
    } else if (message instanceof Timeout timeout) {
      return timeout.epoch();
    } else if (message instanceof DaVote vote) {
      return vote.epoch();
    } else if (message instanceof DaCertified certified) {
      return certified.certificate().epoch();
    } else if (message instanceof Certificates pair) {
      return pair.highQc().epoch();
    } else if (message instanceof BlockResponse response) {
      return response.block().leaf().epoch();
    } else if (message instanceof RangeResponse range && range.proof().isPresent()) {
      return range.proof().get().childQc().epoch();
    } else if (message instanceof Report report) {
      return report.epoch();
    } else if (message instanceof SnapshotResponse response && response.offer().isPresent()) {
      return response.offer().get().block().leaf().epoch();
    }
    return otherwise;
  }
}
