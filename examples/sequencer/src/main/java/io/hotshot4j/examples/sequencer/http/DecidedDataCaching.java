package io.hotshot4j.examples.sequencer.http;

import io.javalin.http.Handler;

/** Marks responses about decided blocks as cacheable. */
record DecidedDataCaching(NodeGateway node) {
  /**
   * The {@code Cache-Control} value. The lifetime is short, because a recovery from backups may
   * decide other blocks at the same heights.
   */
  static final String HEADER = "public, max-age=60";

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
