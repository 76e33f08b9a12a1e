package io.hotshot4j.support.internal.warmup;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLogger;

/**
 * Supplies a logger that is silent on warm-up threads, for classes that a warm-up's throwaway nodes
 * also run. Callers use SLF4J's own logger, so the host sees their source lines and message
 * templates, with any version of SLF4J.
 */
public final class WarmUpAwareLog {
  private final Logger logger;

  public WarmUpAwareLog(Class<?> owner) {
    this(owner.getName());
  }

  public WarmUpAwareLog(String name) {
    logger = LoggerFactory.getLogger(name);
  }

  /** Returns the class's logger, or a no-op logger if the calling thread belongs to a warm-up. */
  public Logger get() {
    return WarmUpThreadDetector.isCurrent() ? NOPLogger.NOP_LOGGER : logger;
  }
}
