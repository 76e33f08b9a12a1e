package io.hotshot4j.bench.traffic;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.DaProposal;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.TransactionForward;
import io.hotshot4j.core.message.Vote;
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
  private final Count other = new Count();
  private final Count forwards = new Count();

  /** Frames of one kind. */
  public static final class Count {
    private long firstNanos;
    private long sent;
    private long sentBytes;
    private long delivered;
    private long deliveredBytes;

    /** Frames handed to the transport, a broadcast counted once. */
    public long sent() {
      return sent;
    }

    /** Their bytes: what the senders' uplinks carry if a relay makes the copies. */
    public long sentBytes() {
      return sentBytes;
    }

    /** Frames that arrive, a broadcast counted at each receiver. */
    public long delivered() {
      return delivered;
    }

    /** Their bytes. */
    public long deliveredBytes() {
      return deliveredBytes;
    }

    /** When the first one left, in virtual time. */
    public long firstNanos() {
      return firstNanos;
    }

    private void add(int receivers, int bytes, long nanos) {
      firstNanos = sent == 0 ? nanos : firstNanos;
      sent++;
      sentBytes += bytes;
      delivered += receivers;
      deliveredBytes += (long) receivers * bytes;
    }
  }

  Traffic(WireCodec codec) {
    this.codec = codec;
  }

  void add(Bytes frame, int receivers, long nanos) {
    Message message = decode(frame);
    countFor(message).add(receivers, frame.length(), nanos);
    if (message instanceof TransactionForward) {
      forwards.add(receivers, frame.length(), nanos);
    }
  }

  /** The frames of a kind that were about a view. */
  public Count of(View view, Kind kind) {
    return counts.computeIfAbsent(new Key(view, kind), key -> new Count());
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

  private Count countFor(Message message) {
    if (message instanceof Proposal proposal) {
      return of(proposal.view(), Kind.PROPOSAL);
    } else if (message instanceof DaProposal payload) {
      return of(payload.view(), Kind.PAYLOAD);
    } else if (message instanceof Vote vote) {
      return of(vote.view(), Kind.VOTE);
    }
    return other;
  }
}
