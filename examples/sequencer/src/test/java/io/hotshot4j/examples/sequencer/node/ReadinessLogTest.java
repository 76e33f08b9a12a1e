package io.hotshot4j.examples.sequencer.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.hotshot4j.api.Rejoining;
import io.hotshot4j.api.Timing;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** In virtual time. */
class ReadinessLogTest {
  private static final Logger LOG = (Logger) LoggerFactory.getLogger(ReadinessLog.class);

  private final Thread test = Thread.currentThread();
  private final ListAppender<ILoggingEvent> logged =
      new ListAppender<>() {
        @Override
        protected void append(ILoggingEvent event) {
          if (Thread.currentThread().equals(test)) {
            super.append(event);
          }
        }
      };
  private final FakeNode node = new FakeNode();
  private long seconds;
  private final RunState state = new RunState("3/4 nodes connected", this::nanos);
  private final ReadinessLog log = new ReadinessLog(state, this::nanos);

  private long nanos() {
    return TimeUnit.SECONDS.toNanos(seconds);
  }

  @BeforeEach
  void listen() {
    logged.start();
    LOG.addAppender(logged);
    LOG.setLevel(Level.INFO);
  }

  @AfterEach
  void stop() {
    LOG.setLevel(null);
    LOG.detachAppender(logged);
    log.close();
  }

  private void start() {
    state.connected("starting");
    state.start(node, new Health(Timing.defaults(), () -> 4));
  }

  private void pass(int more) {
    for (int i = 0; i < more; i++, seconds++) {
      log.run();
    }
  }

  private void assertLines(String... beginnings) {
    List<String> lines = logged.list.stream().map(Object::toString).toList();
    assertEquals(beginnings.length, lines.size(), lines.toString());
    for (int i = 0; i < beginnings.length; i++) {
      assertEquals(beginnings[i], lines.get(i).substring(0, beginnings[i].length()));
    }
  }

  @Test
  void membersThatStartWithinHalfAMinuteCauseNoWarning() {
    pass(20);
    node.connected = false;
    start();
    pass(20);
    node.connected = true;
    pass(5);
    assertLines("[INFO] not ready: 3/4", "[INFO] not ready: waiting for a", "[INFO] ready: member");
  }

  @Test
  void aStartThatDoesNotEndIsAWarning() {
    pass(300);
    assertLines("[INFO] not ready: 3/4", "[WARN] not ready: 3/4");
  }

  @Test
  void aLongCatchUpIsNoWarning() {
    node.certified = 100_000;
    start();
    for (int i = 0; i < 300; i++) {
      node.applied += 100;
      pass(1);
    }
    assertLines();
  }

  @Test
  void aNodeThatStopsDecidingWarnsOnce() {
    start();
    node.waiting = 1;
    pass(60);
    node.decide();
    pass(2);
    assertLines(
        "[INFO] ready: member",
        "[INFO] not ready: waiting for a quorum",
        "[WARN] not ready: waiting for a quorum",
        "[INFO] ready again after 5");
  }

  @Test
  void aJoiningMemberGetsAdviceOnlyAfterAMinute() {
    node.rejoining = Optional.of(new Rejoining(List.of(), 0, 3, Optional.empty(), List.of()));
    start();
    pass(59);
    assertLines("[INFO] not ready: joining");
    assertFalse(logged.list.toString().contains("must"), logged.list::toString);
    pass(10);
    assertTrue(logged.list.toString().contains("members with intact state must be running"));
  }
}
