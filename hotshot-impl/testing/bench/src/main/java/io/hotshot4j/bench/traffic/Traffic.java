package io.hotshot4j.bench.traffic;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.DaProposal;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.PayloadMessage;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RequestMessage;
import io.hotshot4j.core.message.ResponseMessage;
import io.hotshot4j.core.message.TransactionForward;
import io.hotshot4j.core.message.ViewMessage;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessageCodec;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import java.util.HashMap;
import java.util.Map;

/** Counts frames by what is in them and the view they are about. */
public final class Traffic {
  /** What every view without a fault needs. */
  public enum Kind {
    PAYLOAD,
    PROPOSAL,
    VOTE
  }

  private record Key(View view, Kind kind) {}

  private final WireCodec codec;
  private final Map<Key, Count> counts = new HashMap<>();
  private Count other = Count.NONE;
  private Count forwards = Count.NONE;

  /**
   * Frames of one kind.
   *
   * @param sent frames handed to the transport, a broadcast counted once
   * @param sentBytes their bytes: what the senders' uplinks carry if a relay makes the copies
   * @param delivered frames that arrive, a broadcast counted at each receiver
   * @param deliveredBytes their bytes
   * @param firstNanos when the first one left, in virtual time
   */
  public record Count(
      long sent, long sentBytes, long delivered, long deliveredBytes, long firstNanos) {
    private static final Count NONE = new Count(0, 0, 0, 0, 0);

    private Count plus(Count later) {
      return new Count(
          sent + later.sent,
          sentBytes + later.sentBytes,
          delivered + later.delivered,
          deliveredBytes + later.deliveredBytes,
          sent == 0 ? later.firstNanos : firstNanos);
    }
  }

  Traffic(WireCodec codec) {
    this.codec = codec;
  }

  void add(Bytes frame, int receivers, long nanos) {
    Count count = new Count(1, frame.length(), receivers, (long) receivers * frame.length(), nanos);
    if (EpochChangeMessageCodec.holdsOne(frame)) {
      other = other.plus(count);
      return;
    }
    Message message = decode(frame);
    switch (message) {
      case Proposal proposal ->
          counts.merge(new Key(proposal.view(), Kind.PROPOSAL), count, Count::plus);
      case DaProposal payload ->
          counts.merge(new Key(payload.view(), Kind.PAYLOAD), count, Count::plus);
      case Vote vote -> counts.merge(new Key(vote.view(), Kind.VOTE), count, Count::plus);
      case ViewMessage _, Certificates _, PayloadMessage _, RequestMessage _, ResponseMessage _ ->
          other = other.plus(count);
    }
    if (message instanceof TransactionForward) {
      forwards = forwards.plus(count);
    }
  }

  /** The frames of a kind that were about a view. */
  public Count of(View view, Kind kind) {
    return counts.getOrDefault(new Key(view, kind), Count.NONE);
  }

  /** All the rest: timeouts, certificates alone, requests, answers, forwarded transactions. */
  public Count other() {
    return other;
  }

  /** The part of {@link #other} that carried forwarded transactions. */
  public Count forwards() {
    return forwards;
  }

  private Message decode(Bytes frame) {
    try {
      return codec.decode(frame);
    } catch (DecodeException e) {
      throw new IllegalStateException("A node sent a frame that cannot be decoded", e);
    }
  }
}
