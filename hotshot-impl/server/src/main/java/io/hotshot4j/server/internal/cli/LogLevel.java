package io.hotshot4j.server.internal.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import org.slf4j.LoggerFactory;

/** The verbosity of a program's log. */
public enum LogLevel {
  ERROR,
  WARN,
  INFO,
  DEBUG,
  TRACE;

  /** Sets the level for this process. Libraries log at WARN, or at INFO for DEBUG and TRACE. */
  public void apply() {
    Level level = Level.valueOf(name());
    logger(org.slf4j.Logger.ROOT_LOGGER_NAME)
        .setLevel(compareTo(DEBUG) >= 0 ? Level.INFO : Level.WARN);
    logger("io.hotshot4j").setLevel(level);
  }

  private static Logger logger(String name) {
    return (Logger) LoggerFactory.getLogger(name);
  }
}
