package io.hotshot4j.transport.netty.internal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.ChannelFuture;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The event loop and other threads write to one real socket, and frames stay whole. */
class DirectWriteSocketTest {
  private static final int SOCKET_BUFFER = 64 << 10;

  /** More than the buffers of both ends take. */
  private static final int LARGE = 32 * SOCKET_BUFFER;

  private final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(true);
  private final EventLoops loops = new EventLoops(1, "shared-socket-test");
  private final DirectWriteSocket socket = new DirectWriteSocket(LARGE);
  private final Socket peer;

  DirectWriteSocketTest() throws IOException, InterruptedException {
    try (ServerSocket server = new ServerSocket()) {
      server.setReceiveBufferSize(SOCKET_BUFFER);
      server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      socket.config().setSendBufferSize(SOCKET_BUFFER);
      socket.config().setAllocator(allocator);
      loops.register(socket).sync();
      socket.connect(server.getLocalSocketAddress()).sync();
      peer = server.accept();
      peer.setSoTimeout(30_000);
    }
  }

  @AfterEach
  void close() throws IOException {
    loops.stop();
    peer.close();
  }

  private static byte[] frame(int filling, int length) {
    byte[] frame = new byte[length];
    Arrays.fill(frame, (byte) filling);
    return frame;
  }

  private boolean tryWrite(int filling, int length) {
    return socket.tryWrite(out -> out.writeBytes(frame(filling, length)));
  }

  private ChannelFuture writeByLoop(int filling, int length) {
    return socket.writeAndFlush(Unpooled.wrappedBuffer(frame(filling, length)));
  }

  private void expect(int filling, int length) throws IOException {
    assertArrayEquals(frame(filling, length), peer.getInputStream().readNBytes(length));
  }

  /** Keeps the loop from doing anything, behind what it has been given, until told. */
  private CountDownLatch holdLoop() throws InterruptedException {
    CountDownLatch held = new CountDownLatch(1);
    CountDownLatch go = new CountDownLatch(1);
    socket
        .eventLoop()
        .submit(() -> {
          held.countDown();
          return go.await(30, TimeUnit.SECONDS);
        });
    held.await();
    return go;
  }

  /** Takes all that the socket has taken so far, so that it has room again. */
  private int readWhatCame() throws IOException {
    int length = peer.getInputStream().readNBytes(SOCKET_BUFFER).length;
    while (peer.getInputStream().available() > 0) {
      length += peer.getInputStream().readNBytes(peer.getInputStream().available()).length;
    }
    return length;
  }

  @Test
  void aFrameNeedsNoLoop() throws Exception {
    CountDownLatch go = holdLoop();
    assertTrue(tryWrite(1, 100));
    expect(1, 100);
    go.countDown();
  }

  @Test
  void theLoopFinishesWhatWasBegun() throws Exception {
    assertTrue(tryWrite(1, LARGE));
    expect(1, LARGE);
  }

  @Test
  void nothingComesIntoAFrameThatWasBegun() throws Exception {
    CountDownLatch go = holdLoop();
    ChannelFuture ping = writeByLoop(2, 100);
    assertTrue(tryWrite(1, LARGE));
    int read = readWhatCame();
    assertFalse(tryWrite(3, 100));
    go.countDown();
    expect(1, LARGE - read);
    expect(2, 100);
    assertTrue(ping.await().isSuccess());
  }

  @Test
  void nothingComesIntoAFrameOfTheLoop() throws Exception {
    ChannelFuture large = writeByLoop(1, LARGE);
    CountDownLatch go = holdLoop();
    int read = readWhatCame();
    assertFalse(tryWrite(2, 100));
    go.countDown();
    expect(1, LARGE - read);
    large.sync();
    holdLoop().countDown();
    assertTrue(tryWrite(3, 100));
    expect(3, 100);
  }

  @Test
  void anInterruptedSenderDoesNotCloseIt() throws Exception {
    Thread.currentThread().interrupt();
    boolean written = tryWrite(1, 100);
    assertTrue(Thread.interrupted());
    assertTrue(written);
    writeByLoop(2, 100);
    expect(1, 100);
    expect(2, 100);
  }

  @Test
  void aClosedOneTakesAndHoldsNothing() throws Exception {
    socket.close().sync();
    assertFalse(tryWrite(1, 100));
    assertEquals(0, allocator.metric().usedDirectMemory());
    assertEquals(-1, peer.getInputStream().read());
  }
}
