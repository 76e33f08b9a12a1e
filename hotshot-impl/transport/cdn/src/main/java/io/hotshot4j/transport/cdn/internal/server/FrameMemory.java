package io.hotshot4j.transport.cdn.internal.server;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.transport.cdn.internal.protocol.CdnWireFormat;
import io.hotshot4j.transport.netty.internal.BoundedBufferPool;
import io.hotshot4j.transport.netty.internal.ConnectionGroupCpuLimiter;
import io.hotshot4j.transport.netty.internal.InboundFrameAllocatorAndLimits;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

/**
 * Limits the memory for the incoming and queued frames of all clients. Members and non-members have
 * separate pools: anyone can generate keys, and non-members must not use up the memory for members'
 * blocks. A frame is stored once, however many queues hold it, so usage is read from the pools and
 * not summed over the queues.
 */
public final class FrameMemory {
  /** The bytes that each member adds to the size of the memory pool for members' frames. */
  public static final long BYTES_PER_MEMBER = 2L << 20;

  /** How long members wait for memory held by a stalled member before it is disconnected. */
  static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final int LARGEST_PART = 64 << 10;
  private static final long OTHERS_BYTES = 64L << 20;

  /** Allocates on the heap, for what the number of connections limits. */
  static final ByteBufAllocator HEAP = new UnpooledByteBufAllocator(false);

  /**
   * The frame memory of connections that have not authenticated yet. It is on the heap, so that
   * other traffic cannot use up the memory for a member's handshake. These frames are short, and
   * their number is limited.
   */
  static final InboundFrameAllocatorAndLimits HANDSHAKES =
      InboundFrameAllocatorAndLimits.of(HEAP, CdnWireFormat.LIMIT_BEFORE);

  /** The share of the threads' time that non-members may use. */
  private static final double OTHERS_TIME = 0.25;

  /** The heap that a queue entry takes, in addition to its frame. */
  private static final int PLACE_BYTES = 256;

  private final BoundedBufferPool memberPool;
  private final BoundedBufferPool otherPool;
  private final InboundFrameAllocatorAndLimits memberRoom;
  private final InboundFrameAllocatorAndLimits otherRoom;
  private final long maxQueued;
  private final long firstMemberBytes;
  private final long maxMemberBytes;
  private long shortSince;

  private FrameMemory(
      long memberBytes, long maxMemberBytes, long otherBytes, long maxQueued, int threads) {
    this.firstMemberBytes = memberBytes;
    this.maxMemberBytes = maxMemberBytes;
    this.memberPool = new BoundedBufferPool(memberBytes, threads);
    this.otherPool = new BoundedBufferPool(otherBytes, threads);
    this.memberRoom =
        InboundFrameAllocatorAndLimits.of(
            memberPool, LARGEST_PART, GRACE_NANOS, ConnectionGroupCpuLimiter.unlimited());
    ConnectionGroupCpuLimiter othersTime =
        new ConnectionGroupCpuLimiter(OTHERS_TIME * threads, System.nanoTime());
    this.otherRoom = InboundFrameAllocatorAndLimits.of(otherPool, LARGEST_PART, 0, othersTime);
    this.maxQueued = maxQueued;
  }

  /** Returns a message for the operator if the JVM has too little direct memory for full blocks. */
  static Optional<String> shortage(long directBytes, int blockBytes) {
    long min = (long) CdnWireFormat.SERVER_BLOCKS * blockBytes;
    return directBytes >= min
        ? Optional.empty()
        : Optional.of(
            "this JVM has %d MiB of direct memory, but full blocks need %d MiB: raise -XX:MaxDirectMemorySize"
                .formatted(directBytes >> 20, min >> 20));
  }

  /**
   * Creates pools that fit the JVM's memory. Members get {@code wanted} bytes, up to five eighths
   * of the direct memory, and non-members up to one eighth; the rest is left to sockets and other
   * users. Queue entries may take a quarter of the heap.
   */
  static FrameMemory within(long directBytes, long heapBytes, long wanted, int threads) {
    return new FrameMemory(
        Math.min(wanted, directBytes / 8 * 5),
        directBytes / 8 * 5,
        Math.min(OTHERS_BYTES, directBytes / 8),
        heapBytes / 4 / PLACE_BYTES,
        threads);
  }

  /**
   * Resizes the memory pool for members' frames. {@code members} is the number by which the
   * committee has grown since the server started.
   */
  void growBy(int members) {
    long bytes =
        Math.min(maxMemberBytes, firstMemberBytes + Math.max(0, members) * BYTES_PER_MEMBER);
    memberPool.limit(bytes);
    memberRoom.unfinished().limit(bytes / 2);
  }

  /** Returns the largest block size for which there is no {@link #shortage}. */
  int mostBlockBytes() {
    long directBytes = firstMemberBytes / 5 * 8;
    return (int) Math.min(Genesis.MOST_BLOCK_BYTES, directBytes / CdnWireFormat.SERVER_BLOCKS);
  }

  /** Returns the pool of Netty's socket buffers for members, or that for other clients. */
  BoundedBufferPool pool(boolean member) {
    return member ? memberPool : otherPool;
  }

  /** Returns the memory for the incoming frames of members, or that for non-members. */
  InboundFrameAllocatorAndLimits room(boolean member) {
    return member ? memberRoom : otherRoom;
  }

  /**
   * If memory is short, disconnects clients with long send queues: non-members, or a few members if
   * the non-members' queues do not explain the shortage. So a non-member never costs a member its
   * connection. A brief shortage of direct memory disconnects no member, because members can wait
   * for it. Call this again soon, because freed memory shows only later.
   */
  void relieve(List<ClientSession> sessions, long now) {
    List<ClientSession> members = sessions.stream().filter(ClientSession::isMember).toList();
    List<ClientSession> others = sessions.stream().filter(one -> !one.isMember()).toList();
    long excess = memberPool.excess();
    if (excess == 0) {
      shortSince = now;
    }
    boolean isCrowded = sum(sessions, ClientSession::queuedFrames) > maxQueued;
    // Decide whether the non-members' queues explain the shortage. Queued bytes count double: a
    // frame's last buffer may be twice as large as its content.
    boolean isTheirs =
        excess > 0 && 2 * sum(others, ClientSession::queuedBytes) >= excess
            || isCrowded && sum(others, ClientSession::queuedFrames) >= maxQueued / 8;
    if (isTheirs || otherPool.excess() > 0) {
      cutOff(others, others.size());
    }
    if (!isTheirs && (isCrowded || now - shortSince >= GRACE_NANOS)) {
      cutOff(members, 1 + members.size() / 8);
    }
  }

  private static long sum(List<ClientSession> clients, ToLongFunction<ClientSession> value) {
    return clients.stream().mapToLong(value).sum();
  }

  /** Disconnects the clients with the longest queues. A client that reads has a short one. */
  private static void cutOff(List<ClientSession> clients, int max) {
    long fullest = clients.stream().mapToLong(ClientSession::queuedBytes).max().orElse(0);
    clients.stream()
        .filter(client -> client.queuedBytes() > fullest / 2)
        .sorted(Comparator.comparingLong(ClientSession::queuedBytes).reversed())
        .limit(max)
        .forEach(client -> client.control().cutOff("the server is low on frame memory"));
  }
}
