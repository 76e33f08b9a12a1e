package io.hotshot4j.transport.nats;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Forwards connections to loopback ports, in turn as a load balancer does, or drops them. */
final class Cable implements AutoCloseable {
  private final ServerSocket listener = new ServerSocket(0, 64, InetAddress.getLoopbackAddress());

  /** The clients, with the first line that each has sent. */
  private final Map<Socket, String> open = new ConcurrentHashMap<>();

  private int[] targets;
  private int accepted;

  Cable(int... targets) throws IOException {
    this.targets = targets.clone();
    new Thread(this::accept, "cable").start();
  }

  String address() {
    return "127.0.0.1:" + listener.getLocalPort();
  }

  /** Sets the ports for later connections. */
  synchronized void leadTo(int... ports) {
    targets = ports.clone();
  }

  /** Closes the connections whose first line contains a text, and drops later ones. */
  synchronized void cut(String text) throws IOException {
    leadTo();
    for (Map.Entry<Socket, String> each : open.entrySet()) {
      if (each.getValue().contains(text)) {
        each.getKey().close();
      }
    }
  }

  private void accept() {
    while (!listener.isClosed()) {
      try {
        forward(listener.accept());
      } catch (IOException _) {
        // The cable is closed, or the target is down.
      }
    }
  }

  private synchronized void forward(Socket client) throws IOException {
    open.put(client, "");
    if (targets.length == 0) {
      client.close();
      return;
    }
    Socket server = new Socket(listener.getInetAddress(), targets[accepted++ % targets.length]);
    new Thread(() -> copy(client, server), "cable-up").start();
    new Thread(() -> copy(server, client), "cable-down").start();
  }

  private void copy(Socket from, Socket to) {
    try (to) {
      ByteArrayOutputStream line = new ByteArrayOutputStream();
      for (int next = 0; next >= 0 && next != '\n'; line.write(next)) {
        next = from.getInputStream().read();
      }
      open.replace(from, line.toString(StandardCharsets.ISO_8859_1));
      line.writeTo(to.getOutputStream());
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException _) {
      // The other direction has ended.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    cut("");
  }
}
