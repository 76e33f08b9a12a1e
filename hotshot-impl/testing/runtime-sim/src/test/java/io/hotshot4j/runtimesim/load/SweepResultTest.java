package io.hotshot4j.runtimesim.load;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SweepResultTest {
  @ParameterizedTest
  @CsvSource({
    "PASS, 1 PASS p50=1200 p99=5000 stall=7000, 4 members, ''",
    "PASS, 1 PASS p50=1201 p99=5000 stall=7000, 4 members, over twice as slow",
    "PASS, 1 PASS p50=1200 p99=5001 stall=7000, 4 members, over twice as slow",
    "FAIL, 1 FAIL p50=1200 p99=5000 stall=7001, 4 members, over twice as slow",
    "PASS, 1 FAIL p50=100 p99=2000 stall=3000, 4 members, no longer passes",
    "FAIL, 1 FAIL p50=100 p99=2000 stall=3000, 4 members, ''",
    "FAIL, 1 PASS p50=1 p99=2 stall=3, 4 members, ''",
    "PASS, 2 PASS p50=100 p99=2000 stall=3000, 4 members, another scenario",
    "PASS, 1 PASS p50=100 p99=2000 stall=3000, 7 members, another scenario"
  })
  void comparesALineWithTheRecordedOne(String before, String now, String scenario, String verdict) {
    var recorded =
        new SweepResult(1, before.equals("PASS"), 100, 2_000, 3_000, false, true, "4 members");
    String line = now + " readyInStall=false endsReady=true | " + scenario;
    assertEquals(line, SweepResult.parse(line).toString());
    assertEquals(verdict, SweepResult.parse(line).regressionFrom(recorded).orElse(""));
  }
}
