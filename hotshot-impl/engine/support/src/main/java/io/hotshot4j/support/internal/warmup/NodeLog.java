package io.hotshot4j.support.internal.warmup;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLogger;

/**
 * The log of a class that throwaway nodes run too. Callers use SLF4J's own logger, so the host sees
 * their source lines and message templates, with any version of SLF4J.
 */
public final class NodeLog {
  private final Logger logger;

  public NodeLog(Class<?> owner) {
    this(owner.getName());
  }

  public NodeLog(String name) {
    logger = LoggerFactory.getLogger(name);
  }

  /** Returns the logger for the calling thread. That of a warm-up discards everything. */
  public Logger get() {
    return WarmUpThreads.isCurrent() ? NOPLogger.NOP_LOGGER : logger;
  }
}
