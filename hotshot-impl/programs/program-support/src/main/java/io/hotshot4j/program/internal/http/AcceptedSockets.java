package io.hotshot4j.program.internal.http;

import java.nio.channels.SelectableChannel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.eclipse.jetty.io.SelectorManager;
import org.eclipse.jetty.util.IO;
import org.eclipse.jetty.util.component.LifeCycle;

/**
 * Closes a connector's sockets when it stops. Jetty misses those that it has only just accepted,
 * whose clients would wait for a response until the process ends. Thread-safe.
 */
final class AcceptedSockets implements SelectorManager.AcceptListener, LifeCycle.Listener {
  private final Set<SelectableChannel> open = ConcurrentHashMap.newKeySet();
  private volatile boolean isStopped;

  @Override
  public void onAccepting(SelectableChannel socket) {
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

  @Override
  public void lifeCycleStopped(LifeCycle selectors) {
    isStopped = true;
    open.forEach(IO::close);
  }
}
