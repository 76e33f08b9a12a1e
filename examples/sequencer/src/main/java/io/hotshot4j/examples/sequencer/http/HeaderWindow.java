package io.hotshot4j.examples.sequencer.http;

import io.hotshot4j.program.internal.http.Json;
import io.hotshot4j.program.internal.http.Parameters;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The routes for the headers in a span of time, from which a rollup derives its blocks. */
record HeaderWindow(Chain chain, BlockAnswers answers) {
  private static final int MAX_HEADERS = 500;

  void register(RoutesConfig routes, String base) {
    routes.get(base + "/node/limits", c -> Json.write(c, new Limits(MAX_HEADERS)));
    String path = base + "/node/header/window";
    routes.get(path + "/from/hash/{hash}/{end}", c -> window(c, chain.heightOfBlock(c)));
    routes.get(path + "/from/{height}/{end}", c -> window(c, Parameters.height(c)));
    routes.get(path + "/{start}/{end}", c -> window(c, firstKept(Parameters.height(c, "start"))));
  }

  /** The maximum number of headers in one response. */
  record Limits(int windowLimit) {}

  /**
   * The JSON response with the block headers of a requested span of time.
   *
   * @param window at most 500 headers
   * @param prev the header before the first; null if there is none, or it is pruned
   * @param next the header after the last, where a long window continues; null while there is none
   */
  record Window(
      List<Shapes.Header> window, Shapes.@Nullable Header prev, Shapes.@Nullable Header next) {}

  /**
   * The range of block heights that a requested span of time covers.
   *
   * @param first the height at which it starts
   * @param end the first height after it, which may not be decided yet
   * @param latest the height of the latest block
   */
  record Span(long first, long end, long latest) {
    /** Returns the exclusive end height of one response, which holds at most 500 headers. */
    long limit() {
      return Math.min(end, first + MAX_HEADERS);
    }
  }

  /**
   * Returns the heights from {@code first} up to the Unix time in the path parameter {@code end}.
   */
  Span span(Context context, long first) {
    long end = Parameters.height(context, "end");
    chain.requireDecided(first - 1);
    long latest = chain.reader().height();
    chain.requireKept(first, first + 1);
    return new Span(first, Math.max(first, firstFrom(end)), latest);
  }

  private void window(Context context, long first) throws IOException {
    Span span = span(context, first);
    Json.write(
        context,
        new Window(
            LongStream.range(first, span.limit()).mapToObj(this::header).toList(),
            first == 0
                ? null
                : chain.reader().headerAt(first - 1).map(answers::header).orElse(null),
            span.limit() > span.latest() ? null : header(span.limit())));
  }

  private Shapes.Header header(long height) {
    return answers.header(chain.header(height));
  }

  /**
   * Returns the lowest height whose timestamp is at or after a Unix time in seconds. Throws an API
   * error if blocks of that time may have been pruned.
   */
  long firstKept(long second) {
    long first = firstFrom(second);
    if (first > 1 && first == chain.reader().oldest()) {
      chain.requireKept(first - 1, first);
    }
    return first;
  }

  /**
   * Returns the lowest height whose timestamp is at or after a Unix time in seconds. A binary
   * search works because timestamps never decrease.
   */
  private long firstFrom(long second) {
    long low = chain.reader().oldest() == 1 ? 0 : chain.reader().oldest();
    long high = chain.reader().height() + 1;
    while (low < high) {
      long middle = low + (high - low) / 2;
      if (header(middle).timestamp() < second) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
