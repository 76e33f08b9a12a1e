package io.hotshot4j.runtime.internal.application;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CallbackFailureReporterTest {
  private long nanos;

  @Test
  void aCauseIsRepeatedOnlyAfterAPause() {
    List<String> lines = new ArrayList<>();
    CallbackFailureReporter failures = new CallbackFailureReporter(lines::add, () -> nanos);
    failures.onFailure("1", new IOException("old"));
    failures.onFailure("2", new IOException("old"));
    failures.onFailure("3", new IOException("full"));
    nanos = 10_000_000_000L;
    failures.onFailure("4", new IOException("full"));
    String advice =
        ". If this repeats, check the application, or the leader if only its blocks fail";
    assertEquals(
        List.of("1 failed: old" + advice, "3 failed: full" + advice, "4 failed: full" + advice),
        lines);
  }
}
