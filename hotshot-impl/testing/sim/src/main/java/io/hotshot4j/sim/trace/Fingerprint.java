package io.hotshot4j.sim.trace;

import io.hotshot4j.core.Effect;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.CommitVote;
import io.hotshot4j.core.message.DaCertified;
import io.hotshot4j.core.message.DaVote;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RangeRequest;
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
    long key = 0;
    if (message instanceof Proposal proposal) {
      key = proposal.block().commitment().prefix() + proposal.justify().view().value();
    } else if (message instanceof Vote vote) {
      key = vote.view().value() * 64 + vote.signer() + vote.leaf().prefix();
    } else if (message instanceof CommitVote vote) {
      key = vote.view().value() * 64 + vote.signer() + vote.leaf().prefix();
    } else if (message instanceof Timeout timeout) {
      key = timeout.view().value() * 64 + timeout.signer() + timeout.highQc().view().value() << 8;
    } else if (message instanceof Certificates certificates) {
      key = certificates.highQc().leaf().prefix();
    } else if (message instanceof BlockRequest request) {
      key = request.leaf().prefix();
    } else if (message instanceof DaVote vote) {
      key = vote.view().value() * 64 + vote.signer() + vote.vid().prefix();
    } else if (message instanceof DaCertified certified) {
      key = certified.certificate().view().value() + certified.certificate().vid().prefix();
    } else if (message instanceof ShareRequest request) {
      key = request.leaf().prefix() + request.member();
    } else if (message instanceof RangeRequest request) {
      key = request.from().value();
    }
    return kind(message) + FakeCrypto.mix(key);
  }

  private static long kind(Object value) {
    return value.getClass().getSimpleName().hashCode();
  }
}
