package io.hotshot4j.server.internal.api;

import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.program.internal.http.ApiSettings;
import io.hotshot4j.program.internal.http.Errors;
import io.hotshot4j.program.internal.http.Guards;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.program.internal.http.WebServer;
import java.util.List;
import java.util.Map;

/**
 * Answers the liveness and readiness probes on the public API's port while the node starts, which
 * may take as long as a snapshot takes to download. Thread-safe.
 */
public final class StartingApi implements AutoCloseable {
  private final WebServer server;
  private volatile String step = "opening the state";

  /** Starts an HTTP server that answers {@code /healthz}, and other requests with status 503. */
  public StartingApi(ApiSettings settings) {
    server =
        WebServer.start(
            settings,
            Guards.open(settings.access()),
            List.of(),
            config -> {
              config.routes.get("/healthz", it -> Json.write(it, Map.of("status", "alive")));
              config.routes.get("/readyz", _ -> refuse("not_ready"));
              config.routes.get("/*", _ -> refuse("unavailable"));
              config.routes.post("/*", _ -> refuse("unavailable"));
              Errors.register(config.routes);
            });
  }

  /** Records the current startup step, which the error responses name. */
  public void onStep(String now) {
    step = now;
  }

  private void refuse(String code) {
    throw ApiError.unavailable(code, "the node is starting: " + step);
  }

  int port() {
    return server.port();
  }

  @Override
  public void close() {
    server.close();
  }
}
