package io.hotshot4j.transport.tcp;

import io.hotshot4j.support.internal.thread.DaemonThreads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Forwards connections to a port on loopback, until it is cut without a word to either end. */
final class Cable implements AutoCloseable {
  private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private volatile boolean isCut;

  Cable(int port) throws IOException {
    DaemonThreads.start("cable", () -> accept(port));
  }

  PeerAddress address() {
    return new PeerAddress("127.0.0.1", server.getLocalPort());
  }

  void cut() {
    isCut = true;
  }

  private void accept(int port) {
    try {
      while (true) {
        Socket from = server.accept();
        sockets.add(from);
        Socket to = new Socket(InetAddress.getLoopbackAddress(), port);
        sockets.add(to);
        DaemonThreads.start("cable", () -> copy(from, to));
        DaemonThreads.start("cable", () -> copy(to, from));
      }
    } catch (IOException _) {
      // The test has ended.
    }
  }

  private void copy(Socket from, Socket to) {
    byte[] buffer = new byte[8 << 10];
    try {
      for (int read; (read = from.getInputStream().read(buffer)) >= 0 && !isCut; ) {
        to.getOutputStream().write(buffer, 0, read);
      }
    } catch (IOException _) {
      // The test has ended.
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
