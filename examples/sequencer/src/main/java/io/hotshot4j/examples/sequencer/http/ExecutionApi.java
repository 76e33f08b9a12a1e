package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.query.ChainReader;
import io.javalin.config.RoutesConfig;

/** How the API of a node that executes blocks differs from a sequencer's. */
public interface ExecutionApi {
  /** Returns the message with which the submit routes refuse every transaction. */
  String submitRefusal();

  /** Returns the added routes as the {@code paths} object of an OpenAPI description. */
  default String describeRoutes() {
    return "{}";
  }

  /**
   * Adds routes.
   *
   * @param base the path of the API's version
   */
  void register(RoutesConfig routes, String base, ChainReader chain, NodeGateway node);
}
