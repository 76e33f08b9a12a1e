package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.query.ChainReader;
import io.javalin.config.RoutesConfig;

/**
 * Adapts the HTTP API for a node that executes blocks, such as an EVM node, instead of only
 * ordering them: it adds routes and disables submission.
 */
public interface ExecutionApi {
  /** Returns the message with which the submit routes refuse every transaction. */
  String submitRefusal();

  /** Returns the added routes as the {@code paths} object of an OpenAPI description. */
  default String describeRoutes() {
    return "{}";
  }

  /**
   * Adds the executing node's own routes to the HTTP server.
   *
   * @param base the path prefix with the API's version, such as {@code /v0}
   */
  void register(RoutesConfig routes, String base, ChainReader chain, NodeGateway node);
}
