package io.hotshot4j.examples.sequencer.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.query.Retention;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.TypeConversionException;

class NodeConvertersTest {
  private final ToRetention retain = new ToRetention();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "100M",
        "100 M",
        "1M",
        "1.5m",
        "6m",
        "100G",
        "10K",
        "100MB",
        "100Mi",
        "999",
        "59min",
        "999999999999h999999999999h999999999999h"
      })
  void aRetentionThatCouldMeanSomethingElseIsRefused(String value) {
    String why =
        assertThrows(TypeConversionException.class, () -> retain.convert(value)).getMessage() + "";
    assertTrue(why.contains(value) && why.contains("block count") && why.contains("30d"), why);
  }

  @ParameterizedTest
  @CsvSource({
    "30d, P30D",
    "30D, P30D",
    "12H, PT12H",
    "100min, PT100M",
    "100m, PT100M",
    "1h30m, PT90M",
    "7200s, PT2H"
  })
  void unambiguousAgesAreAccepted(String value, Duration age) {
    assertEquals(Retention.ofAge(age), retain.convert(value));
  }
}
