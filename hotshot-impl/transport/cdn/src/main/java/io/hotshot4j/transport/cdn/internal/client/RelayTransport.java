package io.hotshot4j.transport.cdn.internal.client;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.support.internal.transport.ControlLaneDataBudget;
import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.ReportingTransport;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.TransportException;
import io.hotshot4j.transport.cdn.internal.protocol.CdnTrafficLane;
import io.hotshot4j.transport.cdn.internal.protocol.CdnWireFormat;
import io.hotshot4j.transport.cdn.internal.protocol.ControlMessages;
import io.hotshot4j.transport.cdn.internal.protocol.RelayHeader;
import io.hotshot4j.transport.netty.internal.OutboundFrameChecks;
import io.hotshot4j.transport.netty.internal.SendQueue;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The engine's view of a client: sends from any thread, delivers on the client's event loop. */
final class RelayTransport implements ReportingTransport {
  private static final int MAX_MUTED = 1_024;

  private record Outgoing(int type, byte[] sender, byte[] target, ByteBuffer payload)
      implements SendQueue.Frame {
    @Override
    public int headerBytes() {
      return RelayHeader.frameLength(sender, target, 0);
    }

    @Override
    public void writeHeader(ByteBuf out) {
      RelayHeader.write(out, type, sender, target, payload.remaining());
    }
  }

  private final RelayClient client;
  private final PeerId self;
  private final BlockSizes sizes;
  private final byte[] key;
  private final CompletableFuture<Void> subscribed = new CompletableFuture<>();
  private final Set<PeerId> present = ConcurrentHashMap.newKeySet();
  private final Set<PeerId> muted = new LinkedHashSet<>();
  private final ControlLaneDataBudget budget = new ControlLaneDataBudget(System::nanoTime);
  private volatile @Nullable InboundHandler handler;
  private volatile List<Topic> topics = List.of();
  private Optional<String> problem = Optional.of("not connected yet"); // Guarded by this.
  private @Nullable Consumer<Optional<String>> reports; // Guarded by this.
  private volatile boolean closed;
  private volatile Optional<String> unadmitted = Optional.empty();
  private volatile @Nullable SendQueue control;
  private volatile @Nullable SendQueue bulk;

  RelayTransport(RelayClient client, PeerId self, BlockSizes sizes) {
    this.sizes = sizes;
    this.client = client;
    this.self = self;
    this.key = self.toByteArray();
  }

  @Override
  public CompletionStage<Void> start(Set<Topic> wanted, InboundHandler inbound) {
    if (wanted.size() > ControlMessages.MAX_TOPICS) {
      return CompletableFuture.failedFuture(new TransportException(tooMany(wanted)));
    }
    synchronized (this) {
      if (closed || handler != null) {
        return CompletableFuture.failedFuture(
            new TransportException(
                closed ? "the transport is closed" : "the transport was already started"));
      }
      topics = sorted(wanted);
      handler = inbound;
    }
    client.subscribe();
    return subscribed.minimalCompletionStage();
  }

  @Override
  public void subscribe(Set<Topic> wanted) {
    if (wanted.size() > ControlMessages.MAX_TOPICS) {
      throw new IllegalArgumentException(tooMany(wanted));
    }
    topics = sorted(wanted);
    client.subscribe();
  }

  private static String tooMany(Set<Topic> wanted) {
    return "at most " + ControlMessages.MAX_TOPICS + " topics are allowed, not " + wanted.size();
  }

  private static List<Topic> sorted(Set<Topic> wanted) {
    return wanted.stream().sorted(Comparator.comparing(Topic::name)).toList();
  }

  @Override
  public void onEpochEnd(ByteBuffer end) {
    Bytes encoded = Bytes.wrap(end.duplicate());
    try {
      client.onEpochEnd(EpochEnd.decode(encoded), encoded);
    } catch (DecodeException e) {
      throw new IllegalArgumentException("not the end of an epoch: " + e.getMessage(), e);
    }
  }

  @Override
  public void onMembersNamed(Set<PeerId> members) {
    Set<PeerId> named = Set.copyOf(members);
    client.changeKeys(keys -> keys.naming(named));
  }

  @Override
  public void onFormerMembers(Set<PeerId> leaving) {
    Set<PeerId> former = Set.copyOf(leaving);
    client.changeKeys(keys -> keys.keeping(former));
  }

  @Override
  public void deny(Set<PeerId> peers) {
    Set<PeerId> denied = Set.copyOf(peers);
    client.changeKeys(keys -> keys.denying(denied));
  }

  @Override
  public Optional<String> submissionProblem() {
    return unadmitted;
  }

  @Override
  public SendResult send(PeerId to, ByteBuffer frame) {
    OutboundFrameChecks.check(frame, maxFrameLength());
    if (closed || handler == null) {
      return SendResult.CLOSED;
    }
    return present.contains(to)
        ? queue(CdnWireFormat.DIRECT, to.toByteArray(), frame)
        : SendResult.UNREACHABLE;
  }

