package io.hotshot4j.runtime.internal;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.runtime.internal.context.NetworkComponents;
import io.hotshot4j.runtime.internal.context.SubmitterPolicy;
import io.hotshot4j.runtime.internal.forwarding.ForwardedTransactionLimiter;
import io.hotshot4j.runtime.internal.health.ReadinessTracker;
import io.hotshot4j.runtime.internal.loop.ReplicaLoop;
import io.hotshot4j.runtime.internal.net.RequestServer;
import io.hotshot4j.runtime.internal.pool.ReceivedForward;
import io.hotshot4j.runtime.internal.repair.SnapshotSync;
import io.hotshot4j.runtime.internal.verify.PeerRequestSink;
import io.hotshot4j.runtime.internal.verify.VerifyingInbox;
import io.hotshot4j.runtime.internal.wire.WireCodec;
import io.hotshot4j.transport.Admission;
import io.hotshot4j.transport.InboundHandler;
import io.hotshot4j.transport.PeerId;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Admits or refuses incoming frames, on transport threads. */
record InboundFrameAdmission(
    NetworkComponents net,
    SnapshotSync snapshotSync,
    VerifyingInbox verifyingInbox,
    ReplicaLoop loop,
    ReadinessTracker readiness)
    implements InboundHandler {

  @Override
  public Admission onFrame(PeerId from, ByteBuffer frame) {
    Optional<Admission> dropped = net.dropIfTooLong(from, frame);
    if (dropped.isPresent()) {
      return dropped.get();
    }
    Bytes bytes = Bytes.wrap(frame);
    if (WireCodec.isOfLaterKind(bytes)
        || WireCodec.isSnapshotResponse(bytes) && snapshotSync.takes(from, bytes)
        || WireCodec.isRangeResponse(bytes) && net.takesRange(from, bytes)) {
      return Admission.ACCEPTED;
    }
    if (!verifyingInbox.offer(from, bytes)) {
      net.rejections().add(from, "too many frames are queued");
      return Admission.OVERLOADED;
    }
    return Admission.ACCEPTED;
  }

  @Override
  public void onPeer(PeerId peer, boolean present) {
    net.peers().note(peer, present);
    net.outbound().onPeer(peer);
    if (!present) {
      readiness.onAbsent(peer, net.connection().isConnected());
    }
    loop.wake();
  }

  /**
   * Routes the messages that bypass the replica: requests to the server, forwarded transactions to
   * the pool.
   */
  record Requests(
      RequestServer server,
      ForwardedTransactionLimiter admission,
      SubmitterPolicy submitterPolicy,
      BiConsumer<PeerId, ReceivedForward> pool,
      BiConsumer<PeerId, Message> observer)
      implements PeerRequestSink {
    @Override
    public void onMessage(PeerId from, Message message) {
      observer.accept(from, message);
    }

    @Override
    public void onRequest(PeerId from, Message request) {
      server.onRequest(from, request);
    }

    @Override
    public boolean admitsForward(PeerId from, Bytes transactions) throws DecodeException {
      return admission.admit(from, transactions);
    }

    @Override
    public void onForward(PeerId from, ReceivedForward forward) {
      if (submitterPolicy.admit(from, forward.payload().transactions().isEmpty())) {
        pool.accept(from, forward);
      }
    }
  }
}
