package io.hotshot4j.runtime.internal.forwarding;

import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Proposer;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.TransactionForward;
import io.hotshot4j.runtime.internal.loop.Timers;
import io.hotshot4j.runtime.internal.pool.OutgoingForward;
import io.hotshot4j.runtime.internal.pool.TransactionPool;
import io.hotshot4j.runtime.internal.wire.WireLimits;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Copies forwarded transactions to the leaders of the two views after the next proposer's. While
 * views follow each other without a pause, a forward usually reaches the next proposer after it has
 * built its block.
 *
 * <p>A token bucket limits the copies per second rather than per view. A wide-area network has few
 * views per second, so everything is copied; a saturated local network has many, and spends almost
 * nothing on copies. Used on the replica thread.
 */
final class LaterLeaderForwarder {
  /**
   * The token bucket that limits the copies to later leaders gains one byte in this time, which is
   * 1 MB per second.
   */
  static final long NANOS_PER_BYTE = 1_000;

  static final long BURST_BYTES = 2_000_000;

  /** The fixed costs of a frame and of a transaction, as bytes that take as long to process. */
  static final int FRAME_COST = 4_096;

  static final int TRANSACTION_COST = 256;

  private static final int LATER_VIEWS = 2;

  private final PeerId self;
  private final TransactionPool pool;
  private final BiConsumer<PeerId, TransactionForward> network;
  private final LongSupplier nanoTime;

  /** The transactions that have been forwarded but not yet copied. They fit in one frame. */
  private final List<Transaction> batch = new ArrayList<>();

  private int batchBytes;
  private Membership membership;

  /** The member that the whole batch was forwarded to, if it was only one. */
  private @Nullable PeerId holder;

  /**
   * The time at which the rate limit's token bucket is empty. It is in the future while the bucket
   * is overdrawn.
   */
  private long emptyAtNanos;

  private boolean timerSet;

  LaterLeaderForwarder(
      Membership membership,
      PeerId self,
      TransactionPool pool,
      BiConsumer<PeerId, TransactionForward> network,
      LongSupplier nanoTime) {
    this.membership = membership;
    this.self = self;
    this.pool = pool;
    this.network = network;
    this.nanoTime = nanoTime;
    this.emptyAtNanos = nanoTime.getAsLong() - BURST_BYTES * NANOS_PER_BYTE;
  }

  void onEpoch(Membership next) {
    membership = next;
  }

  /** Adds forwarded transactions to the next batch, as far as they fit. */
  void add(PeerId sentTo, List<Transaction> forwarded) {
    if (membership.genesis().availability().isDispersed()) {
      // No copies with dispersed payloads: a leader that has not seen the previous payloads would
      // propose their transactions again.
      return;
    }
    holder = batch.isEmpty() || Objects.equals(sentTo, holder) ? sentTo : null;
    for (Transaction each : forwarded) {
      int length = Payload.encodedLength(each);
      if (!batch.isEmpty() && batchBytes + length > WireLimits.FORWARD_BYTES - Integer.BYTES) {
        return;
      }
      batch.add(each);
      batchBytes += length;
    }
  }

  /**
   * Sends the batch, or sets a timer for the time at which the rate limit allows it.
   *
   * @param open the view of the next proposer
   */
  void flush(View open, Timers timers) {
    if (batch.isEmpty() || timerSet) {
      return;
    }
    long now = nanoTime.getAsLong();
    if (emptyAtNanos - now > 0) {
      timerSet = true;
      timers.set(emptyAtNanos, () -> timerSet = false);
      return;
    }
    List<Proposer> recipients = recipients(open);
    if (!recipients.isEmpty()) {
      send(pool.takeCopies(batch, open.plus(LATER_VIEWS)), recipients, now);
    }
    batch.clear();
    batchBytes = 0;
  }

  private void send(OutgoingForward copies, List<Proposer> recipients, long now) {
    int count = copies.transactions().size();
    if (count > 0) {
      TransactionForward forward = copies.message();
      recipients.removeIf(each -> !pool.admitCopy(each.index(), forward.transactions().length()));
      recipients.forEach(each -> network.accept(each.key().toPeerId(), forward));
      long cost = FRAME_COST + forward.transactions().length() + (long) TRANSACTION_COST * count;
      long available = Math.min(now - emptyAtNanos, BURST_BYTES * NANOS_PER_BYTE);
      emptyAtNanos = now - available + recipients.size() * cost * NANOS_PER_BYTE;
    }
  }

  /**
   * Returns the leaders of view {@code open} and the next two views that lack the batch. The list
   * stops at a view that this node leads, in which it proposes the remaining transactions itself.
   */
  private List<Proposer> recipients(View open) {
    List<Proposer> recipients = new ArrayList<>();
    for (int later = 0; later <= LATER_VIEWS; later++) {
      Proposer leader = membership.leader(open.plus(later));
      PeerId peer = leader.key().toPeerId();
      if (peer.equals(self)) {
        break;
      }
      if (!Objects.equals(peer, holder) && !recipients.contains(leader)) {
        recipients.add(leader);
      }
    }
    return recipients;
  }
}
