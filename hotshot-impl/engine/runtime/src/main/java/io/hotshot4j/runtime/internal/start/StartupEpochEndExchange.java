package io.hotshot4j.runtime.internal.start;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.core.Recipients;
import io.hotshot4j.core.internal.MessageEpochLookup;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.lane.Turn;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessageCodec;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.transport.PeerId;
import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;

/**
 * Exchanges the ends of past epochs (their last blocks, with proofs) with peers before the replica
 * exists. A starting node needs them to verify a snapshot, and for an {@link EpochEndPoll}.
 */
sealed class StartupEpochEndExchange implements StartupLoop.Task
    permits EpochEndPoll, JoinAtDatabaseHeight {
  /**
   * How long the node waits for the proof that an epoch has ended, after a peer has claimed to be
   * in a later one.
   */
  private static final long TIMEOUT_NANOS = 3_000_000_000L;

  private static final int MAX_FRAMES = 32;
  private static final int MAX_OF_ONE_PEER = 4;

  final NodeContext node;
  private final Queue<Received> frames = new ArrayBlockingQueue<>(MAX_FRAMES);
  private final Set<PeerId> probed = new HashSet<>();
  private volatile CompletableFuture<Epoch> settled = new CompletableFuture<>();
  private Epoch claimed = Epoch.FIRST;
  private OptionalLong untilNanos = OptionalLong.empty();

  private record Received(PeerId from, Bytes frame) {}

  StartupEpochEndExchange(NodeContext node) {
    this.node = node;
  }

  /**
   * Queues a frame if it is an epoch message or reveals its sender's epoch, and returns whether it
   * was queued.
   */
  @Override
  public boolean offer(PeerId from, Bytes frame) {
    boolean showsEpoch =
        (WireCodec.isSnapshotResponse(frame) || WireCodec.isCertificates(frame))
            && frame.length() <= node.net().codec().limits().controlBytes();
    return (showsEpoch || EpochChangeMessageCodec.holdsOne(frame))
        && frames.stream().filter(each -> each.from().equals(from)).count() < MAX_OF_ONE_PEER
        && frames.offer(new Received(from, frame));
  }

  /**
   * Waits until no further proof of an ended epoch is expected from the peers, and returns the
   * latest known epoch. The loop must be running this task.
   */
  Epoch settle(StartupLoop loop) {
    settled = new CompletableFuture<>();
    return loop.await(settled, "Cannot fetch the ends of past epochs");
  }

  @Override
  public long turn() {
    Set<PeerId> present = node.net().peers().present();
    probed.retainAll(present);
    present.stream().filter(probed::add).forEach(node::probe);
    Epoch before = node.epochs().latest();
    for (int queued = frames.size(); queued > 0; queued--) {
      Received next = frames.remove();
      take(next.from(), next.frame());
    }
    return awaitClaimedEnds(!before.equals(node.epochs().latest()));
  }

  /**
   * Ends the wait in {@link #settle}, unless a peer has claimed a later epoch whose proof may still
   * arrive. Returns the nanoseconds until the next check.
   */
  long awaitClaimedEnds(boolean progressed) {
    long now = node.nanoTime();
    boolean isBehind = claimed.compareTo(node.epochs().latest()) > 0;
    if (isBehind && (untilNanos.isEmpty() || progressed)) {
      untilNanos = OptionalLong.of(now + TIMEOUT_NANOS);
    }
    long left = isBehind ? untilNanos.getAsLong() - now : 0;
    if (left <= 0) {
      settled.complete(node.epochs().latest());
    }
    return left > 0 ? left : Turn.IDLE;
  }

  /** A peer has named the latest epoch that it knows. */
  void onAnswer(PeerId peer, Epoch latest) {}

  /** A peer has shown an unverified certificate of a known epoch. */
  void onCertificate(QuorumCertificate certificate) {}

  private void take(PeerId from, Bytes frame) {
    try {
      Epoch epoch = Epoch.FIRST;
      if (!EpochChangeMessageCodec.holdsOne(frame)) {
        Message message = node.net().codec().decode(frame);
        epoch = MessageEpochLookup.of(message, epoch);
        if (epoch.compareTo(node.epochs().latest()) > 0) {
          node.net().ends().ask(from);
        } else if (message instanceof Certificates shown) {
          onCertificate(shown.highQc());
        }
      } else {
        EpochChangeMessage message = EpochChangeMessageCodec.decode(frame);
        switch (message) {
          case EpochChangeMessage.EndsRequest request ->
              node.net()
                  .ends()
                  .answer(from, request)
                  .map(EpochChangeMessage.Ends::unconfirmed)
                  .ifPresent(ends -> node.net().outbound().send(Recipients.only(from), ends));
          case EpochChangeMessage.Ends ends -> {
            epoch = ends.latest();
            node.net().ends().onEnds(from, ends);
            onAnswer(from, epoch);
          }
          case EpochChangeMessage.Ready _ -> {}
        }
      }
      claimed = epoch.compareTo(claimed) > 0 ? epoch : claimed;
    } catch (DecodeException e) {
      node.net().rejections().add(from, String.valueOf(e.getMessage()));
    }
  }
}
