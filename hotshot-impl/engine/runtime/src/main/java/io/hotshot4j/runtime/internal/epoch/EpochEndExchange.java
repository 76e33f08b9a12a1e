package io.hotshot4j.runtime.internal.epoch;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.core.Recipients;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.Ends;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.EndsRequest;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.Piece;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessageCodec;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * Exchanges epoch ends (the proofs of each epoch's last block) with peers: sends them to peers in
 * earlier epochs, and requests them from peers in later ones. Sends nothing in a network whose
 * first epoch has not ended, unless it is polled. Used by one thread at a time.
 */
public final class EpochEndExchange {
  /**
   * A peer is sent epoch-end proofs, or asked for them, at most once in this time, unless a
   * transfer is making progress.
   */
  private static final long PAUSE_NANOS = 500_000_000L;

  /**
   * Further epoch-end proofs go into an answer only up to this size, which every frame can hold.
   */
  private static final int ANSWER_BYTES = WireLimits.FORWARD_BYTES;

  private static final int MAX_PEERS = 2 * Committee.MAX_MEMBERS;

  private final EpochTable epochs;
  private final BiConsumer<Recipients, EpochChangeMessage> outbound;
  private final BiConsumer<PeerId, String> rejections;
  private final LongSupplier nanoTime;
  private final EpochEndProofChunker pieces;
  private final Map<PeerId, Long> told = new HashMap<>();
  private final Map<PeerId, Long> asked = new HashMap<>();
  private final Map<PeerId, Answered> answered = new HashMap<>();

  /** When a peer was last answered, and the request with which it would continue. */
  private record Answered(long nanos, Optional<EndsRequest> next, boolean wasEmpty) {}

  /** Creates the exchange of one node. */
  public EpochEndExchange(
      EpochTable epochs,
      BiConsumer<Recipients, EpochChangeMessage> outbound,
      BiConsumer<PeerId, String> rejections,
      LongSupplier nanoTime) {
    this.epochs = epochs;
    this.outbound = outbound;
    this.rejections = rejections;
    this.nanoTime = nanoTime;
    this.pieces = new EpochEndProofChunker(epochs::isCertified);
    epochs.onEnd(_ -> pieces.clear());
  }

  /**
   * Reacts to the epoch of a peer's message. Asks the peer for epoch ends if it is ahead of this
   * node, and sends it the ends if it is behind.
   */
  public void onEpochSeen(PeerId peer, Epoch epoch) {
    int order = epoch.compareTo(epochs.latest());
    if (order > 0) {
      ask(peer);
    } else if (order < 0 && epochs.history().end(epoch).isPresent() && isDue(told, peer)) {
      outbound.accept(Recipients.only(peer), ends(new EndsRequest(epoch, BlockHeight.GENESIS)));
    }
  }

  /**
   * Asks a peer for the epoch-end proofs that this node lacks, subject to a rate limit. Every peer
   * that supports epoch changes answers.
   */
  public void ask(PeerId peer) {
    if (canVerifyMore() && isDue(asked, peer)) {
      outbound.accept(Recipients.only(peer), missing());
    }
  }

  /**
   * Asks a peer for its epoch-end proofs from the first epoch on, although this node has its own.
   */
  public void askFromFirst(PeerId peer) {
    outbound.accept(Recipients.only(peer), new EndsRequest(Epoch.FIRST, BlockHeight.GENESIS));
  }

  /** Broadcasts the end of an epoch. */
  public void broadcast(Epoch ended) {
    outbound.accept(Recipients.EVERYONE, ends(new EndsRequest(ended, BlockHeight.GENESIS)));
  }

  /** Returns the answer that the caller must send, unless the peer asks too often. */
  public Optional<Ends> answer(PeerId from, EndsRequest request) {
    long now = nanoTime.getAsLong();
    Answered last = answered.get(from);
    if (last != null
        && now - last.nanos() < PAUSE_NANOS
        && !last.next().equals(Optional.of(request))
        // Do not throttle a request that follows an empty answer, which may have shown the peer
        // that it lacks an end.
        && !(last.wasEmpty() && epochs.history().end(request.from()).isPresent())) {
      return Optional.empty();
    }
    Ends ends = ends(request);
    remember(answered, from, new Answered(now, continuation(ends), ends.pieces().isEmpty()));
    return Optional.of(ends);
  }

  /**
   * Verifies and stores epoch-end proofs from a peer, and asks it for more as long as that brings
   * progress.
   */
  public void onEnds(PeerId from, Ends ends) {
    EndsRequest before = missing();
    for (Piece piece : ends.pieces()) {
      if (piece.certificate().epoch().equals(epochs.latest()) && canVerifyMore()) {
        Optional<String> objection = pieces.add(piece).flatMap(epochs::add);
        if (objection.isPresent()) {
          rejections.accept(from, "the end of an epoch failed verification: " + objection.get());
          return;
        }
        if (piece.certificate().epoch().equals(epochs.latest())) {
          // Stop after a fragment that does not complete its epoch's proof: a valid frame has only
          // one per epoch, and each further one may cost a certificate check.
          break;
        }
      }
    }
    if (ends.latest().compareTo(epochs.latest()) <= 0) {
      return;
    }
    if (!missing().equals(before)) {
      asked.remove(from);
    }
    ask(from);
  }

  private boolean canVerifyMore() {
    return epochs.parts(epochs.latest()).isSupported();
  }

  private EndsRequest missing() {
    return new EndsRequest(epochs.latest(), pieces.below());
  }

  private Ends ends(EndsRequest request) {
    List<Piece> answer = new ArrayList<>();
    long bytes = 0;
    for (EpochEnd end : epochs.history().ends(request.from(), Ends.MAX_PIECES)) {
      Piece piece =
          EpochEndProofChunker.piece(end, answer.isEmpty() ? request.below() : BlockHeight.GENESIS);
      bytes += EpochChangeMessageCodec.encode(piece).length();
      if (!answer.isEmpty() && bytes > ANSWER_BYTES) {
        break;
      }
      answer.add(piece);
      if (piece.block().isEmpty()) {
        break;
      }
    }
    return new Ends(epochs.latest(), answer);
  }

  private static Optional<EndsRequest> continuation(Ends ends) {
    if (ends.pieces().isEmpty()) {
      return Optional.empty();
    }
    Piece last = ends.pieces().getLast();
    Epoch epoch = last.certificate().epoch();
    return Optional.of(
        last.block().isPresent()
            ? new EndsRequest(epoch.next(), BlockHeight.GENESIS)
            : new EndsRequest(epoch, last.descending().getLast().height()));
  }

  private boolean isDue(Map<PeerId, Long> lastTimes, PeerId peer) {
    long now = nanoTime.getAsLong();
    Long last = lastTimes.get(peer);
    if (last != null && now - last < PAUSE_NANOS) {
      return false;
    }
    remember(lastTimes, peer, now);
    return true;
  }

  private static <T> void remember(Map<PeerId, T> byPeer, PeerId peer, T value) {
    if (byPeer.size() >= MAX_PEERS) {
      byPeer.clear();
    }
    byPeer.put(peer, value);
  }
}
