package io.hotshot4j.server.internal.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import io.hotshot4j.support.internal.warmup.WarmUpThreadDetector;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;

/**
 * Drops all lines of the temporary nodes that warm up the JVM, and lets the line before a node's
 * first signature pass at every level.
 *
 * <p>Keep this the only turbo filter. Logback consults them at every {@code isDebugEnabled}, which
 * Jetty calls many times for each request, and has a fast path only for a single one.
 */
final class LineFilter extends TurboFilter {
  @Override
  public FilterReply decide(
      @Nullable Marker marker,
      Logger logger,
      Level level,
      String format,
      Object[] values,
      Throwable thrown) {
    boolean isFirstSignature = marker != null && marker.getName().equals(LogQueue.FIRST_SIGNATURE);
    if (!isFirstSignature && !level.isGreaterOrEqual(logger.getEffectiveLevel())) {
      return FilterReply.NEUTRAL;
    }
    if (WarmUpThreadDetector.isCurrent()) {
      return FilterReply.DENY;
    }
    return isFirstSignature ? FilterReply.ACCEPT : FilterReply.NEUTRAL;
  }
}
