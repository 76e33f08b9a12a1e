package io.hotshot4j.examples.sequencer.demo;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StartedTest {
  private static final long HOUR = 3_600_000;

  private Process process;
  private Started started;

  @BeforeEach
  void start() throws Exception {
    process = new ProcessBuilder("sleep", "60").start();
    started = Started.of("sequencer-1", process, 20_001);
  }

  @AfterEach
  void end() {
    process.destroy();
  }

  @Test
  void isFoundAgainByItsLine() {
    assertEquals(Optional.of(process.toHandle()), Started.parse(started.toLine()).handle());
  }

  /** The operating system tells another start time after the clock was set. */
  @Test
  void isFoundAgainAfterAStepOfTheClock() {
    assumeTrue(started.startTicks() > 0, "only Linux tells the time since the machine started");
    assertEquals(Optional.of(process.toHandle()), changed(HOUR, 0).handle());
  }

  @Test
  void anotherProcessWithItsIdIsNotTakenForIt() {
    assertEquals(Optional.empty(), changed(HOUR, 100).handle());
  }

  private Started changed(long millis, long ticks) {
    return new Started(
        started.name(),
        started.pid(),
        started.startMillis() + millis,
        started.port(),
        started.startTicks() + ticks);
  }
}
