package io.hotshot4j.transport.cdn.internal.client;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import io.hotshot4j.transport.cdn.internal.protocol.CdnTrafficLane;
import io.hotshot4j.transport.cdn.internal.protocol.CdnWireFormat;
import io.hotshot4j.transport.cdn.internal.protocol.CloseReason;
import io.hotshot4j.transport.cdn.internal.protocol.ConnectionRefusal;
import io.hotshot4j.transport.cdn.internal.protocol.ControlMessages;
import io.hotshot4j.transport.cdn.internal.protocol.EpochMessages;
import io.hotshot4j.transport.cdn.internal.protocol.RelayHeader;
import io.hotshot4j.transport.cdn.internal.protocol.ServerIdentity;
import io.hotshot4j.transport.cdn.internal.protocol.TlsKeys;
import io.hotshot4j.transport.netty.internal.CloseConnectionException;
import io.hotshot4j.transport.netty.internal.FrameDecoder;
import io.hotshot4j.transport.netty.internal.SendQueue;
import io.hotshot4j.transport.netty.internal.tls.TlsReader;
import io.hotshot4j.transport.netty.internal.tls.TlsSocket;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.WriteBufferWaterMark;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One TCP connection at the client: identifies itself, then hands frames to its owner. */
final class ClientLink extends ChannelInboundHandlerAdapter {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(ClientLink.class);

  /** Receives the events of a link, on the event loop. */
  interface Owner {
    /** The server accepted the key. */
    void onAccepted(ClientLink link, long session);

    /** Returns the maximum length in bytes of a frame from the server. */
    int longestFrame();

    /**
     * Called for each frame after the handshake, except pings and the close message. The link owns
     * the buffer and releases it afterwards.
     */
    void onFrame(ClientLink link, int type, ByteBuf frame) throws DecodeException;

    /** Called when the connection has closed. It is the last event of this link. */
    void onClosed(ClientLink link, ConnectionRefusal reason);
  }

  private final Owner owner;
  private final ClientSettings options;
  private final CdnTrafficLane lane;
  private final long session;
  private final Channel channel;
  private final FrameDecoder decoder;
  private final SendQueue queue;
  private @Nullable ChannelFuture lastAnswer;

  /** The hash of this client's TLS key, if the connection uses TLS. */
  private final Optional<Hash> ownTlsKey;

  private Optional<TlsKeys> tls = Optional.empty();

  /** Whether the server has yet to prove its key. Until then, nothing that it says counts. */
  private boolean awaitsIdentity;

  private boolean challenged;
  private boolean accepted;
  private ConnectionRefusal lastWord =
      new ConnectionRefusal(CloseReason.SHUTDOWN, "the connection was lost");

