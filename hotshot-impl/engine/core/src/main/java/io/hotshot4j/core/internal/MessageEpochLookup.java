package io.hotshot4j.core.internal;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.CommitVote;
import io.hotshot4j.core.message.DaCertified;
import io.hotshot4j.core.message.DaProposal;
import io.hotshot4j.core.message.DaVote;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.message.Report;
import io.hotshot4j.core.message.ReportRequest;
import io.hotshot4j.core.message.ShareRequest;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.TransactionForward;
import io.hotshot4j.core.message.VidShare;
import io.hotshot4j.core.message.Vote;

/** Finds the epoch whose committee has to verify a message. */
public final class MessageEpochLookup {
  private MessageEpochLookup() {}

  /** Returns the epoch that a message claims, or {@code otherwise} if it names none. */
  public static Epoch of(Message message, Epoch otherwise) {
    return switch (message) {
      case Vote vote -> vote.epoch();
      case CommitVote vote -> vote.epoch();
      case Proposal proposal -> proposal.block().leaf().epoch();
      case Timeout timeout -> timeout.epoch();
      case DaVote vote -> vote.epoch();
      case DaCertified certified -> certified.certificate().epoch();
      case Certificates pair -> pair.highQc().epoch();
      case BlockResponse response -> response.block().leaf().epoch();
      case RangeResponse range when range.proof().isPresent() ->
          range.proof().get().childQc().epoch();
      case Report report -> report.epoch();
      case SnapshotResponse response when response.offer().isPresent() ->
          response.offer().get().block().leaf().epoch();
      case DaProposal _,
          VidShare _,
          TransactionForward _,
          BlockRequest _,
          RangeRequest _,
          ShareRequest _,
          SnapshotRequest _,
          ReportRequest _,
          RangeResponse _,
          SnapshotResponse _ ->
          otherwise;
    };
  }
}
