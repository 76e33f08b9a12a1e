package io.hotshot4j.program.internal.http;

import java.io.IOException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.ServerSocketChannel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.IO;
import org.eclipse.jetty.util.component.LifeCycle;

/**
 * Tracks a connector's sockets from the moment when they are accepted. It holds up the accepting
 * thread while too many are open, because a burst would outrun {@link ConnectionBounds}. It also
 * closes them when the connector stops. Jetty misses those that it has only just accepted, whose
 * clients would wait for a response until the process ends. Thread-safe.
 */
final class AcceptedSockets implements SelectorManager.AcceptListener, LifeCycle.Listener {
  private final Set<SelectableChannel> open = ConcurrentHashMap.newKeySet();
  private final int limit;
  private volatile boolean isStopped;

  AcceptedSockets(int limit) {
    this.limit = limit;
  }

  @Override
  public void onAccepting(SelectableChannel socket) {
    while (open.size() >= limit && !isStopped && !Thread.currentThread().isInterrupted()) {
      LockSupport.parkNanos(1_000_000);
    }
    open.add(socket);
    if (isStopped) {
      IO.close(socket);
    }
  }

  @Override
  public void onAcceptFailed(SelectableChannel socket, Throwable cause) {
    open.remove(socket);
  }

  @Override
  public void onClosed(SelectableChannel socket) {
    open.remove(socket);
  }

  /**
   * Ends the pending {@code accept} before Jetty interrupts its thread. If the interrupt comes just
   * after a client has connected, the JDK neither returns that socket nor closes it.
   */
  @Override
  public void lifeCycleStopping(LifeCycle stopping) {
    if (stopping instanceof ServerConnector connector
        && connector.getTransport() instanceof ServerSocketChannel listening) {
      IO.close(listening);
      try {
        listening.accept(); // Waits for the pending call, because both take the channel's lock.
      } catch (IOException _) {
        // The channel is closed.
      }
    }
  }

  @Override
  public void lifeCycleStopped(LifeCycle stopped) {
    isStopped = true;
    open.forEach(IO::close);
  }
}
