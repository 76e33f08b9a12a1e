package io.hotshot4j.transport.cdn.internal.server;

import io.hotshot4j.api.types.Genesis;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The outbound queue to one client. The queue is bounded: frames that do not fit are dropped, and a
 * client whose queue stays full is disconnected, so that it never blocks others.
 */
final class ClientSendQueue {
  /** How long a queue may stay full, with blocks of the default size. */
  static final long STALL_TIMEOUT_NANOS = 500_000_000L;

  private final Channel channel;
  private final ServerCounters counters;
  private final SenderQueueQuotas shares = new SenderQueueQuotas();
  private final AtomicBoolean dirty = new AtomicBoolean();
  private volatile long fullSince;
  private volatile boolean full;

  ClientSendQueue(Channel channel, ServerCounters counters) {
    this.channel = channel;
    this.counters = counters;
  }

  /** Returns the unsent bytes, including the overhead of their queue entries. */
  long queuedBytes() {
    ChannelOutboundBuffer queue = channel.unsafe().outboundBuffer();
    return queue == null ? 0 : queue.totalPendingWriteBytes();
  }

  /** Frames that wait to be sent. */
  int queuedFrames() {
    ChannelOutboundBuffer queue = channel.unsafe().outboundBuffer();
    return queue == null ? 0 : queue.size();
  }

  /**
   * Returns whether frames from observers may be queued, which is while less than an eighth of the
   * queue is used. Anyone can generate observer keys, so their frames must neither crowd out the
   * members' nor fill a queue and get its client disconnected.
   */
  boolean hasRoomForObservers() {
    return queuedBytes() < channel.config().getWriteBufferHighWaterMark() / 8;
  }

  /**
   * Queues a reference to the frame, or drops it if the queue or the sender's share is full.
   * Returns whether the caller must flush, which it does once for many frames.
   *
   * @param members the number of members, who share the last quarter of the queue
   */
  boolean write(ByteBuf frame, ClientSession sender, int members) {
    int limit = channel.config().getWriteBufferHighWaterMark();
    long queued = queuedBytes();
    if (isNearlyFull(queued) && shares.of(sender) > limit / 4 / members) {
      counters.droppedFrames.increment();
      return false;
    }
    if (!channel.isWritable()) {
      counters.droppedFrames.increment();
      long now = System.nanoTime();
      if (!full) {
        fullSince = now;
        full = true;
      }
      return false;
    }
    full = false;
    // Track the sender's share only once a quarter of the queue is used.
    channel.write(
        frame.retainedDuplicate(),
        queued < limit / 4 ? channel.voidPromise() : counted(frame.readableBytes(), sender));
    return !dirty.getAndSet(true);
  }

  private ChannelPromise counted(int bytes, ClientSession sender) {
    shares.add(sender, bytes, System.nanoTime());
    return channel.newPromise().addListener(_ -> shares.remove(sender, bytes, System.nanoTime()));
  }

  private boolean isNearlyFull(long queued) {
    return queued > channel.config().getWriteBufferHighWaterMark() / 4 * 3;
  }

  /**
   * Returns whether the client should be disconnected because its queue has stayed full, or nearly
   * full without progress, for too long. The timeout grows with the block size. On a slow link a
   * block takes seconds to send, so a queue never counts as stuck until it is so full that members'
   * frames are dropped.
   */
  boolean isStuck(int blockBytes) {
    long now = System.nanoTime();
    long timeout = STALL_TIMEOUT_NANOS * blockBytes / Genesis.DEFAULT_MAX_BLOCK_BYTES;
    return full && now - fullSince > timeout
        || isNearlyFull(queuedBytes()) && shares.isStill(timeout, now);
  }

  void flush() {
    dirty.set(false);
    channel.flush();
  }
}
