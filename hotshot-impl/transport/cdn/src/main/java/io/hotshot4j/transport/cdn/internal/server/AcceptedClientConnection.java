package io.hotshot4j.transport.cdn.internal.server;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import io.hotshot4j.transport.cdn.internal.protocol.CdnTrafficLane;
import io.hotshot4j.transport.cdn.internal.protocol.CdnWireFormat;
import io.hotshot4j.transport.cdn.internal.protocol.CloseReason;
import io.hotshot4j.transport.cdn.internal.protocol.ConnectionRefusal;
import io.hotshot4j.transport.cdn.internal.protocol.ControlMessages;
import io.hotshot4j.transport.cdn.internal.protocol.EpochMessages;
import io.hotshot4j.transport.cdn.internal.protocol.LinkSettings;
import io.hotshot4j.transport.cdn.internal.protocol.Nonces;
import io.hotshot4j.transport.cdn.internal.protocol.TlsKeys;
import io.hotshot4j.transport.netty.internal.CloseConnectionException;
import io.hotshot4j.transport.netty.internal.ConnectionLimiter;
import io.hotshot4j.transport.netty.internal.FrameDecoder;
import io.hotshot4j.transport.netty.internal.Heartbeat;
import io.hotshot4j.transport.netty.internal.NoFrameMemoryException;
import io.hotshot4j.transport.netty.internal.tls.TlsReader;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.DuplexChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One TCP connection at the server: handshake, then frames to relay. */
final class AcceptedClientConnection extends ChannelInboundHandlerAdapter
    implements ConnectionLimiter.Connection {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(AcceptedClientConnection.class);

  /** How long a refused connection stays open so that the peer can read the reason. */
  private static final long LINGER_MILLIS = 1_000;

  private enum State {
    /** Nothing can be sent yet: it is unknown whether the client uses TLS, or TLS is not ready. */
    OPENING,
    HELLO,
    REGISTER,
    /**
     * Registration is pending while the client sends proofs of past epochs, which may show that it
     * is a member.
     */
    PROVING,
    READY,
    CLOSING
  }

  private final SharedServerState hub;
  private final FrameDecoder decoder;
  private final Channel channel;
  private final ClientSendQueue outlet;
  private final FrameRelay relay;
  private final Hash nonce = Nonces.next();
  private State state;
  private long deadlineNanos;
  private CdnTrafficLane lane = CdnTrafficLane.CONTROL;
  private ControlMessages.@Nullable Hello hello;
  private ControlMessages.@Nullable Subscribe subscription;
  private long sessionId;
  private Bytes memberData = Bytes.EMPTY;
  private @Nullable ClientSession session;
  private EpochMessages.@Nullable Latest latest;
  private @Nullable EpochEndsDownload handover;

  // Set before other threads learn of this connection.
  private int version = CdnWireFormat.MIN_VERSION;
  private Optional<TlsKeys> tls = Optional.empty();
  private ByteBuffer network = ByteBuffer.allocate(0);

  AcceptedClientConnection(SharedServerState hub, FrameDecoder decoder, Channel channel) {
    this.hub = hub;
    this.decoder = decoder;
    this.channel = channel;
    this.outlet = new ClientSendQueue(channel, hub.counters());
    this.relay = new FrameRelay(hub);
    this.state = hub.options().access().tls().isPresent() ? State.OPENING : State.HELLO;
  }

  ClientSendQueue outlet() {
    return outlet;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    InetAddress from = remote().getAddress();
    network = ConnectionLimiter.network(from);
    hub.admissions().arrive(this, from);
    if (state == State.CLOSING) {
      return;
    }
    extendHandshake();
    endHandshake();
    if (state == State.HELLO) {
      challenge();
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (state != State.OPENING) {
      return;
    }
    switch (event) {
      case TlsReader.Established(Hash clientKey) -> {
        ServerTls own = hub.options().access().tls().orElseThrow();
        tls = Optional.of(new TlsKeys(own.context().fingerprint(), clientKey));
        // Write directly, so that no refusal can overtake the frame that the client needs first.
        channel.write(
            CdnWireFormat.frame(CdnWireFormat.IDENTITY, own.identity().encoded()),
            channel.voidPromise());
        open();
        challenge();
      }
      case TlsDetector.PlainText() -> {
        open();
        if (hub.options().access().allowsPlainTextFrom(remote().getAddress())) {
          challenge();
        } else {
          refuseNow(ConnectionRefusal.plainText());
        }
      }
      default -> {}
    }
  }

  private void open() {
    state = State.HELLO;
    channel.pipeline().addFirst(hub.options().link().newHeartbeat());
  }

  private void challenge() {
    post(
        CdnWireFormat.CHALLENGE,
        new ControlMessages.Challenge(CdnWireFormat.VERSION, nonce).encoded());
  }

  private InetSocketAddress remote() {
    return (InetSocketAddress) channel.remoteAddress();
  }

  @Override
  public void turnAway(CloseConnectionException reason) {
    ConnectionRefusal refusal = ConnectionRefusal.of(reason);
    if (channel.eventLoop().inEventLoop()) {
      turnAwayNow(refusal);
    } else {
      onLoop(() -> turnAwayNow(refusal));
    }
  }

  /**
   * Sends the refusal and closes at once. Unlike other refusals it does not linger, because a flood
   * would pile up lingering connections.
   */
  private void turnAwayNow(ConnectionRefusal refusal) {
    if (state == State.CLOSING) {
      close();
    } else if (state == State.OPENING) {
      abandon(refusal);
    } else {
      state = State.CLOSING;
      hub.counters().refusedConnections.increment();
      LOG.get().debug("rejecting {}: {}", this, refusal.text());
      leave();
      decoder.discard();
      channel.writeAndFlush(closing(refusal)).addListener(ChannelFutureListener.CLOSE);
    }
  }

  private static ByteBuf closing(ConnectionRefusal refusal) {
    ControlMessages.Close close = new ControlMessages.Close(refusal.reason(), refusal.text());
    return CdnWireFormat.frame(CdnWireFormat.CLOSE, close.encoded());
  }

  /** Closes a connection that cannot carry the reason yet. */
  private void abandon(ConnectionRefusal refusal) {
    state = State.CLOSING;
    hub.counters().refusedConnections.increment();
    LOG.get().debug("closing {}: {}", this, refusal.text());
    close();
  }

  /** Gives the client the whole time for a handshake from now on. */
  void extendHandshake() {
    deadlineNanos = System.nanoTime() + hub.options().link().handshake().toNanos();
  }

  /** Closes the connection if it is not ready by its deadline. */
  private void endHandshake() {
    long left = deadlineNanos - System.nanoTime();
    if (state == State.READY || state == State.CLOSING) {
      return;
    }
    if (left > 0) {
      Future<?> timer =
          channel.eventLoop().schedule(this::endHandshake, left, TimeUnit.NANOSECONDS);
      // A waiting timer would keep a closed connection's TLS state on the heap.
      channel.closeFuture().addListener(_ -> timer.cancel(false));
    } else {
      refuse(ConnectionRefusal.handshakeTimeout(hub.options().link()));
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf frame = (ByteBuf) message;
    try {
      receive(frame);
    } catch (DecodeException e) {
      refuse(ConnectionRefusal.protocol(String.valueOf(e.getMessage())));
    } finally {
      frame.release();
    }
  }

  private void receive(ByteBuf frame) throws DecodeException {
    int type = CdnWireFormat.type(frame);
    if (state == State.REGISTER && type == CdnWireFormat.PING) {
      noteData(frame);
      return;
    }
    if (state == State.CLOSING || type == CdnWireFormat.PING) {
      return;
    }
    if (state == State.HELLO && type == CdnWireFormat.HELLO) {
      authenticate(ControlMessages.Hello.decode(CdnWireFormat.body(frame)));
    } else if (state == State.REGISTER && type == CdnWireFormat.REGISTER) {
      register(ControlMessages.Register.decode(CdnWireFormat.body(frame)));
    } else if (type == CdnWireFormat.LATEST && lane == CdnTrafficLane.CONTROL) {
      onLatest(EpochMessages.Latest.decode(CdnWireFormat.body(frame)));
    } else if (type == CdnWireFormat.ENDS && handover != null) {
      handover.onEnds(EpochMessages.Ends.decode(CdnWireFormat.body(frame)));
      finishRegistration();
      finishSubscription();
    } else if (state == State.READY && session != null) {
      receiveReady(session, type, frame);
    } else {
      throw new DecodeException("frame of type " + type + " is not expected now");
    }
  }

  private void receiveReady(ClientSession sender, int type, ByteBuf frame) throws DecodeException {
    if (type == CdnWireFormat.DIRECT) {
      relay.direct(sender, frame);
    } else if (type == CdnWireFormat.BROADCAST) {
      relay.broadcast(sender, frame);
    } else if (type == CdnWireFormat.SUBSCRIBE && lane == CdnTrafficLane.CONTROL) {
      subscription = ControlMessages.Subscribe.decode(CdnWireFormat.body(frame));
      finishSubscription();
    } else if (type == CdnWireFormat.NAMES && lane == CdnTrafficLane.CONTROL && hasAdmission()) {
      hub.name(sender, EpochMessages.Names.decode(CdnWireFormat.body(frame)));
    } else {
      throw new DecodeException("frame of type " + type + " is not expected now");
    }
  }

  private void authenticate(ControlMessages.Hello claim) {
    if (claim.version() < CdnWireFormat.MIN_VERSION || claim.version() > CdnWireFormat.VERSION) {
      String text =
          "protocol version %s is not supported; this server uses %s to %s, so upgrade the older side";
      refuse(
          new ConnectionRefusal(
              CloseReason.VERSION,
              text.formatted(claim.version(), CdnWireFormat.MIN_VERSION, CdnWireFormat.VERSION)));
      return;
    }
    var verifier = hub.verifier();
    if (!verifier.isValidKey(claim.key())
        || !verifier.verify(claim.key(), claim.statement(nonce, tls), claim.signature())) {
      String text = "the handshake signature is not valid for key " + claim.key();
      refuse(new ConnectionRefusal(CloseReason.AUTHENTICATION, text));
      return;
    }
    hello = claim;
    version = claim.version();
    lane = claim.lane();
    sizeQueue(hub.blockBytes());
    if (lane == CdnTrafficLane.BULK) {
      attach(claim);
      return;
    }
    decoder.trust(() -> CdnWireFormat.limitAfter(hub.maxPayload()));
    serve(hub.isMember(claim.key()));
    sessionId = Nonces.next().prefix();
    state = State.REGISTER;
    post(CdnWireFormat.ACCEPTED, new ControlMessages.Accepted(sessionId).encoded());
  }

  /** Sets the capacity of the send queue for blocks of this size. Thread-safe. */
  void sizeQueue(int blockBytes) {
    LinkSettings link = hub.options().link();
    int queue = lane == CdnTrafficLane.BULK ? link.bulkBytesFor(blockBytes) : link.controlBytes();
    channel.config().setWriteBufferWaterMark(new WriteBufferWaterMark(queue - queue / 8, queue));
  }

  private void attach(ControlMessages.Hello claim) {
    ClientSession owner = hub.attach(claim.key(), claim.session(), this);
    if (owner == null) {
      refuse(ConnectionRefusal.protocol("no control connection exists for this key and session"));
      return;
    }
    decoder.trust(() -> CdnWireFormat.limitAfter(hub.maxPayload()));
    session = owner;
    state = State.READY;
    hub.admissions().registered(this);
    // Write the acceptance directly. post() would defer it, and a frame that is relayed to this
    // connection now would overtake it.
    Bytes accepted = new ControlMessages.Accepted(claim.session()).encoded();
    channel.writeAndFlush(
        CdnWireFormat.frame(CdnWireFormat.ACCEPTED, accepted), channel.voidPromise());
  }

  /**
   * Stores the client's input to the application's genesis data, which a ping carries before
   * registration.
   */
  private void noteData(ByteBuf frame) throws DecodeException {
    if (frame.readableBytes() > CdnWireFormat.MAX_MEMBER_DATA + CdnWireFormat.LENGTH_BYTES + 1) {
      throw new DecodeException(
          "member data may have at most " + CdnWireFormat.MAX_MEMBER_DATA + " bytes");
    }
    Bytes data = CdnWireFormat.body(frame);
    memberData = data.isEmpty() ? memberData : data;
  }

  private void register(ControlMessages.Register claim) {
    if (hello == null) {
      return;
    }
    ClientJoinRequest registrant =
        new ClientJoinRequest(
            hello.key(),
            hello.chainId(),
            claim.instance(),
            claim.hasRun(),
            claim.genesis().map(hub::known),
            memberData,
            latest == null ? 0 : latest.members());
    session = new ClientSession(sessionId, registrant, this);
    handover = new EpochEndsDownload(hub, registrant, this);
    state = State.PROVING;
    if (latest != null) {
      handover.onLatest(latest);
    }
    finishRegistration();
  }

  private void finishRegistration() {
    if (state == State.PROVING
        && session != null
        && handover != null
        && hub.register(session, handover.isAsking())) {
      state = State.READY;
    }
  }

  /**
   * Makes the client present to the others, once its ends are verified. They may show that a
   * connected client is no member any more, and the two must not meet.
   */
  private void finishSubscription() {
    if (subscription != null && session != null && handover != null && !handover.isAsking()) {
      hub.subscribe(session, subscription.topics());
      subscription = null;
    }
  }

  private void onLatest(EpochMessages.Latest claim) {
    latest = claim;
    if (handover != null) {
      handover.onLatest(claim);
    }
  }

  /** Returns whether the client's protocol version has frames about admission. */
  boolean hasAdmission() {
    return version >= CdnWireFormat.ADMISSION_VERSION;
  }

  /** Returns whether the client's protocol version has the frame with the server's limits. */
  boolean hasLimits() {
    return version >= CdnWireFormat.LIMITS_VERSION;
  }

  /**
   * Returns the key for the per-address connection limits: the client's IPv4 address or IPv6 /64
   * network.
   */
  ByteBuffer network() {
    return network;
  }

  /** Runs a task on the event loop after a delay, unless the connection has ended. Any thread. */
  void later(long millis, Runnable task) {
    Runnable ifOpen =
        () -> {
          if (state != State.CLOSING) {
            task.run();
          }
        };
    onLoop(() -> channel.eventLoop().schedule(ifOpen, millis, TimeUnit.MILLISECONDS));
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    relay.flush();
  }

  /** Sends a frame, after those posted before, from any thread. */
  void post(int type, Bytes body) {
    post(CdnWireFormat.frame(type, body));
  }

  /**
   * Sends encoded frames after those posted before, and takes ownership of the buffer. Thread-safe.
   */
  void post(ByteBuf frames) {
    try {
      channel.eventLoop().execute(() -> channel.writeAndFlush(frames, channel.voidPromise()));
    } catch (RejectedExecutionException _) {
      frames.release();
      channel.close();
    }
  }

  /**
   * Copies the frames into the members' or the non-members' memory pool, or onto the heap if that
   * is full. Other connections may share the copy.
   */
  ByteBuf copy(ByteBuf frames, boolean forMembers) {
    int length = frames.readableBytes();
    try {
      return hub.memory().pool(forMembers).directBuffer(length, length).writeBytes(frames);
    } catch (NoFrameMemoryException _) {
      // Fall back to the heap. Each connection allocates again when it writes, and is closed if the
      // pool is still full.
      return Unpooled.copiedBuffer(frames);
    }
  }

  /** Switches this connection to the members' memory pool, or to the non-members'. Thread-safe. */
  void serve(boolean member) {
    decoder.moveTo(hub.memory().room(member));
    // TLS keeps up to one write and one read for a connection. A member's are on the heap, because
    // its frames must drain from a full pool.
    channel
        .config()
        .setAllocator(member && tls.isPresent() ? FrameMemory.HEAP : hub.memory().pool(member));
  }

  boolean isOpen() {
    return channel.isActive();
  }

  /** Returns the client's IP address and port, for messages. */
  String address() {
    return remote().getAddress().getHostAddress() + ":" + remote().getPort();
  }

  /** Closes the connection unless the client sends something within the timeout. Thread-safe. */
  void question(Duration timeout) {
    onLoop(() -> {
      ChannelHandlerContext context = channel.pipeline().context(Heartbeat.class);
      if (context != null) {
        ((Heartbeat) context.handler()).question(context, timeout.toNanos());
      }
    });
  }

  /** Sends the refusal to the client and closes the connection. Thread-safe. */
  void refuse(ConnectionRefusal refusal) {
    onLoop(() -> refuseNow(refusal));
  }

  private void refuseNow(ConnectionRefusal refusal) {
    if (state == State.CLOSING || !channel.isActive()) {
      return;
    }
    if (state == State.OPENING) {
      abandon(refusal);
      return;
    }
    state = State.CLOSING;
    hub.counters().refusedConnections.increment();
    if (!EnumSet.of(CloseReason.BUSY, CloseReason.NOT_ADMITTED).contains(refusal.reason())
        && hub.strangers().allowsLine()) {
      LOG.get().info("closing {}: {} ({})", this, refusal.text(), refusal.reason());
    } else {
      // Log only at debug level, to avoid a flood: a client that is refused for lack of capacity
      // or admission retries every two seconds.
      LOG.get().debug("closing {}: {} ({})", this, refusal.text(), refusal.reason());
    }
    leave();
    decoder.discard();
    // Shut down only the output, and give the peer time to read the reason and close first. Closing
    // with unread input causes a TCP reset, which can overtake the reason.
    channel
        .writeAndFlush(closing(refusal))
        .addListener(_ -> ((DuplexChannel) channel).shutdownOutput());
    long linger = hub.admissions().refused(this) ? LINGER_MILLIS : 0;
    Future<?> timer = channel.eventLoop().schedule(this::close, linger, TimeUnit.MILLISECONDS);
    channel.closeFuture().addListener(_ -> timer.cancel(false));
  }

  /** Closes the connection without sending a reason. Thread-safe. */
  void close() {
    channel.close();
  }

  /** Disconnects a client that does not keep up, and logs and counts it as slow. */
  void cutOff(String why) {
    hub.counters().slowClients.increment();
    LOG.get()
        .warn("disconnecting {}: {}. If it is a member, check its link and machine", this, why);
    close();
  }

  /** Sends a shutdown notice and closes the connection. */
  void sayGoodbye() {
    onLoop(() -> {
      if (state == State.OPENING) {
        close();
        return;
      }
      state = State.CLOSING;
      channel
          .writeAndFlush(
              closing(new ConnectionRefusal(CloseReason.SHUTDOWN, "the server is closing")))
          .addListener(ChannelFutureListener.CLOSE);
    });
  }

  private void onLoop(Runnable task) {
    try {
      channel.eventLoop().execute(task);
    } catch (RejectedExecutionException _) {
      // The server is closing and with it this connection.
      channel.close();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    hub.admissions().leave(this);
    state = State.CLOSING;
    leave();
  }

  private void leave() {
    ClientSession left = session;
    session = null;
    if (handover != null) {
      handover.forget();
    }
    if (left != null && lane == CdnTrafficLane.CONTROL) {
      hub.unregister(left);
    } else if (left != null) {
      hub.detach(left, this);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (cause instanceof CloseConnectionException refused) {
      refuseNow(ConnectionRefusal.of(refused));
    } else if (cause instanceof NoFrameMemoryException) {
      cutOff(String.valueOf(cause.getMessage()));
    } else if (cause instanceof IOException) {
      LOG.get().debug("{}: {}", this, cause.getMessage());
      close();
    } else {
      // The exception is a bug in this class. Log it and close only this connection.
      LOG.get()
          .error(
              "closing {} after an unexpected failure; the client reconnects. Please report"
                  + " this bug with the stack trace",
              this,
              cause);
      close();
    }
  }

  @Override
  public String toString() {
    return (hello == null ? "connection" : lane + " connection of " + hello.key())
        + " from "
        + channel.remoteAddress();
  }
}
