package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.program.internal.http.Parameters;
import io.hotshot4j.program.internal.http.Throttle;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import java.io.IOException;

/**
 * The routes for decided leaves, headers, blocks and payloads.
 *
 * @param lasting marks immutable responses as cacheable
 * @param large limits concurrent responses that read a whole payload
 */
record AvailabilityRoutes(
    Chain chain, BlockAnswers answers, DecidedDataCaching lasting, Throttle large) {
  static final int SMALL_RANGE = 500;
  static final int LARGE_RANGE = 100;

  /**
   * Registers the routes. Fixed paths come first, because the first match wins. Look-ups by payload
   * hash are not cacheable: their first match may change as payloads arrive or blocks are pruned.
   */
  void register(RoutesConfig routes, String base) {
    String path = base + "/availability";
    routes.get(path + "/limits", c -> Json.write(c, new Limits(SMALL_RANGE, LARGE_RANGE)));

    small(routes, path + "/leaf/hash/{hash}", c -> leaf(c, chain.heightOfBlock(c)));
    small(
        routes,
        path + "/leaf/{from}/{until}",
        c -> chain.writeRange(c, SMALL_RANGE, false, this::leaf));
    small(routes, path + "/leaf/{height}", c -> leaf(c, Parameters.height(c)));

    small(routes, path + "/header/hash/{hash}", c -> Json.write(c, header(chain.heightOfBlock(c))));
    routes.get(
        path + "/header/payload-hash/{hash}", c -> Json.write(c, header(chain.heightOfPayload(c))));
    small(
        routes,
        path + "/header/{from}/{until}",
        c -> chain.writeRange(c, SMALL_RANGE, false, this::header));
    small(routes, path + "/header/{height}", c -> Json.write(c, header(Parameters.height(c))));

    small(
        routes,
        path + "/block/summary/{height}",
        c -> Json.write(c, answers.summary(chain.block(Parameters.height(c)))));
    small(
        routes,
        path + "/block/summaries/{from}/{until}",
        c -> chain.writeRange(c, LARGE_RANGE, true, at -> answers.summary(chain.block(at))));
    large(routes, path + "/block/hash/{hash}", c -> block(c, chain.heightOfBlock(c)));
    routes.get(
        path + "/block/payload-hash/{hash}", large.around(c -> block(c, chain.heightOfPayload(c))));
    large(
        routes,
        path + "/block/{from}/{until}",
        c -> chain.writeRange(c, LARGE_RANGE, true, at -> answers.block(chain.block(at))));
    large(routes, path + "/block/{height}", c -> block(c, Parameters.height(c)));

    routes.get(
        path + "/payload/hash/{hash}", large.around(c -> payload(c, chain.heightOfPayload(c))));
    large(routes, path + "/payload/block-hash/{hash}", c -> payload(c, chain.heightOfBlock(c)));
    large(
        routes,
        path + "/payload/{from}/{until}",
        c -> chain.writeRange(c, LARGE_RANGE, true, at -> answers.payload(chain.block(at))));
    large(routes, path + "/payload/{height}", c -> payload(c, Parameters.height(c)));
  }

  /**
   * The maximum number of objects in a range request.
   *
   * @param smallObjectRangeLimit for leaves and headers
   * @param largeObjectRangeLimit for blocks and payloads
   */
  record Limits(int smallObjectRangeLimit, int largeObjectRangeLimit) {}

  private void large(RoutesConfig routes, String path, Handler handler) {
    routes.get(path, lasting.around(large.around(handler)));
  }

  private void small(RoutesConfig routes, String path, Handler handler) {
    routes.get(path, lasting.around(handler));
  }

  private void leaf(Context context, long height) throws IOException {
    if (Binary.isWanted(context)) {
      Binary.write(context, answers.leafBytes(chain.block(height)));
    } else {
      Json.write(context, leaf(height));
    }
  }

  private Shapes.LeafAnswer leaf(long height) {
    return answers.leaf(chain.block(height));
  }

  private Shapes.Header header(long height) {
    return answers.header(chain.header(height));
  }

  private void block(Context context, long height) throws IOException {
    if (Binary.isWanted(context)) {
      Binary.write(context, answers.blockBytes(chain.block(height)));
    } else {
      Json.write(context, answers.block(chain.block(height)));
    }
  }

  private void payload(Context context, long height) throws IOException {
    if (Binary.isWanted(context)) {
      Binary.write(context, chain.encodedPayload(chain.block(height)));
    } else {
      Json.write(context, answers.payload(chain.block(height)));
    }
  }
}
