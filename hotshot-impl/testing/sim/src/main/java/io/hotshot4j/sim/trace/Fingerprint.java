package io.hotshot4j.sim.trace;

import io.hotshot4j.core.Effect;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.CommitVote;
import io.hotshot4j.core.message.DaCertified;
import io.hotshot4j.core.message.DaVote;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.PayloadMessage;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.RequestMessage;
import io.hotshot4j.core.message.ResponseMessage;
import io.hotshot4j.core.message.ShareRequest;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.sim.kit.FakeCrypto;
import java.util.OptionalLong;

/** A number for each input and effect: its kind and what matters most about it. */
public final class Fingerprint {
  private Fingerprint() {}

  public static long of(int node, Input input) {
    long key =
        switch (input) {
          case Input.Received(var received) -> of(received.message());
          case Input.Attested(var message) -> of(message);
          case Input.TimerFired(var timer) -> timer.ordinal();
          case Input.Built built -> built.parent().prefix();
          case Input.Validated(var leaf, var accepted) -> leaf.prefix() + (accepted ? 1 : 0);
          case Input.PoolChanged(var transactions) -> transactions;
          case Input.PeerChanged(var peer, var present) -> peer.hashCode() * 2L + (present ? 1 : 0);
          case Input.PayloadAvailable payload -> payload.commitment().prefix();
          case Input.ShareAvailable share -> share.vid().prefix();
          case Input.Started _,
              Input.Stale _,
              Input.Returned _,
              Input.PayloadDropped _,
              Input.PayloadLost _,
              Input.SnapshotRestored _,
              Input.EndReceived _,
              Input.MembersNamed _,
              Input.EpochBegun _,
              Input.Held _,
              Input.HoldReleased _,
              Input.RoundTrip _,
              Input.OwnDelay _,
              Input.RecordAdopted _,
              Input.SkippedTo _ ->
              node;
        };
    return kind(input) + 31L * node + FakeCrypto.mix(key);
  }

  /** Returns nothing for an effect that changes nothing in a simulated node. */
  public static OptionalLong of(Effect effect) {
    return switch (effect) {
      case Effect.Attest(_, var statement, _) ->
          of(effect, kind(statement) + statement.view().value());
      case Effect.Send send -> of(effect, of(send.message()));
      case Effect.StoreBlock store -> of(effect, store.block().commitment().prefix());
      case Effect.Validate validate -> of(effect, validate.block().commitment().prefix());
      case Effect.Decide(var blocks) -> of(effect, blocks.getFirst().block().commitment().prefix());
      case Effect.SetTimer(var timer, var atNanos) -> of(effect, timer.ordinal() + atNanos);
      case Effect.Return _,
          Effect.Disseminate _,
          Effect.Build _,
          Effect.SeekSnapshot _,
          Effect.Redeliver _,
          Effect.CancelTimer _,
          Effect.NextProposer _,
          Effect.Trace _ ->
          of(effect, 0);
      case Effect.TrustQc _,
          Effect.EnterView _,
          Effect.StandBack _,
          Effect.Overdue _,
          Effect.Overrun _,
          Effect.Halt _,
          Effect.EndEpoch _ ->
          OptionalLong.empty();
    };
  }

  private static OptionalLong of(Effect effect, long key) {
    return OptionalLong.of(kind(effect) + FakeCrypto.mix(key));
  }

  private static long of(Message message) {
    long key =
        switch (message) {
          case Proposal proposal ->
              proposal.block().commitment().prefix() + proposal.justify().view().value();
          case Vote vote -> vote.view().value() * 64 + vote.signer() + vote.leaf().prefix();
          case CommitVote vote -> vote.view().value() * 64 + vote.signer() + vote.leaf().prefix();
          case Timeout timeout ->
              timeout.view().value() * 64 + timeout.signer() + timeout.highQc().view().value() << 8;
          case Certificates certificates -> certificates.highQc().leaf().prefix();
          case BlockRequest request -> request.leaf().prefix();
          case DaVote vote -> vote.view().value() * 64 + vote.signer() + vote.vid().prefix();
          case DaCertified certified ->
              certified.certificate().view().value() + certified.certificate().vid().prefix();
          case ShareRequest request -> request.leaf().prefix() + request.member();
          case RangeRequest request -> request.from().value();
          case PayloadMessage _, RequestMessage _, ResponseMessage _ -> 0;
        };
    return kind(message) + FakeCrypto.mix(key);
  }

  private static long kind(Object value) {
    return value.getClass().getSimpleName().hashCode();
  }
}
