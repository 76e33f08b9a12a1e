package io.hotshot4j.transport.netty.internal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Threads race each other and the event loop for the socket of a dialled connection. */
class ManySendersTest {
  /** The type of the frames that the event loop writes; the others have their sender's number. */
  private static final int PING = 255;

  private static final int SENDERS = 3;
  private static final int FRAMES = 5_000;

  private final EventLoops loops = new EventLoops(1, "many-senders-test");
  private final ExecutorService threads = Executors.newFixedThreadPool(SENDERS);

  /** Few frames are under way, so the queue is often empty and the shortcut open. */
  private final List<Semaphore> turns =
      Stream.generate(() -> new Semaphore(2)).limit(SENDERS).toList();

  private static final class Connection extends ChannelInboundHandlerAdapter {
    final Channel channel;
    final SendQueue queue;
    final CompletableFuture<Connection> active;

    Connection(Channel channel, CompletableFuture<Connection> active) {
      AtomicLong now = new AtomicLong(); // No frame is part of a burst.
      this.channel = channel;
      this.queue =
          new SendQueue(
              channel, 1 << 20, TestFrame.SMALL, () -> now.addAndGet(SendQueue.BURST_NANOS));
      this.active = active;
      channel.config().setOption(ChannelOption.SO_SNDBUF, 16 << 10);
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
      active.complete(this);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
      queue.drain();
    }
  }

  @AfterEach
  void stop() {
    threads.shutdownNow();
    loops.stop();
  }

  @Test
  @Tag("slow")
  void framesArriveWholeAndInTheOrderOfTheirSender() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Connection connection = dial(server);
      assertInstanceOf(SendQueue.DirectWriter.class, connection.channel);
      List<Future<Boolean>> senders =
          IntStream.range(0, SENDERS)
              .mapToObj(sender -> threads.submit(() -> send(connection, sender)))
              .toList();
      try (Socket peer = server.accept()) {
        peer.setSoTimeout(30_000);
        receive(new DataInputStream(new BufferedInputStream(peer.getInputStream())));
      }
      for (Future<Boolean> sender : senders) {
        assertTrue(sender.get(), "all frames were taken");
      }
    }
  }

  private Connection dial(ServerSocket server) {
    CompletableFuture<Connection> active = new CompletableFuture<>();
    int shortcut = TestFrame.HEADER_BYTES + TestFrame.SMALL;
    new Dialer(loops.next(), InetAddress::getAllByName, "unused", server.getLocalPort(), shortcut)
        .dial(
            server.getInetAddress(),
            channel -> List.of(new Connection(channel, active)),
            why -> active.completeExceptionally(new IOException(why)));
    return active.join();
  }

  /** Some are too long for the shortcut. */
  private static byte[] payload(int number) {
    byte[] payload = new byte[number % 7 == 0 ? number * 37 % 24_000 : number % 300];
    Arrays.fill(payload, (byte) number);
    return payload;
  }

  private boolean send(Connection connection, int sender) throws InterruptedException {
    boolean taken = true;
    for (int i = 0; i < FRAMES; i++) {
      turns.get(sender).acquire();
      taken &= connection.queue.offer(new TestFrame(sender, ByteBuffer.wrap(payload(i))));
      if (i % 10 == 0) {
        connection.channel.writeAndFlush(new TestFrame(PING, ByteBuffer.allocate(0)).encoded());
      }
    }
    return taken;
  }

  private void receive(DataInputStream in) throws IOException {
    int[] next = new int[SENDERS];
    while (Arrays.stream(next).sum() < SENDERS * FRAMES) {
      int length = in.readInt();
      int sender = in.readUnsignedByte();
      byte[] body = in.readNBytes(length - 1);
      if (sender == PING) {
        assertEquals(0, body.length);
      } else {
        assertArrayEquals(payload(next[sender]++), body);
        turns.get(sender).release();
      }
    }
  }
}
