package io.hotshot4j.runtime.internal.net;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.core.Recipients;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.ReportRequest;
import io.hotshot4j.runtime.internal.verify.PendingRequests;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessageCodec;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.SendResult;
import io.hotshot4j.transport.Topic;
import io.hotshot4j.transport.Transport;
import java.nio.ByteBuffer;
import java.util.function.LongSupplier;

/**
 * Encodes a message once and hands it to the transport. A frame for a single non-member counts
 * against the rate limit of {@link NonMemberSendLimits}. Any thread.
 */
public final class OutboundSender {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(OutboundSender.class);

  /** The topic to which every node subscribes. */
  public static final Topic TOPIC = new Topic("hotshot");

  /** The topic of the DA committee, if payloads are dispersed. */
  public static final Topic KEEPERS = new Topic("hotshot-da");

  private final Transport transport;
  private final WireCodec codec;
  private final PeerId self;
  private final PendingRequests pendingRequests;
  private final NonMemberSendLimits nonMembers;
  private final ResponsesInTransit inTransit;
  private volatile boolean closed;

  public OutboundSender(
      Transport transport,
      WireCodec codec,
      PeerId self,
      PendingRequests pendingRequests,
      NonMemberSendLimits nonMembers,
      LongSupplier nanoTime) {
    this.transport = transport;
    this.codec = codec;
    this.self = self;
    this.pendingRequests = pendingRequests;
    this.nonMembers = nonMembers;
    this.inTransit = new ResponsesInTransit(nanoTime);
  }

  /** Sends a message. It may be lost, because the protocol retransmits. */
  public SendResult send(Recipients to, Message message) {
    if (closed) {
      return SendResult.CLOSED;
    }
    if (message instanceof ReportRequest request) {
      pendingRequests.onReportRequest(request);
    }
    if (!(to instanceof Recipients.Only only)) {
      return broadcast(TOPIC, message);
    }
    PeerId peer = only.peer();
    boolean isNonMember = nonMembers.appliesTo(peer);
    if (peer.equals(self)) {
      return SendResult.UNREACHABLE;
    }
    if (isNonMember && !nonMembers.admitsUnrequested()) {
      return SendResult.BACK_PRESSURED;
    }
    pendingRequests.onRequest(peer, message);
    ByteBuffer frame = codec.frame(message);
    if (!fits(message, frame)) {
      return SendResult.UNREACHABLE;
    }
    if (isNonMember) {
      nonMembers.onUnrequested(frame.remaining());
    }
    return transport.send(peer, frame);
  }

  public SendResult send(PeerId to, Message message) {
    return send(Recipients.only(to), message);
  }

  /** Sends a message about epochs. */
  public void send(Recipients to, EpochChangeMessage message) {
    ByteBuffer frame = EpochChangeMessageCodec.encode(message).toFrame();
    if (closed || !fits(message, frame)) {
      return;
    }
    if (!(to instanceof Recipients.Only only)) {
      transport.broadcast(TOPIC, frame);
    } else if (!nonMembers.appliesTo(only.peer())) {
      transport.send(only.peer(), frame);
    } else if (nonMembers.admitsUnrequested()) {
      nonMembers.onUnrequested(frame.remaining());
      transport.send(only.peer(), frame);
    }
  }

  /**
   * Sends the answer to a request and returns its length, which the caller charges to a rate limit.
   */
  int answer(PeerId peer, Message request, Message message) {
    ByteBuffer frame = codec.frame(message);
    int length = frame.remaining();
    if (!closed
        && !peer.equals(self)
        && fits(message, frame)
        && transport.send(peer, frame) == SendResult.SENT) {
      inTransit.add(peer, request, length);
    }
    return length;
  }

  /** Returns whether an answer to the same request may still be on its way to the peer. */
  boolean isAnswering(PeerId peer, Message request) {
    return inTransit.contains(peer, request);
  }

  /**
   * Forgets the answers in transit to a peer that has connected or disconnected, because they will
   * not reach it.
   */
  public void onPeer(PeerId peer) {
    inTransit.forget(peer);
  }

  /** Returns the payload bytes that every peer accepts in one message, however far it is behind. */
  int maxBatchBytes() {
    return codec.limits().firstPayloadBytes();
  }

  private SendResult broadcast(Topic topic, Message message) {
    ByteBuffer frame = codec.frame(message);
    return fits(message, frame) ? transport.broadcast(topic, frame) : SendResult.UNREACHABLE;
  }

  private boolean fits(Object message, ByteBuffer frame) {
    if (frame.remaining() <= Math.min(codec.limits().frameBytes(), transport.maxFrameLength())) {
      return true;
    }
    // Dropping is safe: only an answer to a peer can be this long, and the peer can ask other
    // nodes.
    LOG.get()
        .warn(
            "Dropped an oversized {} of {} bytes instead of sending it. Please report this bug",
            message.getClass(),
            frame.remaining());
    return false;
  }

  /** Sends a payload to the DA committee. */
  public SendResult sendToKeepers(Message message) {
    return closed ? SendResult.CLOSED : broadcast(KEEPERS, message);
  }

  /**
   * Returns whether the host has closed the transport. Finds out by sending a frame to this node
   * itself, which is never delivered.
   */
  public boolean isTransportClosed() {
    var probe = new RangeRequest(BlockHeight.GENESIS.next());
    return transport.send(self, codec.frame(probe)) == SendResult.CLOSED;
  }

  /** Stops all further sending. */
  public void close() {
    closed = true;
  }
}
