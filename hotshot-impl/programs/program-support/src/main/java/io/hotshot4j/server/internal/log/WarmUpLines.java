package io.hotshot4j.server.internal.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import io.hotshot4j.support.internal.warmup.WarmUpThreadDetector;
import org.slf4j.Marker;

/**
 * A Logback filter that drops all lines logged by the threads of the temporary nodes that a program
 * runs to warm up the JVM.
 */
final class WarmUpLines extends TurboFilter {
  @Override
  public FilterReply decide(
      Marker marker, Logger logger, Level level, String format, Object[] values, Throwable thrown) {
    return level.isGreaterOrEqual(logger.getEffectiveLevel()) && WarmUpThreadDetector.isCurrent()
        ? FilterReply.DENY
        : FilterReply.NEUTRAL;
  }
}
