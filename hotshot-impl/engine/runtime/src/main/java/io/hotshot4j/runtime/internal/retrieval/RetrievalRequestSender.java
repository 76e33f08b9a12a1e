package io.hotshot4j.runtime.internal.retrieval;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.core.message.BlockRequest;
import io.hotshot4j.core.message.ShareRequest;
import io.hotshot4j.runtime.internal.net.OutboundSender;
import io.hotshot4j.runtime.internal.verify.KnownEpochs;
import io.hotshot4j.transport.PeerId;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Sends the requests of a {@link PayloadRetrieval}, and measures how fast peers answer. On its
 * loop.
 */
final class RetrievalRequestSender {
  /**
   * The timeout for a payload or for shares. It grows while answers are late, so that a busy
   * network does not get every request twice.
   */
  private static final long MIN_TIMEOUT_NANOS = 500_000_000L;

  private static final long MAX_TIMEOUT_NANOS = 8 * MIN_TIMEOUT_NANOS;

  /**
   * Shares are requested before the whole payload only if that has been this many times faster,
   * because they cost the network more.
   */
  private static final int SHARES_COST = 4;

  /** The number of epochs whose holders are remembered. */
  private static final int EPOCHS = 8;

  private final KnownEpochs epochs;
  private final OutboundSender outbound;
  private final Predicate<PeerId> present;

  /** Former members that still offer their payloads. */
  private final Set<PeerId> formerMembers = new LinkedHashSet<>();

  /** The cached holders of each epoch, least recently used first. */
  private final SequencedMap<Epoch, CandidatePayloadHolders> holders =
      new LinkedHashMap<>(EPOCHS, 1, true);

  private final TransferTimeEstimator transfers = new TransferTimeEstimator();
  private long timeoutNanos = MIN_TIMEOUT_NANOS;

  /** The total length of the payloads under way, and of the answers that may be in transit. */
  private long payloadBytes;

  private long outstandingBytes;

  // Moving averages of the retrieval time, when the DA committee or the shares are asked first.
  private long keepersNanos;
  private long sharesNanos = MIN_TIMEOUT_NANOS / 10;

  /**
   * A request that has no answer yet.
   *
   * @param bytes the expected length of its answer
   * @param payloadBytes the total length of the payloads that were under way
   * @param expiryNanos until when the answer may be in transit
   */
  record Sent(long bytes, long payloadBytes, long sentNanos, long expiryNanos) {}

  RetrievalRequestSender(KnownEpochs epochs, OutboundSender outbound, Predicate<PeerId> present) {
    this.epochs = epochs;
    this.outbound = outbound;
    this.present = present;
  }

  void askAlso(PeerId formerMember) {
    if (formerMembers.add(formerMember)) {
      holders.clear();
    }
  }

  CandidatePayloadHolders holders(Block block) {
    Epoch latest = epochs.latest();
    if (holders.size() > EPOCHS) {
      holders.pollFirstEntry();
    }
    return holders.compute(
        block.leaf().epoch(),
        (epoch, known) ->
            known != null && known.isAsOf(latest)
                ? known
                : new CandidatePayloadHolders(
                    epochs.parts(epoch), epochs.parts(latest), formerMembers));
  }

  /** Sets the total length of the payloads under way, and of the answers that may be in transit. */
  void setLoad(long payloads, long outstanding) {
    payloadBytes = payloads;
    outstandingBytes = outstanding;
  }

  /** Returns the time after which other peers are asked. */
  long timeoutNanos(long now) {
    return Math.max(timeoutNanos, transfers.timeoutNanos(payloadBytes, now));
  }

  /** Accounts for a request whose answer queues behind all others that are outstanding. */
  Sent onSent(long bytes, boolean assumesSlowest, long now) {
    outstandingBytes += bytes;
    long transit = transfers.transitNanos(outstandingBytes, assumesSlowest);
    return new Sent(bytes, payloadBytes, now, now + Math.max(timeoutNanos(now), transit));
  }

  /**
   * Records that answers of this total length may still arrive, although their payload has already
   * been supplied.
   */
  void onNeedless(long bytes, long now) {
    transfers.onNeedless(bytes, now);
  }

  /** A request was answered with a payload or a share. */
  void onTransferred(Sent request, long now) {
    transfers.onTransfer(request.payloadBytes(), now - request.sentNanos());
  }

  /** Adapts the timeout to an answer, which is late if another peer has been asked since. */
  void onAnswer(boolean isLate) {
    timeoutNanos =
        isLate
            ? Math.min(MAX_TIMEOUT_NANOS, 2 * timeoutNanos)
            : Math.max(MIN_TIMEOUT_NANOS, timeoutNanos - timeoutNanos / 8);
  }

  /** Records how long peers took to supply a payload. */
  void onSupplied(boolean sharesFirst, long tookNanos) {
    long nanos = Math.min(tookNanos, MAX_TIMEOUT_NANOS);
    if (sharesFirst) {
      sharesNanos += (nanos - sharesNanos) / 4;
    } else {
      keepersNanos += (nanos - keepersNanos) / 4;
      // Decay, so that shares are tried again after a slow period.
      sharesNanos -= sharesNanos / 64;
    }
  }

  /** Whether the DA committee withholds or delays payloads, as far as recent ones show. */
  boolean areSharesFaster() {
    return keepersNanos > SHARES_COST * sharesNanos;
  }

  boolean isPresent(PeerId peer) {
    return present.test(peer);
  }

  void askForPayload(Block block, PeerId peer) {
    outbound.send(peer, new BlockRequest(block.commitment(), true));
  }

  void askForShare(Block block, PeerId peer, int member) {
    outbound.send(peer, new ShareRequest(block.commitment(), member));
  }
}
