package io.hotshot4j.query;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Passes connections on to a server, unless it is cut or frozen. */
public final class Relay implements AutoCloseable {
  private final InetSocketAddress original;
  private volatile InetSocketAddress target;
  private final AtomicInteger accepted = new AtomicInteger();
  private final AtomicLong repliesLeft = new AtomicLong(Long.MAX_VALUE);
  private volatile long uploadLimit = Long.MAX_VALUE;
  private final ServerSocket server;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private volatile boolean isCut;
  private volatile CompletableFuture<Void> thawed = CompletableFuture.completedFuture(null);

  /** To a server that may be there or not. */
  public Relay(InetSocketAddress target) {
    this.original = target;
    this.target = target;
    try {
      this.server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    daemon(this::accept);
  }

  /** An address of the server with this in its place. */
  public String instead(String url) {
    return url.replace(
        original.getHostString() + ":" + original.getPort(), "127.0.0.1:" + server.getLocalPort());
  }

  /** Ends all connections, and each new one at once. */
  public void cut() {
    isCut = true;
    open.forEach(Relay::end);
    thawed.complete(null);
  }

  /** Keeps all connections open and accepts new ones, but passes nothing on. */
  public void freeze() {
    thawed = new CompletableFuture<>();
  }

  /** Leads new connections to the server of another relay, as a changed DNS name does. */
  public void redirect(Relay other) {
    target = other.original;
  }

  /** Passes this many replies on. The connection of the next one gets no more. */
  public void silenceAfter(long replies) {
    repliesLeft.set(replies);
  }

  /** Cancels {@link #silenceAfter}, and returns whether a connection has fallen silent. */
  public boolean endSilence() {
    return repliesLeft.getAndSet(Long.MAX_VALUE) < 0;
  }

  /** Freezes once a client has sent this much on one connection. */
  public void freezeAfter(long bytes) {
    uploadLimit = bytes;
  }

  /** Returns whether it is frozen. */
  public boolean isFrozen() {
    return !thawed.isDone();
  }

  /** Returns how many connections clients have opened. */
  public int accepted() {
    return accepted.get();
  }

  /** New connections are passed on again. */
  public void restore() {
    isCut = false;
    thawed.complete(null);
  }

  private void accept() {
    while (!server.isClosed()) {
      try {
        Socket client = server.accept();
        accepted.incrementAndGet();
        Socket onward = new Socket();
        open.add(client);
        open.add(onward);
        if (isCut) {
          end(client);
        } else {
          onward.connect(target);
          daemon(() -> pass(client, onward, false));
          daemon(() -> pass(onward, client, true));
        }
      } catch (IOException _) {
        // The server is away, or this has been closed.
      }
    }
  }

  private void pass(Socket from, Socket to, boolean isReply) {
    try {
      to.setTcpNoDelay(true);
      byte[] buffer = new byte[8192];
      long total = 0;
      boolean isSilent = false;
      for (int count; (count = from.getInputStream().read(buffer)) >= 0; ) {
        total += count;
        if (!isReply && total > uploadLimit) {
          uploadLimit = Long.MAX_VALUE;
          freeze();
        }
        thawed.join();
        isSilent |= isReply && repliesLeft.getAndDecrement() == 0;
        if (!isSilent) {
          to.getOutputStream().write(buffer, 0, count);
        }
      }
    } catch (IOException _) {
      // Either side has ended.
    }
    end(from);
    end(to);
    open.remove(from);
    open.remove(to);
  }

  private static void daemon(Runnable work) {
    Thread thread = new Thread(work, "relay");
    thread.setDaemon(true);
    thread.start();
  }

  private static void end(Socket socket) {
    try {
      socket.close();
    } catch (IOException _) {
      // It is of no use in any case.
    }
  }

  @Override
  public void close() {
    cut();
    try {
      server.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
