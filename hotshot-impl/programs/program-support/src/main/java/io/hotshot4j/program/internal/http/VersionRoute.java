package io.hotshot4j.program.internal.http;

import io.javalin.config.RoutesConfig;

/** The answer to {@code /version}: which program runs, and its release. */
public record VersionRoute(String name, String version) {
  /** Registers {@code GET /version}, which responds with this record as JSON. */
  public void register(RoutesConfig routes) {
    routes.get("/version", context -> Json.write(context, this));
  }
}
