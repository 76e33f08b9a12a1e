package io.hotshot4j.sim.trace;

import io.hotshot4j.core.Effect;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.CommitVote;
import io.hotshot4j.core.message.DaCertified;
import io.hotshot4j.core.message.DaVote;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.PayloadMessage;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.message.RequestMessage;
import io.hotshot4j.core.message.ResponseMessage;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.core.safety.Unsigned;
import io.hotshot4j.core.safety.Unsigned.UnsignedCommitVote;
import io.hotshot4j.core.safety.Unsigned.UnsignedDaVote;
import io.hotshot4j.core.safety.Unsigned.UnsignedProposal;
import io.hotshot4j.core.safety.Unsigned.UnsignedReport;
import io.hotshot4j.core.safety.Unsigned.UnsignedTimeout;
import io.hotshot4j.core.safety.Unsigned.UnsignedVote;

/** Inputs and effects in words, for the log of a run. */
public final class Words {
  private Words() {}

  public static String of(Input input) {
    return switch (input) {
      case Input.Received received -> "received " + of(received.message().message());
      case Input.Attested attested -> "attested " + of(attested.message());
      case Input.Started _,
          Input.SnapshotRestored _,
          Input.Stale _,
          Input.Returned _,
          Input.TimerFired _,
          Input.PayloadAvailable _,
          Input.ShareAvailable _,
          Input.PayloadDropped _,
          Input.PayloadLost _,
          Input.Built _,
          Input.Validated _,
          Input.PoolChanged _,
          Input.PeerChanged _,
          Input.EndReceived _,
          Input.MembersNamed _,
          Input.EpochBegun _,
          Input.Held _,
          Input.HoldReleased _,
          Input.RoundTrip _,
          Input.OwnDelay _,
          Input.RecordAdopted _,
          Input.SkippedTo _ ->
          input.toString();
    };
  }

  public static String of(Effect effect) {
    return switch (effect) {
      case Effect.Attest attest -> "attest " + of(attest.statement());
      case Effect.Send send -> "send " + of(send.message()) + " to " + send.to();
      case Effect.StoreBlock store -> "store " + store.block();
      case Effect.Build build -> "build for view " + build.view() + " on " + build.parent();
      case Effect.Validate validate -> "validate " + validate.block();
      case Effect.Decide decide ->
          "decide " + decide.blocks().stream().map(Effect.Decided::block).toList();
      case Effect.Return _,
          Effect.Disseminate _,
          Effect.SeekSnapshot _,
          Effect.Redeliver _,
          Effect.SetTimer _,
          Effect.CancelTimer _,
          Effect.NextProposer _,
          Effect.Trace _,
          Effect.TrustQc _,
          Effect.EnterView _,
          Effect.StandBack _,
          Effect.Overdue _,
          Effect.Overrun _,
          Effect.Halt _,
          Effect.EndEpoch _ ->
          effect.toString();
    };
  }

  private static String of(Unsigned statement) {
    return switch (statement) {
      case UnsignedVote vote -> "vote in view " + vote.view() + " for " + vote.leaf().abbreviated();
      case UnsignedTimeout timeout ->
          "timeout of view " + timeout.view() + " with " + timeout.highQc();
      case UnsignedDaVote vote ->
          "DA vote in view " + vote.view() + " for " + vote.payload().abbreviated();
      case UnsignedReport report -> "report " + report.draft();
      case UnsignedProposal proposal ->
          "proposal of " + proposal.block() + " on " + proposal.justify();
      case UnsignedCommitVote _ -> "commit vote in view " + statement.view();
    };
  }

  private static String of(Message message) {
    return switch (message) {
      case Proposal proposal ->
          "proposal in view %s of %s with %s %s"
              .formatted(
                  proposal.view(),
                  proposal.block(),
                  proposal.justify(),
                  proposal.timeoutCertificate());
      case Vote vote ->
          "vote of %s in view %s for %s"
              .formatted(vote.signer(), vote.view(), vote.leaf().abbreviated());
      case CommitVote vote ->
          "commit vote of %d in view %s for %s"
              .formatted(vote.signer(), vote.view(), vote.leaf().abbreviated());
      case Timeout timeout ->
          "timeout of %s of view %s with %s %s"
              .formatted(
                  timeout.signer(), timeout.view(), timeout.highQc(), timeout.timeoutCertificate());
      case Certificates pair -> "certificates " + pair.highQc() + " " + pair.highTc();
      case DaVote vote ->
          "DA vote of %s in view %s for %s"
              .formatted(vote.signer(), vote.view(), vote.payload().abbreviated());
      case DaCertified certified -> certified.certificate().toString();
      case BlockRequest request -> "request of " + request.leaf().abbreviated();
      case BlockResponse response -> "response with " + response.block();
      case RangeResponse response ->
          "range of " + response.blocks().size() + " of " + response.decided();
      case PayloadMessage _, RequestMessage _, ResponseMessage _ -> message.toString();
    };
  }
}
