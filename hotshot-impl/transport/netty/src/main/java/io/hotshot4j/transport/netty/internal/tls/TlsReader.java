package io.hotshot4j.transport.netty.internal.tls;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.transport.netty.internal.FrameDecoder;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Runs the handshake of a {@link TlsSocket} and decrypts what arrives. The handshake's arithmetic
 * runs on another thread, so that new connections do not delay established ones.
 */
public final class TlsReader extends ChannelInboundHandlerAdapter {
  /** Fired once, when the handshake is complete, with the hash of the peer's TLS key. */
  public record Established(Hash fingerprint) {}

  /** The most bytes that may be buffered during a handshake. An honest peer sends about 1 KiB. */
  private static final int HANDSHAKE_BYTES = 32 << 10;

  /** The longest handshake. The engine keeps the peer's certificates for the whole session. */
  private static final int MESSAGES_BYTES = 16 << 10;

  /** The content type of a handshake record, which is the first byte that a client sends. */
  private static final int HANDSHAKE_RECORD = 22;

  /**
   * The number of records without application data that a peer may send, plus one per second of the
   * connection's age. Key updates and session tickets cost time that no other limit covers.
   */
  private static final int EMPTY_RECORDS = 16;

  static final int RECORD_HEADER_BYTES = 5;

  /** The longest record that TLS 1.3 allows. */
  static final int RECORD_BYTES = RECORD_HEADER_BYTES + (1 << 14) + 256;

  private final TlsSocket socket;
  private final FrameDecoder decoder;
  private final byte[] decrypted;
  private final TlsContext tls;
  private final boolean isClient;
  private final Executor handshakes;

  /**
   * The TLS engine. Created with the first byte, so that a silent connection uses almost no memory.
   */
  private @Nullable SSLEngine engine;

  /**
   * Received bytes that are not processed yet: an incomplete record, or whatever has arrived while
   * a handshake task runs.
   */
  private ByteBuf waiting = Unpooled.EMPTY_BUFFER;

  private final long createdNanos = System.nanoTime();
  private int messagesBytes;
  private long emptyRecords;
  private boolean isComputing;
  private boolean isEstablished;

  /**
   * Creates a reader for the socket, which encrypts from now on. The decoder must be the next
   * handler in the pipeline, and {@code sockets} must be that of the socket's event loop.
   */
  public TlsReader(
      TlsSocketFactory sockets,
      TlsSocket socket,
      FrameDecoder decoder,
      TlsContext tls,
      boolean isClient,
      Executor handshakes) {
    this.socket = socket;
    this.decoder = decoder;
    this.decrypted = sockets.decrypted;
    this.tls = tls;
    this.isClient = isClient;
    this.handshakes = handshakes;
    socket.encryptWith(sockets.scratch);
  }

  /** Returns whether a client that sends this byte first begins a TLS handshake. */
  public static boolean beginsHandshake(int firstByte) {
    return firstByte == HANDSHAKE_RECORD;
  }

  /** Returns whether the handshake has begun. */
  public boolean hasBegun() {
    return engine != null;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    if (isClient) {
      compute(context, engine()::beginHandshake);
    }
    context.fireChannelActive();
  }

  private SSLEngine engine() {
    if (engine == null) {
      engine = tls.engine(isClient);
      socket.use(engine);
    }
    return engine;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) throws IOException {
    ByteBuf input = (ByteBuf) message;
    try {
      if (!socket.isActive()) {
        return;
      }
      if (isEstablished) {
        decrypt(context, input);
      } else if (waiting.readableBytes() + input.readableBytes() > HANDSHAKE_BYTES) {
        throw new SSLException("the handshake exceeds " + HANDSHAKE_BYTES + " bytes");
      } else {
        keep(context, input, input.readableBytes());
        shakeHands(context);
      }
    } finally {
      input.release();
    }
  }

  private void keep(ChannelHandlerContext context, ByteBuf input, int bytes) throws SSLException {
    if (isEstablished && waiting.readableBytes() + bytes > RECORD_BYTES) {
      throw new SSLException("a record exceeds " + RECORD_BYTES + " bytes");
    }
    if (bytes > 0) {
      if (waiting.capacity() == 0) {
        waiting = context.alloc().heapBuffer(bytes);
      }
      waiting.writeBytes(input, bytes);
    }
  }

  private ByteBuf takeWaiting() {
    ByteBuf taken = waiting;
    waiting = Unpooled.EMPTY_BUFFER;
    return taken;
  }

  private void shakeHands(ChannelHandlerContext context) throws IOException {
    while (!isComputing && !isEstablished && socket.isActive()) {
      SSLEngine handshake = engine();
      HandshakeStatus status = handshake.getHandshakeStatus();
      if (status == HandshakeStatus.NEED_TASK) {
        compute(context, () -> runTasks(handshake));
      } else if (status == HandshakeStatus.NEED_WRAP) {
        socket.writeProtocolMessages();
      } else if (status == HandshakeStatus.NOT_HANDSHAKING && handshake.getSession().isValid()) {
        establish(context);
      } else if (!waiting.isReadable() || !unwrap(waiting, ByteBuffer.allocate(0))) {
        return;
      }
    }
  }

