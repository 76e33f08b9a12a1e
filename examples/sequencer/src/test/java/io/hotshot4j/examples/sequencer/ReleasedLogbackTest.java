package io.hotshot4j.examples.sequencer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.DefaultJoranConfigurator;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.ConsoleAppender;
import java.io.ByteArrayOutputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An operator's copy of any released {@code logback.xml} still works. */
class ReleasedLogbackTest {
  /**
   * The file of 1a0ed743 equals that of a8d39cef, and the files of 9797db719 and ef7e4bd84 that of
   * 6de4c083. The file of c486f2dc names a filter that its own release lacks, and that Logback
   * skips.
   */
  @ParameterizedTest
  @ValueSource(strings = {"8ff7183", "c486f2dc", "a8d39cef", "6de4c083"})
  void itsAppenderWritesLines(String release) throws Exception {
    var context = new LoggerContext();
    context.setMDCAdapter(new LogbackMDCAdapter());
    var configurator = new DefaultJoranConfigurator();
    configurator.setContext(context);
    configurator.configureByResource(
        getClass().getResource("/released-logback/" + release + ".xml"));
    var written = new ByteArrayOutputStream();
    var appender = context.getLogger(Logger.ROOT_LOGGER_NAME).getAppender("stderr");
    ((ConsoleAppender<?>) appender).setOutputStream(written);

    context.getLogger("io.hotshot4j.Example").info("started");
    context.stop();

    String line = written.toString(UTF_8).strip();
    assertTrue(line.matches("\\S+Z INFO  Example started"), line);
  }
}