  ClientLink(
      Owner owner,
      ClientSettings options,
      CdnTrafficLane lane,
      long session,
      Channel channel,
      FrameDecoder decoder,
      Optional<Hash> ownTlsKey) {
    this.ownTlsKey = ownTlsKey;
    this.awaitsIdentity = ownTlsKey.isPresent();
    this.owner = owner;
    this.options = options;
    this.lane = lane;
    this.session = session;
    this.channel = channel;
    this.decoder = decoder;
    this.queue =
        new SendQueue(
            channel,
            options.link().queueBytes(lane),
            awaitsIdentity ? ClientSockets.TLS_SHORTCUT_PAYLOAD : CdnWireFormat.MAX_CONTROL_PAYLOAD,
            System::nanoTime);
    int ahead = SendQueue.AHEAD_BYTES;
    channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(ahead / 2, ahead));
  }

  CdnTrafficLane lane() {
    return lane;
  }

  /**
   * Returns the server's IP address. The first call must be made while the connection is open; the
   * address stays available afterwards.
   */
  InetAddress address() {
    return ((InetSocketAddress) channel.remoteAddress()).getAddress();
  }

  SendQueue queue() {
    return queue;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    long nanos = options.link().handshake().toNanos();
    channel.eventLoop().schedule(this::endHandshake, nanos, TimeUnit.NANOSECONDS);
    if (ownTlsKey.isEmpty()) {
      send(CdnWireFormat.PING, Bytes.EMPTY); // A server that offers TLS waits for the first byte.
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof TlsReader.Established(Hash serverKey)) {
      tls = ownTlsKey.map(own -> new TlsKeys(serverKey, own));
      channel.pipeline().addFirst(options.link().newHeartbeat());
      if (channel instanceof TlsSocket socket) {
        socket.openShortcut(RelayHeader.MAX_BYTES + ClientSockets.TLS_SHORTCUT_PAYLOAD);
      }
    }
  }

  private void endHandshake() {
    if (!accepted) {

      close(ConnectionRefusal.handshakeTimeout(options.link()));
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf frame = (ByteBuf) message;
    try {
      receive(CdnWireFormat.type(frame), frame);
    } catch (DecodeException e) {
      close(ConnectionRefusal.protocol("the server sent a bad frame: " + e.getMessage()));
    } finally {
      frame.release();
    }
  }

  private void receive(int type, ByteBuf frame) throws DecodeException {
    if (type == CdnWireFormat.PING || !channel.isActive()) {
      return;
    }
    if (awaitsIdentity) {
      identify(type, frame);
    } else if (type == CdnWireFormat.CLOSE) {
      ControlMessages.Close close = ControlMessages.Close.decode(CdnWireFormat.body(frame));
      close(new ConnectionRefusal(close.reason(), close.text()));
    } else if (accepted) {
      owner.onFrame(this, type, frame);
    } else if (!challenged && type == CdnWireFormat.CHALLENGE) {
      challenged = true;
      answer(ControlMessages.Challenge.decode(CdnWireFormat.body(frame)));
    } else if (challenged && type == CdnWireFormat.ACCEPTED) {
      long given = ControlMessages.Accepted.decode(CdnWireFormat.body(frame)).session();
      accepted = true;
      decoder.trust(owner::longestFrame);
      if (lane == CdnTrafficLane.BULK) {
        decoder.skipUpTo(CdnWireFormat.limitAfter(CdnWireFormat.MAX_RAISED_PAYLOAD));
      }
      owner.onAccepted(this, given);
    } else {
      throw new DecodeException("frame of type " + type + " is not expected now");
    }
  }

  private void identify(int type, ByteBuf frame) throws DecodeException {
    if (type != CdnWireFormat.IDENTITY) {
      throw new DecodeException("a frame of type " + type + " before the proof of its key");
    }
    ServerIdentity identity = ServerIdentity.decode(CdnWireFormat.body(frame));
    // The client retries after this reason, so that an impostor cannot stop a starting node.
    ClientHandshake.objection(identity, options.serverKey().orElseThrow(), tls.orElseThrow())
        .ifPresentOrElse(
            why -> close(ConnectionRefusal.protocol(why)), () -> awaitsIdentity = false);
  }

  private void answer(ControlMessages.Challenge challenge) {
    if (challenge.version() < CdnWireFormat.MIN_VERSION) {
      String text =
          "the server uses protocol version %s, but this node needs at least %s: upgrade the CDN server";
      close(
          new ConnectionRefusal(
              CloseReason.VERSION, text.formatted(challenge.version(), CdnWireFormat.MIN_VERSION)));
      return;
    }

    ClientHandshake.answer(options, challenge, tls, lane, session)
        .whenComplete((hello, failure) -> {
          if (failure == null) {
            send(CdnWireFormat.HELLO, hello.encoded());
          } else {
            String why = "the signer failed: " + failure.getMessage();
            channel
                .eventLoop()
                .execute(() -> close(new ConnectionRefusal(CloseReason.SHUTDOWN, why)));
          }
        });
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (channel.isWritable()) {
      queue.drain();
    }
  }

  /** Sends a frame of the protocol, from any thread. */
  void send(int type, Bytes body) {
    channel.writeAndFlush(CdnWireFormat.frame(type, body), channel.voidPromise());
  }

  /**
   * Sends the epoch ends (proofs of each epoch's last block) that the server has requested. Throws
   * if the previous answer is still unsent, because a server that asked without reading would make
   * the answers pile up.
   */
  void send(EpochMessages.Ends ends) throws DecodeException {
    if (lastAnswer != null && !lastAnswer.isDone()) {
      throw new DecodeException("a request for ends before the previous one was answered");
    }
    lastAnswer = channel.writeAndFlush(CdnWireFormat.frame(CdnWireFormat.ENDS, ends.encoded()));
  }

  /** Throws if so much is unsent that the server must be asking without reading the answers. */
  void requireRoomForAnswer() throws DecodeException {
    if (channel.bytesBeforeWritable() > options.link().queueBytes(lane)) {
      throw new DecodeException("a request while earlier answers are unread");
    }
  }

  /**
   * Stops reading for the given time. Meanwhile, the server queues or drops the frames for this
   * client.
   */
  void pauseReading(long millis) {
    channel.config().setAutoRead(false);
    channel
        .eventLoop()
        .schedule(() -> channel.config().setAutoRead(true), millis, TimeUnit.MILLISECONDS);
  }

  void close(ConnectionRefusal reason) {
    if (channel.isOpen()) {
      lastWord = reason;
      decoder.discard();
      channel.close();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    if (ownTlsKey.isPresent() && tls.isEmpty()) {
      String text = "the TLS handshake failed (%s); the server may be busy, or run without a key";
      lastWord = ConnectionRefusal.protocol(text.formatted(lastWord.text()));
    }
    owner.onClosed(this, lastWord);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (cause instanceof CloseConnectionException refused) {
      close(ConnectionRefusal.of(refused));
    } else if (cause instanceof IOException) {
      close(
          new ConnectionRefusal(
              CloseReason.SHUTDOWN, "the connection was lost: " + cause.getMessage()));
    } else {
      // This is a bug here or in the engine's handler. Close only this connection; the client
      // reconnects.
      LOG.get()
          .error(
              "closing the {} connection after an unexpected failure; the node reconnects."
                  + " Please report this bug with the stack trace",
              lane,
              cause);
      close(ConnectionRefusal.protocol("unexpected failure: " + FailureText.describe(cause)));
    }
  }
}
