package io.hotshot4j.program.internal.cli;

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
    set(org.slf4j.Logger.ROOT_LOGGER_NAME, compareTo(DEBUG) >= 0 ? Level.INFO : Level.WARN);
    set("io.hotshot4j", Level.valueOf(name()));
  }

  /** Sets a logger's level if SLF4J uses Logback. Another provider keeps its own configuration. */
  private static void set(String name, Level level) {
    if (LoggerFactory.getLogger(name) instanceof Logger logger) {
      logger.setLevel(level);
    }
  }
}
