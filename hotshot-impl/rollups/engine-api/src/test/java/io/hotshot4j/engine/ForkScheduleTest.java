package io.hotshot4j.engine;

import static io.hotshot4j.engine.Expect.assertContains;
import static io.hotshot4j.engine.Expect.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ForkScheduleTest {
  @TempDir Path directory;

  private ForkSchedule read(String json) throws IOException {
    return ForkSchedule.read(
        Files.writeString(directory.resolve("genesis.json"), json.replace('\'', '"')));
  }

  @Test
  void aForkBeginsAtItsTime() {
    ForkSchedule forks = ForkSchedule.cancun().withPrague(10).withOsaka(20);

    assertEquals(
        List.of(Fork.CANCUN, Fork.PRAGUE, Fork.PRAGUE, Fork.OSAKA),
        LongStream.of(9, 10, 19, 20).mapToObj(forks::at).toList());
    assertEquals("Cancun, Prague from 10, Osaka from 20", forks.toString());
    assertEquals(Fork.CANCUN, ForkSchedule.cancun().at(Long.MAX_VALUE));
  }

  @Test
  void namesHaveAnyCaseAndNullMeansNever() throws IOException {
    assertEquals(
        "Cancun, Prague from 7",
        read("{'alloc': {'a': [1]}, 'config': {'CancunTime': 0, 'praguetime': 7, 'osakaTime': null}}")
            .toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"16", "'16'", "'016'", "'0x10'", "'0X0010'"})
  void cancunMayBeginAtTheGenesisTimestampOrLater(String timestamp) throws IOException {
    String start = "{'timestamp': " + timestamp + ", 'config': {'cancunTime': ";

    assertEquals("Cancun", read(start + "16}}").toString());
    assertEquals("Cancun from 17", read(start + "17}}").toString());
  }

  @Test
  void anInvalidFileIsNamedWithItsFault() {
    Map.of(
            "", "exactly one JSON value",
            "{\n'config': }", "not valid JSON at line 2",
            "[]", "must be an object",
            "{}", "'config' is missing",
            "{'config': {}}", "Cancun must be active",
            "{'config': {'cancunTime': '0'}}", "'cancunTime' must be a whole number",
            "{'config': {'cancunTime': 0, 'pragueTime': -1}}", "Prague is negative",
            "{'config': {'cancunTime': 0, 'osakaTime': 5}}",
                "Prague must begin at that time or earlier",
            "{'config': {'cancunTime': 1}, 'timestamp': 'now'}",
                "'timestamp' must be a decimal or hexadecimal number")
        .forEach((json, fault) ->
            assertContains(
                "genesis.json", assertFails(EngineException.class, fault, () -> read(json))));
  }
}
