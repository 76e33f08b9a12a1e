package io.hotshot4j.examples.sequencer.cli;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** Forwards connections from one loopback port to another, or drops them. */
final class Forwarder implements AutoCloseable {
  private final ServerSocket listener;
  private final int target;
  private final List<Socket> open = new ArrayList<>();
  private boolean passes = true;

  Forwarder(int port, int target) throws IOException {
    this.listener = new ServerSocket(port, 16, InetAddress.getLoopbackAddress());
    this.target = target;
    new Thread(this::accept, "forwarder").start();
  }

  /** Closes the open connections, and forwards or drops later ones. */
  synchronized void pass(boolean later) throws IOException {
    passes = later;
    for (Socket socket : open) {
      socket.close();
    }
    open.clear();
  }

  private void accept() {
    try {
      while (true) {
        forward(listener.accept());
      }
    } catch (IOException _) {
      // Closed.
    }
  }

  private synchronized void forward(Socket client) throws IOException {
    if (!passes) {
      client.close();
      return;
    }
    Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
    open.addAll(List.of(client, server));
    new Thread(() -> copy(client, server), "forwarder-up").start();
    new Thread(() -> copy(server, client), "forwarder-down").start();
  }

  private static void copy(Socket from, Socket to) {
    try (to) {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException _) {
      // The other direction has ended.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    pass(false);
  }
}
