package io.hotshot4j.chaos.process;

import io.hotshot4j.harness.ScenarioException;
import io.hotshot4j.transport.netty.internal.tls.TlsContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * Opens connections that the mesh must refuse, to a port on the loopback interface. Each method
 * returns how long each connection stayed open, and fails if one is never closed. One thread.
 */
final class Intruders {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final int CLAIM = 512 << 20;
  private static final int HELLO = 1;

  /** How much of the claimed frame is sent. */
  private static final int BODY = 8 << 10;

  private final InetSocketAddress target;
  private final SSLSocketFactory tls;

  Intruders(int port) {
    this.target = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    try {
      this.tls = TlsContext.generate().sslContext().getSocketFactory();
    } catch (GeneralSecurityException e) {
      throw new ScenarioException("cannot make a TLS key: " + e.getMessage(), e);
    }
  }

  /** Connections that send nothing, opened as fast as possible. */
  List<Duration> silent(int count) throws IOException {
    List<SocketChannel> channels = new ArrayList<>();
    List<Duration> lives = new ArrayList<>();
    try (Selector selector = Selector.open()) {
      for (int i = 0; i < count; i++) {
        SocketChannel channel = SocketChannel.open();
        channels.add(channel);
        channel.socket().connect(target, (int) LIMIT.toMillis());
        channel
            .configureBlocking(false)
            .register(selector, SelectionKey.OP_READ, System.nanoTime());
        selector.selectNow(key -> onReadable(key, lives));
      }
      long end = System.nanoTime() + LIMIT.toNanos();
      while (lives.size() < count && System.nanoTime() < end) {
        selector.select(key -> onReadable(key, lives), 100);
      }
    } finally {
      for (SocketChannel channel : channels) {
        channel.close();
      }
    }
    if (lives.size() < count) {
      throw stillOpen(count - lives.size());
    }
    return lives;
  }

  /** Connections that complete the TLS handshake, one after the other, and then send nothing. */
  List<Duration> silentInTls(int count) throws IOException {
    List<CompletableFuture<Duration>> lives = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Socket socket = connect(true);
      lives.add(
          CompletableFuture.supplyAsync(
              () -> life(socket, new byte[0]), Thread.ofPlatform().name("chaos-intruder")::start));
    }
    try {
      return lives.stream().map(CompletableFuture::join).toList();
    } catch (CompletionException e) {
      throw new ScenarioException(String.valueOf(e.getMessage()), e);
    }
  }

  /** Connections whose first frame claims 512 MiB. */
  List<Duration> claims(int count, boolean isTls) throws IOException {
    byte[] frame = ByteBuffer.allocate(BODY).putInt(CLAIM).put((byte) HELLO).array();
    List<Duration> lives = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      lives.add(life(connect(isTls), frame));
    }
    return lives;
  }

  private Socket connect(boolean isTls) throws IOException {
    Socket socket = isTls ? tls.createSocket() : new Socket();
    try {
      socket.connect(target, (int) LIMIT.toMillis());
      socket.setSoTimeout((int) LIMIT.toMillis());
      socket.setTcpNoDelay(true);
      if (socket instanceof SSLSocket secure) {
        secure.startHandshake();
      }
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  private static Duration life(Socket socket, byte[] message) {
    long begin = System.nanoTime();
    try (socket) {
      socket.getOutputStream().write(message);
      while (socket.getInputStream().read() >= 0) {
        if (System.nanoTime() - begin > LIMIT.toNanos()) {
          throw stillOpen(1);
        }
      }
    } catch (SocketTimeoutException _) {
      throw stillOpen(1);
    } catch (IOException _) {
      // A reset is a refusal, too.
    }
    return Duration.ofNanos(System.nanoTime() - begin);
  }

  private static void onReadable(SelectionKey key, List<Duration> lives) {
    try {
      if (((SocketChannel) key.channel()).read(ByteBuffer.allocate(256)) >= 0) {
        return;
      }
    } catch (IOException _) {
      // A reset is a refusal, too.
    }
    key.cancel();
    lives.add(Duration.ofNanos(System.nanoTime() - (Long) key.attachment()));
  }

  private static ScenarioException stillOpen(int count) {
    return new ScenarioException(count + " connections are still open after " + Row.seconds(LIMIT));
  }
}
