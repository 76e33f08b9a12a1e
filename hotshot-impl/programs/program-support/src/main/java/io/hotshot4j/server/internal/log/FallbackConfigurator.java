package io.hotshot4j.server.internal.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ConfiguratorRank;
import ch.qos.logback.classic.util.DefaultJoranConfigurator;

/**
 * Configures Logback to log only errors, to standard error, if the embedding application has no
 * configurator or configuration file of its own. Logback's default would write DEBUG lines to
 * standard output.
 */
@ConfiguratorRank(ConfiguratorRank.FALLBACK)
public final class FallbackConfigurator extends DefaultJoranConfigurator {
  @Override
  public ExecutionStatus configure(LoggerContext loggers) {
    Logger root = loggers.getLogger(Logger.ROOT_LOGGER_NAME);
    boolean hasFile = super.configure(loggers) == ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    if (!hasFile && !root.iteratorForAppenders().hasNext()) {
      root.setLevel(Level.ERROR);
      // No queue: the library may not add a shutdown hook to write its last lines.
      root.addAppender(LogOutput.start(loggers, LogOutput.Format.TEXT, LogOutput.standardError()));
    }
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }
}
