package io.hotshot4j.examples.sequencer.http;

import com.google.common.base.Suppliers;
import io.hotshot4j.examples.sequencer.live.MemberPath;
import io.hotshot4j.program.internal.http.ApiError;
import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.program.internal.http.VersionRoute;
import io.hotshot4j.program.internal.http.WebServer;
import io.hotshot4j.program.internal.metrics.Meters;
import io.javalin.config.RoutesConfig;
import io.javalin.http.NotFoundResponse;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The HTTP routes for health checks, metrics, L1 status, version and the OpenAPI description. */
record Operations(NodeGateway node, String version, Optional<String> addedRoutes) {
  void register(RoutesConfig routes, String base) {
    routes.get("/healthz", c -> Json.write(c, Map.of("status", "alive")));
    routes.get(
        base + "/{module}/healthcheck",
        c -> {
          if (!Aliases.MODULES.contains(c.pathParam("module"))) {
            throw new NotFoundResponse();
          }
          Json.write(c, Map.of("status", "available"));
        });
    routes.get(
        "/readyz",
        c -> {
          NodeGateway.Readiness readiness = node.readiness();
          if (!readiness.ready()) {
            throw ApiError.unavailable("not_ready", readiness.detail() + pathsInWords());
          }
          Json.write(c, new Ready("ready", readiness.detail(), paths()));
        });
    for (String path : List.of("/metrics", base + "/status/metrics")) {
      routes.get(path, c -> c.contentType(Meters.TYPE).result(node.meters()));
    }
    routes.get(base + "/status/l1", c -> Json.write(c, node.l1Report()));
    Supplier<byte[]> description = Suppliers.memoize(this::description);
    routes.get("/openapi.json", c -> c.contentType("application/json").result(description.get()));
    new VersionRoute("hotshot4j-sequencer", version).register(routes);
  }

  private byte[] description() {
    byte[] own = WebServer.resource(Operations.class, "/openapi.json");
    if (addedRoutes.isEmpty()) {
      return own;
    }
    var mapper = new JsonMapper();
    JsonNode all = mapper.readTree(own);
    all.withObjectProperty("paths").setAll(mapper.readValue(addedRoutes.get(), ObjectNode.class));
    return Json.bytes(all);
  }

  /** Returns the other members' committee indices, grouped by the network path to them. */
  private Map<String, List<Integer>> paths() {
    List<MemberPath> members = node.currentEpoch().map(node::paths).orElse(List.of());
    Map<String, List<Integer>> paths = new LinkedHashMap<>();
    for (MemberPath path : EnumSet.complementOf(EnumSet.of(MemberPath.SELF))) {
      paths.put(
          path.label(),
          IntStream.range(0, members.size()).filter(i -> members.get(i) == path).boxed().toList());
    }
    return paths;
  }

  /**
   * Formats the network paths to the members for the "not ready" message. They cannot have their
   * own field, because all errors have the same fields.
   */
  private String pathsInWords() {
    List<String> used =
        paths().entrySet().stream()
            .filter(path -> !path.getValue().isEmpty())
            .map(path -> path.getKey() + " " + path.getValue())
            .toList();
    return node.status().isEmpty() || used.isEmpty()
        ? ""
        : "; paths to members: " + String.join(", ", used);
  }

  record Ready(String status, String detail, Map<String, List<Integer>> paths) {}
}
