package io.hotshot4j.runtime.internal.start;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.core.Recipients;
import io.hotshot4j.core.internal.MessageEpoch;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.lane.Loop;
import io.hotshot4j.runtime.internal.lane.Turn;
import io.hotshot4j.runtime.internal.wire.EpochFrames;
import io.hotshot4j.runtime.internal.wire.EpochMessage;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.transport.PeerId;
import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges the ends of past epochs before the replica exists, on a loop of its own. A starting
 * node needs them for an {@link Inquiry}, and to verify a snapshot.
 */
final class EarlyEnds {
  /** How long the node waits for an end that a peer has hinted at. */
  private static final long PATIENCE_NANOS = 3_000_000_000L;

  private static final int MOST_FRAMES = 32;
  private static final int MOST_OF_ONE_PEER = 4;

  private final NodeContext node;
  private final Loop loop;
  private final Queue<Received> frames = new ArrayBlockingQueue<>(MOST_FRAMES);
  private final Set<PeerId> probed = new HashSet<>();
  private volatile @Nullable CompletableFuture<Void> settled;
  private volatile @Nullable Throwable failure;
  private @Nullable Inquiry inquiry;
  private Epoch claimed = Epoch.FIRST;
  private OptionalLong untilNanos = OptionalLong.empty();

  private record Received(PeerId from, Bytes frame) {}

  EarlyEnds(NodeContext node, @Nullable Inquiry inquiry) {
    this.node = node;
    this.inquiry = inquiry;
    this.loop = node.scheduling().loop("ends", this::turn, this::fail);
  }

  void start() {
    loop.start();
  }

  void close() {
    loop.close();
  }

  /** Takes ends, and the frames that show the epoch of their sender. Any thread. */
  void onFrame(PeerId from, Bytes frame) {
    boolean showsEpoch =
        (WireCodec.isSnapshotResponse(frame) || WireCodec.isCertificates(frame))
            && frame.length() <= node.net().codec().limits().controlBytes();
    if ((showsEpoch || EpochFrames.holdsOne(frame))
        && frames.stream().filter(each -> each.from().equals(from)).count() < MOST_OF_ONE_PEER
        && frames.offer(new Received(from, frame))) {
      loop.wake();
    }
  }

  /** The transport has reported a peer. Any thread. */
  void onPeer() {
    loop.wake();
  }

  /**
   * Waits until the inquiry is over and no further end is expected, and returns the latest known
   * epoch.
   */
  Epoch settle() {
    CompletableFuture<Void> done = new CompletableFuture<>();
    settled = done;
    Throwable failed = failure;
    if (failed != null) {
      done.completeExceptionally(failed);
    }
    loop.wake();
    node.await(done, "Cannot fetch the ends of past epochs");
    return node.epochs().latest();
  }

  private void fail(Throwable cause) {
    failure = cause;
    CompletableFuture<Void> done = settled;
    if (done != null) {
      done.completeExceptionally(cause);
    }
  }

  private long turn() {
    Set<PeerId> present = node.net().peers().present();
    probed.retainAll(present);
    present.stream().filter(probed::add).forEach(node::probe);
    Epoch before = node.epochs().latest();
    for (int queued = frames.size(); queued > 0; queued--) {
      Received next = frames.remove();
      take(next.from(), next.frame());
    }
    if (inquiry != null && inquiry.goesOn()) {
      return Inquiry.TICK_NANOS;
    }
    inquiry = null;
    long now = node.nanoTime();
    boolean isBehind = claimed.compareTo(node.epochs().latest()) > 0;
    if (isBehind && (untilNanos.isEmpty() || !before.equals(node.epochs().latest()))) {
      untilNanos = OptionalLong.of(now + PATIENCE_NANOS);
    }
    long left = isBehind ? untilNanos.getAsLong() - now : 0;
    CompletableFuture<Void> done = settled;
    if (done != null && left <= 0) {
      done.complete(null);
    }
    return left > 0 ? left : Turn.IDLE;
  }

  private void take(PeerId from, Bytes frame) {
    try {
      Epoch epoch = Epoch.FIRST;
      if (!EpochFrames.holdsOne(frame)) {
        Message message = node.net().codec().decode(frame);
        epoch = MessageEpoch.of(message, epoch);
        if (epoch.compareTo(node.epochs().latest()) > 0) {
          node.net().ends().ask(from);
        } else if (inquiry != null && message instanceof Certificates shown) {
          inquiry.onCertificate(shown.highQc());
        }
      } else {
        EpochMessage message = EpochFrames.decode(frame);
        if (message instanceof EpochMessage.EndsRequest request) {
          node.net()
              .ends()
              .answer(from, request)
              .ifPresent(ends -> node.net().outbound().send(Recipients.only(from), ends));
        } else if (message instanceof EpochMessage.Ends ends) {
          epoch = ends.latest();
          node.net().ends().onEnds(from, ends);
          if (inquiry != null) {
            inquiry.onAnswer(from, epoch);
          }
        }
      }
      claimed = epoch.compareTo(claimed) > 0 ? epoch : claimed;
    } catch (DecodeException e) {
      node.net().rejections().add(from, String.valueOf(e.getMessage()));
    }
  }
}
