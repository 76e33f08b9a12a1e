package io.hotshot4j.examples.sequencer.http;

import io.javalin.http.Handler;

/** Marks responses about decided blocks as cacheable, because they never change. */
record ImmutableCaching(NodeGateway node) {
  /** The {@code Cache-Control} value. A year is the longest lifetime that caches honor. */
  static final String HEADER = "public, max-age=31536000, immutable";

  /**
   * Wraps a handler so that its responses are cacheable. Errors are not, nor are responses before
   * the genesis is known, because their block headers lack the chain's configuration.
   */
  Handler around(Handler handler) {
    return context -> {
      if (node.genesis().isPresent()) {
        context.header("Cache-Control", HEADER);
      }
      handler.handle(context);
    };
  }
}
