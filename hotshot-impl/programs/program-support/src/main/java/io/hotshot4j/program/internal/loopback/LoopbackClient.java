package io.hotshot4j.program.internal.loopback;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A minimal HTTP client that sends one request at a time to a server on this machine, over a
 * keep-alive connection. The JDK's clients would take a noticeable share of the CPU from that
 * server. Not thread-safe.
 */
public final class LoopbackClient implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = 60_000;

  private final int port;
  private final String credentials;
  private final ByteBuffer received = ByteBuffer.allocate(64 << 10);
  private @Nullable Socket socket;

  public LoopbackClient(int port) {
    this(port, "");
  }

  LoopbackClient(int port, String credentials) {
    this.port = port;
    this.credentials = credentials;
  }

  /** Sends a GET request and returns the response body, or empty if the status is not 200. */
  public Optional<String> get(String path) throws IOException {
    return ask("GET " + path + " HTTP/1.1\r\n", "");
  }

  /** Like {@code get}, but posts a binary body. The request must be safe to repeat. */
  public Optional<String> post(String path, byte[] body) throws IOException {
    String fields = "Content-Type: application/octet-stream\r\nContent-Length: " + body.length;
    return ask(
        "POST " + path + " HTTP/1.1\r\n" + credentials + fields + "\r\n",
        new String(body, ISO_8859_1));
  }

  /** Waits until a path answers 200, which includes waiting for the server to listen. */
  public void await(String path) throws IOException, InterruptedException {
    await(path, Optional::isPresent);
  }

  /** Waits until the server answers with any status. */
  public void awaitListening() throws IOException, InterruptedException {
    await("/", _ -> true);
  }

  private void await(String path, Predicate<Optional<String>> isWanted)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(3);
    while (!answers(path, isWanted)) {
      if (System.nanoTime() - deadline > 0) {
        throw new IOException("port " + port + " has not answered " + path + " within 3 minutes");
      }
      Thread.sleep(100);
    }
  }

  private boolean answers(String path, Predicate<Optional<String>> isWanted) {
    try {
      return isWanted.test(get(path));
    } catch (IOException _) {
      return false;
    }
  }

  private Optional<String> ask(String head, String body) throws IOException {
    byte[] request =
        (head + "Host: 127.0.0.1\r\nAccept: application/json\r\n\r\n" + body).getBytes(ISO_8859_1);
    while (true) {
      boolean isFresh = socket == null;
      try {
        Response response = exchange(request);
        return response.status() == 200 ? Optional.of(response.body()) : Optional.empty();
      } catch (IOException e) {
        close(); // The server may have closed an idle connection.
        if (isFresh) {
          throw e;
        }
      }
    }
  }

  private Response exchange(byte[] request) throws IOException {
    Socket open = socket;
    if (open == null) {
      // Unlike a plain socket, this one can be interrupted.
      open = SocketChannel.open(new InetSocketAddress("127.0.0.1", port)).socket();
      socket = open;
      open.setTcpNoDelay(true);
      open.setSoTimeout(TIMEOUT_MILLIS);
    }
    open.getOutputStream().write(request);
    received.clear();
    Optional<Response> response = Optional.empty();
    while (response.isEmpty()) {
      int count =
          open.getInputStream().read(received.array(), received.position(), received.remaining());
      if (count <= 0) {
        throw new EOFException("the response from port " + port + " is cut off or too long");
      }
      response = Response.parse(received.position(received.position() + count));
    }
    return response.get();
  }

  @Override
  public void close() {
    Socket open = socket;
    socket = null;
    try {
      if (open != null) {
        open.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