  private void establish(ChannelHandlerContext context) throws IOException {
    isEstablished = true;
    Hash peer = TlsContext.fingerprint(engine().getSession().getPeerCertificates()[0]);
    context.fireUserEventTriggered(new Established(peer));
    ByteBuf early = takeWaiting();
    try {
      decrypt(context, early);
    } finally {
      early.release();
    }
  }

  private interface Step {
    void run() throws SSLException;
  }

  private static void runTasks(SSLEngine engine) {
    for (Runnable task = engine.getDelegatedTask();
        task != null;
        task = engine.getDelegatedTask()) {
      task.run();
    }
  }

  private void compute(ChannelHandlerContext context, Step step) {
    isComputing = true;
    handshakes.execute(() -> {
      try {
        if (socket.isActive()) {
          step.run();
          context.executor().execute(() -> resume(context));
        }
      } catch (RejectedExecutionException _) {
        // Abandon the handshake: the transport is closing.
      } catch (SSLException | RuntimeException e) {
        // Failure policy: any exception that a peer's bytes cause in the TLS engine closes only
        // this connection.
        context.fireExceptionCaught(new SSLException("the handshake failed: " + e.getMessage(), e));
      }
    });
  }

  private void resume(ChannelHandlerContext context) {
    isComputing = false;
    try {
      shakeHands(context);
    } catch (IOException e) {
      context.fireExceptionCaught(e);
    }
  }

  /**
   * Decrypts complete records directly from the input, and copies only a record that spans two
   * reads. The plain text goes straight into the decoder's partially received frame while that has
   * space, and the rest is passed down the pipeline.
   */
  private void decrypt(ChannelHandlerContext context, ByteBuf input) throws IOException {
    while (waiting.isReadable() && missing(waiting) > 0 && input.isReadable()) {
      keep(context, input, Math.min(missing(waiting), input.readableBytes()));
    }
    ByteBuffer rest = decoder.rest();
    unwrapWhatFits(input, rest);
    decoder.filled(rest);
    ByteBuffer output = ByteBuffer.wrap(decrypted);
    unwrapWhatFits(input, output);
    keep(context, input, input.readableBytes());
    if (output.position() > 0) {
      context.fireChannelRead(Unpooled.wrappedBuffer(decrypted).writerIndex(output.position()));
    }
  }

  private void unwrapWhatFits(ByteBuf input, ByteBuffer output) throws IOException {
    if (fits(waiting, output)) {
      unwrapWhole(waiting, output);
      takeWaiting().release();
    }
    while (!waiting.isReadable() && fits(input, output)) {
      unwrapWhole(input, output);
    }
  }

  private static boolean fits(ByteBuf records, ByteBuffer output) {
    return missing(records) <= 0 && length(records) <= output.remaining();
  }

  /**
   * Returns how many bytes are missing from the next record, or from its header if that is
   * incomplete. The result is at most 0 if the record is complete.
   */
  private static int missing(ByteBuf records) {
    int held = records.readableBytes();
    return (held < RECORD_HEADER_BYTES ? RECORD_HEADER_BYTES : length(records)) - held;
  }

  private static int length(ByteBuf records) {
    return RECORD_HEADER_BYTES + records.getUnsignedShort(records.readerIndex() + 3);
  }

  private void unwrapWhole(ByteBuf input, ByteBuffer output) throws IOException {
    int before = output.position();
    if (!unwrap(input, output)) {
      throw new SSLException("malformed record");
    }
    if (output.position() == before
        && ++emptyRecords
            > EMPTY_RECORDS + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - createdNanos)) {
      throw new SSLException("too many records without data");
    }
  }

  /** Passes one record to the TLS engine. Returns false if the record is incomplete. */
  private boolean unwrap(ByteBuf input, ByteBuffer output) throws IOException {
    SSLEngineResult result = engine().unwrap(input.nioBuffer(), output);
    input.skipBytes(result.bytesConsumed());
    if (!isEstablished && (messagesBytes += result.bytesConsumed()) > MESSAGES_BYTES) {
      throw new SSLException("the handshake exceeds " + MESSAGES_BYTES + " bytes");
    }
    if (result.getStatus() == SSLEngineResult.Status.BUFFER_UNDERFLOW) {
      return false;
    }
    HandshakeStatus next = result.getHandshakeStatus();
    if (result.getStatus() != SSLEngineResult.Status.OK
        || isEstablished && next == HandshakeStatus.NEED_TASK
        || result.bytesConsumed() == 0
            && next != HandshakeStatus.NEED_WRAP
            && next != HandshakeStatus.NEED_TASK) {
      throw new SSLException("the peer has ended the session or violated TLS");
    }
    if (isEstablished && next == HandshakeStatus.NEED_WRAP) {
      socket.writeProtocolMessages();
    }
    return true;
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    takeWaiting().release();
  }
}