  @Override
  public SendResult broadcast(Topic topic, ByteBuffer frame) {
    OutboundFrameChecks.check(frame, maxFrameLength());
    if (closed || handler == null) {
      return SendResult.CLOSED;
    }
    return queue(CdnWireFormat.BROADCAST, topic.name().getBytes(StandardCharsets.US_ASCII), frame);
  }

  private SendResult queue(int type, byte[] target, ByteBuffer frame) {
    SendQueue queue = queueFor(frame);
    if (queue == null || !sizes.isRelayed(frame.remaining())) {
      return SendResult.UNREACHABLE;
    }
    Outgoing outgoing = new Outgoing(type, key, target, frame.duplicate());
    return queue.offer(outgoing) ? SendResult.SENT : SendResult.BACK_PRESSURED;
  }

  private @Nullable SendQueue queueFor(ByteBuffer frame) {
    SendQueue second = bulk;
    if (CdnTrafficLane.of(frame.remaining()) == CdnTrafficLane.BULK) {
      return second;
    }
    return second == null || budget.admits(frame) ? control : second;
  }

  @Override
  public synchronized void reportTo(Consumer<Optional<String>> listener) {
    reports = listener;
    listener.accept(problem);
  }

  @Override
  public int maxFrameLength() {
    return sizes.maxPayload();
  }

  @Override
  public void onBlockLimit(int maxBlockBytes) {
    if (sizes.carry(maxBlockBytes)) {
      client.onLargerBlocks();
    }
  }

  @Override
  public Optional<String> blockLimitProblem(int maxBlockBytes) {
    return sizes.problem(maxBlockBytes);
  }

  @Override
  public void close() {
    client.close();
  }

  // Only the event loop calls the methods below, except close.

  /**
   * Records why there is no connection, or empty if there is one, and reports a change to the
   * listener.
   */
  synchronized void problem(Optional<String> now) {
    if (!now.equals(problem) && !closed) {
      problem = now;
      if (reports != null) {
        reports.accept(now);
      }
    }
  }

  /** Records the server's refusal of this node's key, or empty once it is admitted. */
  void unadmitted(Optional<String> refusal) {
    unadmitted = refusal;
  }

  boolean wantsFrames() {
    return handler != null;
  }

  ControlMessages.Subscribe subscription() {
    return new ControlMessages.Subscribe(topics);
  }

  void connected(CdnTrafficLane lane, SendQueue queue) {
    if (lane == CdnTrafficLane.CONTROL) {
      control = queue;
    } else {
      bulk = queue;
    }
  }

  void disconnected(CdnTrafficLane lane) {
    if (lane == CdnTrafficLane.BULK) {
      bulk = null;
      return;
    }
    control = null;
    for (PeerId peer : Set.copyOf(present)) {
      notePeer(peer, false);
    }
  }

  /**
   * Replaces the set of present peers with the server's answer to a subscription, and completes the
   * transport's start.
   */
  void notePeers(List<PeerId> peers) {
    Set<PeerId> gone = new HashSet<>(present);
    gone.removeAll(Set.copyOf(peers));
    gone.forEach(peer -> notePeer(peer, false));
    peers.forEach(peer -> notePeer(peer, true));
    subscribed.complete(null);
  }

  void notePeer(PeerId peer, boolean isPresent) {
    boolean changed =
        isPresent
            ? !peer.equals(self) && present.size() < ControlMessages.MAX_PEERS && present.add(peer)
            : present.remove(peer);
    InboundHandler inbound = handler;
    if (changed && inbound != null && !closed) {
      inbound.onPeer(peer, isPresent);
    }
  }

  /** Delivers a relayed frame to the engine and returns the engine's admission result. */
  Admission deliver(ByteBuf frame, RelayHeader header) {
    InboundHandler inbound = handler;
    PeerId sender = header.sender(frame);
    if (inbound == null || closed || muted.contains(sender)) {
      return Admission.ACCEPTED;
    }
    ByteBuffer payload =
        ByteBuffer.wrap(
            frame.array(), frame.arrayOffset() + header.payloadAt(), header.payloadLength());
    Admission admission = inbound.onFrame(sender, payload);
    if (admission == Admission.BANNED) {
      mute(sender);
    }
    return admission;
  }

  private void mute(PeerId peer) {
    muted.add(peer);
    if (muted.size() > MAX_MUTED) {
      Iterator<PeerId> oldest = muted.iterator();
      oldest.next();
      oldest.remove();
    }
  }

  /** Marks the transport as closed, so that nothing more is sent or delivered. */
  void end() {
    synchronized (this) {
      closed = true;
    }
    control = null;
    bulk = null;
    subscribed.completeExceptionally(new TransportException("the transport is closed"));
  }
}
