package io.hotshot4j.program.internal.options;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.hotshot4j.support.internal.time.ProposeDelayCheck;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;

class TimingArgumentsTest {
  @ParameterizedTest
  @CsvSource({
    "--next-view-timeout=10s --max-propose-time=30s, add up to 30000 ms",
    "--next-view-timeout=10s --max-propose-time=29s, add up to 29000 ms",
    "--block-spacing=1s --max-propose-time=5ms, is reduced to",
    "--block-spacing=1s --next-view-timeout=1s, a quarter of",
    "--next-view-timeout=10s,",
    "--max-propose-time=30s,",
    "--max-propose-time=5ms,"
  })
  void anOptionThatIsCutShortGetsOneWarning(String options, String expected) {
    var logger = (Logger) LoggerFactory.getLogger(TimingArguments.class);
    var log = new ListAppender<ILoggingEvent>();
    log.start();
    logger.addAppender(log);
    try {
      var arguments = CommandLine.populateCommand(new TimingArguments(), options.split(" "));
      ProposeDelayCheck.warning(arguments.get())
          .ifPresent(logger::warn); // As a node or server does.
    } finally {
      logger.detachAppender(log);
    }
    assertEquals(expected == null ? 0 : 1, log.list.size(), log.list::toString);
    assertTrue(log.list.stream().allMatch(it -> it.getFormattedMessage().contains(expected)));
  }
}
