package io.hotshot4j.server.internal.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.AsyncAppender;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.joran.JoranConfigurator;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.OutputStreamAppender;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.MarkerFactory;

/** The configuration that the embedding book shows waits only for a key's first signature. */
class EmbeddedLogTest {
  @Test
  @Timeout(60)
  void aBlockedOutputDelaysNoOrdinaryLine() throws Exception {
    LoggerContext context = new LoggerContext();
    context.setMDCAdapter(new LogbackMDCAdapter());
    JoranConfigurator configurator = new JoranConfigurator();
    configurator.setContext(context);
    configurator.doConfigure(new File("../../../examples/guest/packaged/logback.xml"));
    Logger log = context.getLogger(Logger.ROOT_LOGGER_NAME);
    CompletableFuture<Boolean> blocked = new CompletableFuture<>();
    CompletableFuture<Boolean> released = new CompletableFuture<>();
    var queued = (AsyncAppender) log.getAppender("queued");
    ((OutputStreamAppender<?>) queued.getAppender("console"))
        .setOutputStream(
            new OutputStream() {
              @Override
              public void write(int b) {
                blocked.complete(true);
                released.join();
              }
            });
    ByteArrayOutputStream direct = new ByteArrayOutputStream();
    ((OutputStreamAppender<?>) log.getAppender("direct")).setOutputStream(direct);
    try {
      log.warn("ordinary");
      blocked.get();
      for (int i = 0; i < 2 * queued.getQueueSize(); i++) {
        log.warn("ordinary");
      }
      log.info(MarkerFactory.getDetachedMarker(LogQueue.FIRST_SIGNATURE), "signs");
      String written = direct.toString(StandardCharsets.UTF_8);
      assertEquals(1, written.lines().count(), written);
      assertTrue(written.contains("signs"), written);
    } finally {
      released.complete(true);
      context.stop();
    }
  }
}
