package io.hotshot4j.support.internal.l1;

import io.hotshot4j.support.internal.http.Http;
import io.hotshot4j.support.internal.http.JsonRpc;
import io.hotshot4j.support.internal.http.Rpc;
import io.hotshot4j.support.internal.http.RpcException;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.time.Scheduler;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The connection to L1 of one node or command. Thread-safe. */
public final class L1Client implements Rpc, AutoCloseable {
  private final List<Rpc> providers;
  private final Scheduler scheduler;
  private final Runnable closer;

  /** Creates a client of these providers, which it does not close. */
  public L1Client(List<? extends Rpc> providers, Scheduler scheduler) {
    this(providers, scheduler, () -> {});
  }

  private L1Client(List<? extends Rpc> providers, Scheduler scheduler, Runnable closer) {
    this.providers = List.copyOf(providers);
    this.scheduler = scheduler;
    this.closer = closer;
  }

  /** Returns a client of the providers at these URLs, without sending a request. */
  public static L1Client open(List<URI> urls) {
    Http http = new Http("hotshot-l1-http", JsonRpc.MAX_RESPONSE_BYTES);
    List<JsonRpc> providers =
        urls.stream().map(url -> new JsonRpc(http, url, Duration.ofSeconds(30))).toList();
    return new L1Client(providers, Scheduler.SYSTEM, http::close);
  }

  /** Returns the time in which this client runs. */
  public Scheduler scheduler() {
    return scheduler;
  }

  @Override
  public Json call(String method, @Nullable Object... parameters) throws RpcException {
    return providers.get(0).call(method, parameters);
  }

  @Override
  public URI server() {
    return providers.get(0).server();
  }

  @Override
  public String toString() {
    return server().toString();
  }

  @Override
  public void close() {
    closer.run();
  }
}
