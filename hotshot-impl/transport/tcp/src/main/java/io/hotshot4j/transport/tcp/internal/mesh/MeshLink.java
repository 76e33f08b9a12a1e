package io.hotshot4j.transport.tcp.internal.mesh;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.support.internal.transport.FrameLimit;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.netty.internal.CloseConnectionException;
import io.hotshot4j.transport.netty.internal.ConnectionLimiter;
import io.hotshot4j.transport.netty.internal.FairReadLimiter;
import io.hotshot4j.transport.netty.internal.FrameDecoder;
import io.hotshot4j.transport.netty.internal.Heartbeat;
import io.hotshot4j.transport.netty.internal.InboundFrameAllocatorAndLimits;
import io.hotshot4j.transport.netty.internal.SendQueue;
import io.hotshot4j.transport.netty.internal.tls.TlsReader;
import io.hotshot4j.transport.netty.internal.tls.TlsSocket;
import io.hotshot4j.transport.netty.internal.tls.TlsSocketFactory;
import io.hotshot4j.transport.tcp.internal.address.Endpoint;
import io.hotshot4j.transport.tcp.internal.wire.Hello;
import io.hotshot4j.transport.tcp.internal.wire.MeshTrafficLane;
import io.hotshot4j.transport.tcp.internal.wire.MeshWireFormat;
import io.hotshot4j.transport.tcp.internal.wire.OutgoingFrame;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.WriteBufferWaterMark;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One connection: identifies both ends, and then passes frames to its owner. Event loop only,
 * except for {@link #send}.
 */
final class MeshLink extends ChannelInboundHandlerAdapter implements ConnectionLimiter.Connection {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(MeshLink.class);

  private static final long FIRST_BYTE_MILLIS = 2_000;
  private static final long HANDSHAKE_MILLIS = 10_000;
  private static final long GOODBYE_MILLIS = 500;
  private static final long OVERLOAD_PAUSE_MILLIS = 10;
  private static final Duration HEARTBEAT = Duration.ofSeconds(1);
  private static final Duration IDLE = Duration.ofSeconds(5);
  private static final Duration QUESTION = Duration.ofMillis(1_500);

  private static final int SHORTCUT_BYTES = 8 << 10;
  private static final int CONTROL_QUEUE_BYTES = 4 << 20;
  private static final int BULK_QUEUE_FRAMES = 3;
  private static final int READS_PER_TURN = 4;

  /** Allocates incoming frames as unpooled heap arrays, because they are handed to the engine. */
  static final UnpooledByteBufAllocator HEAP = new UnpooledByteBufAllocator(false);

  /** The resources that all links of a node share. */
  record Shared(
      KeyAndAddressSignerVerifier identity,
      KeyAndAddressSignerVerifier.Credentials credentials,
      TlsSocketFactory sockets,
      Executor handshakes,
      FrameLimit frameLimit,
      Owner owner) {}

  interface Owner {
    /** Returns whether a key may not connect at all, not even just to exchange epoch ends. */
    boolean isDenied(PeerId key);

    /** Returns why a peer that claims this key must not connect, before its claim is verified. */
    Optional<String> objectionTo(MeshLink link, PeerId key);

    /**
     * Returns why a peer must not connect with this key, after its claim to the key is verified.
     */
    Optional<String> conflictWith(MeshLink link, PeerId key);

    /** Returns the number of the latest epoch that this node knows. */
    long epoch();

    /**
     * Reports the epoch that a peer which is not admitted claims to know, or 0 if it states none.
     */
    void onUnadmitted(long epoch);

    void onIdentified(MeshLink link);

    /**
     * Reports a visit: a link that serves only to exchange epoch ends with a peer that claims to
     * know {@code epoch}.
     */
    void onVisit(MeshLink link, long epoch, String whyRefused);

    void onFrame(MeshLink link, int type, ByteBuffer body) throws DecodeException;

    /** Reports that the link has closed. This is the last callback for every link. */
    void onClosed(MeshLink link);
  }

  /**
   * Why this node has opened a connection.
   *
   * @param expected empty for a configured address, where any key may answer
   */
  record Purpose(MeshTrafficLane lane, Optional<PeerId> expected, Endpoint at) {}

  final Optional<Purpose> purpose;
  private final Shared shared;
  private final TlsSocket socket;
  private final TlsReader tls;
  private final FrameDecoder decoder;
  private final Heartbeat heartbeat =
      new Heartbeat(HEARTBEAT, IDLE, () -> MeshWireFormat.frame(MeshWireFormat.PING, Bytes.EMPTY));

  private final OverduePingDetector pingDetector = new OverduePingDetector();

  private @Nullable Hash fingerprint;
  private @Nullable Identified identified;
  private @Nullable String closeReason;
  private boolean isRefused;

  /**
   * The state of a link whose peer is identified. Pieces of other members' broadcasts that this
   * node forwards have their own queue, so that they never displace this node's frames.
   */
  private record Identified(PeerId peer, MeshTrafficLane lane, SendQueue own, SendQueue relayed) {}

  MeshLink(Shared shared, TlsSocket socket, Optional<Purpose> purpose) {
    this.shared = shared;
    this.socket = socket;
    this.purpose = purpose;
    this.decoder =
        new FrameDecoder(
            InboundFrameAllocatorAndLimits.of(HEAP, Integer.MAX_VALUE),
            MeshWireFormat.HELLO_BYTES,
            System::nanoTime);
    this.tls =
        new TlsReader(
            shared.sockets(),
            socket,
            decoder,
            shared.credentials().tls(),
            purpose.isPresent(),
            shared.handshakes());
    int ahead = SendQueue.AHEAD_BYTES;
    socket
        .config()
        .setAllocator(shared.sockets().allocator())
        .setRecvByteBufAllocator(new FairReadLimiter(decoder).maxMessagesPerRead(READS_PER_TURN))
        .setWriteBufferWaterMark(new WriteBufferWaterMark(ahead / 2, ahead));
  }

  List<ChannelHandler> handlers() {
    return List.of(tls, decoder, this);
  }

  boolean isIdentified() {
    return identified != null;
  }

  PeerId peer() {
    return identified().peer();
  }

  /** Counts a tick, and returns whether the peer's ping is overdue. */
  boolean tick() {
    return pingDetector.tick();
  }

  MeshTrafficLane lane() {
    return identified().lane();
  }

  /** Returns the hash of the peer's TLS key, which differs for each of its processes. */
  Hash process() {
    return Objects.requireNonNull(fingerprint);
  }

  /** Returns whether this process is at both ends, as when its own address is among its peers. */
  boolean isLoopedBack() {
    return process().equals(shared.credentials().tls().fingerprint());
  }

  private Identified identified() {
    return Objects.requireNonNull(identified);
  }

  String closeReason() {
    return closeReason == null ? "the connection was closed" : closeReason;
  }

  /**
   * Returns whether either end has rejected the other, as opposed to losing the connection or
   * reaching the wrong node.
   */
  boolean isRefused() {
    return isRefused;
  }

  String remote() {
    return String.valueOf(socket.remoteAddress());
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    List<Future<?>> limits =
        List.of(
            later(FIRST_BYTE_MILLIS, () -> closeUnless(tls.hasBegun(), "it sent nothing")),
            later(HANDSHAKE_MILLIS, () -> closeUnless(isIdentified(), "the handshake timed out")));
    socket.closeFuture().addListener(_ -> limits.forEach(limit -> limit.cancel(false)));
  }

  private Future<?> later(long millis, Runnable task) {
    return socket.eventLoop().schedule(task, millis, TimeUnit.MILLISECONDS);
  }

  private void closeUnless(boolean isFine, String why) {
    if (!isFine) {
      close(why);
    }
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof TlsReader.Established established) {
      fingerprint = established.fingerprint();
      purpose.ifPresent(own -> sayHello(own.lane(), own.expected(), shared.owner().epoch()));
    }
  }

  private void sayHello(MeshTrafficLane lane, Optional<PeerId> expected, long epoch) {
    Hello hello = shared.identity().hello(shared.credentials(), lane, expected);
    write(MeshWireFormat.HELLO, hello.withEpoch(epoch).encoded());
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf frame = (ByteBuf) message;
    try {
      int type = frame.skipBytes(FrameDecoder.LENGTH_BYTES).readUnsignedByte();
      if (closeReason == null) {
        receive(type, bodyOf(frame));
      }
    } catch (DecodeException e) {
      refuse("malformed frame: " + e.getMessage());
    } finally {
      frame.release();
    }
  }

  private static ByteBuffer bodyOf(ByteBuf frame) {
    if (frame.hasArray()) {
      int offset = frame.arrayOffset() + frame.readerIndex();
      return ByteBuffer.wrap(frame.array(), offset, frame.readableBytes());
    }
    byte[] body = new byte[frame.readableBytes()];
    frame.readBytes(body);
    return ByteBuffer.wrap(body);
  }

  private void receive(int type, ByteBuffer body) throws DecodeException {
    if (type == MeshWireFormat.CLOSE) {
      String why = MeshWireFormat.printable(Bytes.wrap(body));
      isRefused = !why.equals(RefusalReasons.OTHER_NODE);
      close(isRefused ? "it refused this node: " + why : why);
    } else if (isIdentified()) {
      shared.owner().onFrame(this, type, body);
    } else if (type == MeshWireFormat.HELLO) {
      Hello hello = Hello.decode(Bytes.wrap(body));
      mismatch(hello).ifPresentOrElse(this::refuse, () -> onHello(hello));
    } else {
      throw new DecodeException("the first frame must be a hello, not of type " + type);
    }
  }

  private void onHello(Hello hello) {
    Owner owner = shared.owner();
    Optional<String> objection = owner.objectionTo(this, hello.key());
    objection.ifPresent(_ -> owner.onUnadmitted(hello.epoch()));
    boolean isVisit =
        hello.epoch() > 0
            && (purpose.isPresent() || objection.isPresent() && hello.epoch() != owner.epoch());
    if (objection.isPresent() && !isVisit) {
      refuse(objection.get());
    } else if (!shared.identity().isSigned(hello, process())) {
      refuse("invalid signature");
    } else if (isVisit) {
      accept(hello, MeshTrafficLane.BULK, owner.epoch());
      owner.onVisit(this, hello.epoch(), objection.orElse("it does not admit this node"));
    } else {
      owner.conflictWith(this, hello.key()).ifPresentOrElse(this::refuse, () -> admit(hello));
    }
  }

  private Optional<String> mismatch(Hello hello) {
    KeyAndAddressSignerVerifier identity = shared.identity();
    // Check first that the intended node was reached; if not, other mismatches are irrelevant.
    if (hello.expected().filter(key -> !key.equals(identity.self)).isPresent()
        || purpose.flatMap(Purpose::expected).filter(key -> !key.equals(hello.key())).isPresent()) {
      return Optional.of(RefusalReasons.OTHER_NODE);
    }
    if (hello.version() < MeshWireFormat.MIN_VERSION) {
      return Optional.of(
          "version %d of the mesh protocol is no longer supported: upgrade the node that uses it"
              .formatted(hello.version()));
    }
    if (!identity.isOfThisNetwork(hello)) {
      return Optional.of(RefusalReasons.OTHER_GENESIS);
    }
    if (shared.owner().isDenied(hello.key())) {
      return Optional.of("the operator has denied the key " + hello.key());
    }
    return Optional.empty();
  }

  private void admit(Hello hello) {
    accept(hello, purpose.map(Purpose::lane).orElse(hello.lane()), 0);
    shared.owner().onIdentified(this);
  }

  private void accept(Hello hello, MeshTrafficLane lane, long statedEpoch) {
    boolean isControl = lane == MeshTrafficLane.CONTROL;
    int queued = queueBytes(lane);
    identified =
        new Identified(
            hello.key(),
            lane,
            new SendQueue(socket, queued, isControl ? SHORTCUT_BYTES : -1, System::nanoTime),
            new SendQueue(socket, queued, -1, System::nanoTime));
    if (isControl) {
      decoder.trust(() -> MeshWireFormat.CONTROL_BYTES + MeshWireFormat.PREFIX_BYTES);
    } else {
      decoder.trust(() -> shared.frameLimit().bytes() + MeshWireFormat.PREFIX_BYTES);
      decoder.skipUpTo(FrameLimit.MAX_BYTES + MeshWireFormat.PREFIX_BYTES);
    }
    if (purpose.isEmpty()) {
      sayHello(lane, Optional.of(hello.key()), statedEpoch);
    }
    if (isControl) {
      socket.openShortcut(
          MeshWireFormat.HEADER_BYTES + MeshWireFormat.PREFIX_BYTES + SHORTCUT_BYTES);
    }
    socket.pipeline().addFirst(heartbeat, pingDetector);
  }

  private int queueBytes(MeshTrafficLane lane) {
    return lane == MeshTrafficLane.CONTROL
        ? CONTROL_QUEUE_BYTES
        : BULK_QUEUE_FRAMES * shared.frameLimit().bytes();
  }

  /** Grows the send queues after the maximum frame length has risen. */
  void fitFrameLimit() {
    identified().own().growTo(queueBytes(lane()));
    identified().relayed().growTo(queueBytes(lane()));
  }

  void readInto(InboundFrameAllocatorAndLimits room) {
    decoder.moveTo(room);
  }

  /**
   * Queues a frame, dropping the oldest ones if the queue is full, and returns how many were
   * dropped. Thread-safe.
   */
  int send(OutgoingFrame frame) {
    return identified().own().offerNewest(frame);
  }

  boolean relay(OutgoingFrame frame) {
    return identified().relayed().offer(frame);
  }

  /** Sends a frame of the protocol, which is never dropped. */
  void write(int type, Bytes body) {
    write(type, List.of(body));
  }

  void write(int type, List<Bytes> bodies) {
    bodies.forEach(body -> socket.write(MeshWireFormat.frame(type, body)));
    socket.flush();
  }

  /**
   * Writes a frame to the socket, bypassing the send queues, and runs {@code then} later, once the
   * write has succeeded or failed.
   */
  void write(OutgoingFrame frame, Runnable then) {
    ByteBuf header = Unpooled.buffer(frame.headerBytes());
    frame.writeHeader(header);
    socket
        .writeAndFlush(Unpooled.wrappedBuffer(header, Unpooled.wrappedBuffer(frame.payload())))
        .addListener(_ -> then.run());
  }

  /** Returns the unsent bytes, including all of a frame that the socket has begun to send. */
  long heldBytes() {
    return identified().own().unsentBytes()
        + (socket.isActive() ? socket.bytesBeforeWritable() : 0);
  }

  boolean isWritable() {
    return socket.isWritable();
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    if (identified != null && socket.isWritable()) {
      identified.own().drain();
      identified.relayed().drain();
    }
  }

  void pauseReading() {
    if (socket.config().isAutoRead()) {
      socket.config().setAutoRead(false);
      var _ = later(OVERLOAD_PAUSE_MILLIS, () -> socket.config().setAutoRead(true));
    }
  }

  /** Closes the connection soon unless the peer shows that it is alive. */
  void question() {
    ChannelHandlerContext context = socket.pipeline().context(heartbeat);
    if (context != null) {
      heartbeat.question(context, QUESTION.toNanos());
    }
  }

  /** Tells the peer why, and closes. */
  void refuse(String why) {
    if (closeReason == null) {
      closeReason = why;
      isRefused = !why.equals(RefusalReasons.OTHER_NODE);
      decoder.discard();
      socket.config().setAutoRead(false);
      socket
          .writeAndFlush(MeshWireFormat.frame(MeshWireFormat.CLOSE, Bytes.ofUtf8(why)))
          .addListener(ChannelFutureListener.CLOSE);
      var _ = later(GOODBYE_MILLIS, socket::close);
    }
  }

  void refuseAfter(long millis, String why) {
    Future<?> limit = later(millis, () -> refuse(why));
    socket.closeFuture().addListener(_ -> limit.cancel(false));
  }

  void close(String why) {
    if (closeReason == null) {
      closeReason = why;
    }
    decoder.discard();
    socket.close();
  }

  @Override
  public void turnAway(CloseConnectionException reason) {
    close(String.valueOf(reason.getMessage()));
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    shared.owner().onClosed(this);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (!(cause instanceof CloseConnectionException || cause instanceof IOException)) {
      // The exception is a bug here or in the engine's handler. Close only this connection; a new
      // one is made.
      LOG.get()
          .error(
              "closing the connection with {} after an unexpected failure; the peer"
                  + " reconnects. Please report this bug with the stack trace",
              remote(),
              cause);
    }
    close(MeshWireFormat.printable(Bytes.ofUtf8(String.valueOf(cause.getMessage()))));
  }
}
