package io.hotshot4j.program.internal.http;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.eclipse.jetty.io.AbstractEndPoint;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * Limits the threads that run routes which may block, on a slow client or on the disk, so that the
 * server always has threads left. Further requests wait without a thread, and are refused if that
 * takes too long. {@link RequestBounds} limits the number of waiting requests.
 */
final class ThreadBounds extends Handler.Wrapper {
  /** The threads reserved for each health or metrics route, for when all shared ones are taken. */
  static final Quota OF_PROBE = new Quota(2, 2);

  private final ClientBudget shared;
  private final Duration timeout;
  private final TrustedProxies proxies;
  private final Map<String, ClientBudget> probes =
      RequestBounds.PROBES.stream()
          .collect(Collectors.toMap(path -> path, _ -> new ClientBudget(OF_PROBE)));

  /** The requests that wait for a thread, in order of arrival. Guarded by this. */
  private final Set<Turn> waiting = new LinkedHashSet<>();

  ThreadBounds(Quota threads, Duration timeout, TrustedProxies proxies) {
    this.shared = new ClientBudget(threads);
    this.timeout = timeout;
    this.proxies = proxies;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) {
    Turn turn = new Turn(request, response, callback);
    synchronized (this) {
      if (!turn.takeThread()) {
        turn.setIdleTimeout(0);
        turn.timer = request.getComponents().getScheduler().schedule(turn::expire, timeout);
        waiting.add(turn);
        return true;
      }
    }
    turn.run();
    return true;
  }

  /** Releases an ended request's thread, and returns the waiting request that gets it, if any. */
  private synchronized @Nullable Turn next(Turn ended) {
    ended.budget.release(ended.client, 1);
    for (Turn turn : waiting) {
      if (turn.takeThread()) {
        waiting.remove(turn);
        return turn;
      }
    }
    return null;
  }

  private synchronized boolean withdraw(Turn turn) {
    return waiting.remove(turn);
  }

  private final class Turn {
    private final Request request;
    private final Response response;
    private final Callback callback;
    private final AddressRange client;
    private final @Nullable ClientBudget reserve;
    private ClientBudget budget = shared;
    private Scheduler.Task timer = () -> false;

    Turn(Request request, Response response, Callback callback) {
      this.request = request;
      this.response = response;
      this.callback = callback;
      this.client = RequestBounds.clientOf(request, proxies);
      this.reserve = probes.get(String.valueOf(request.getHttpURI().getPath()));
    }

    boolean takeThread() {
      if (shared.take(client, 1)) {
        return true;
      }
      if (reserve != null && reserve.take(client, 1)) {
        budget = reserve;
        return true;
      }
      return false;
    }

    void run() {
      try {
        Errors.pass(getHandler(), request, response, callback);
      } finally {
        Turn next = next(this);
        if (next != null) {
          next.timer.cancel();
          next.setIdleTimeout(HttpBounds.STALL_MILLIS);
          getServer().getThreadPool().execute(next::run);
        }
      }
    }

    void expire() {
      if (withdraw(this)) {
        setIdleTimeout(HttpBounds.STALL_MILLIS);
        Exchange.refuse(request, response, callback, Errors.busy());
      }
    }

    /** Restarts the idle timeout, so that time in the queue is not counted against the client. */
    void setIdleTimeout(long millis) {
      if (request.getConnectionMetaData().getConnection().getEndPoint()
          instanceof AbstractEndPoint socket) {
        socket.notIdle();
        socket.setIdleTimeout(millis);
      }
    }
  }
}
