package io.hotshot4j.bench.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

@Tag("slow")
class TrafficTableTest {
  @Test
  void aRowTellsWhatABlockCosts() {
    VirtualNetwork network = new VirtualNetwork(4, 10, 100, new VirtualNetwork.Probe() {});
    network.runToHeight(8);
    TrafficRow row = TrafficRow.of(network, 4, 6);
    assertEquals(4, row.nodes());
    assertEquals(3 + 3 + 12, row.frames());
    assertTrue(row.certificateBytes() > 3 * 64 && row.certificateBytes() < row.proposalBytes());
    assertTrue(row.payloadBytes() > 10 * 100 && row.relayedUplink() > row.payloadBytes());
    assertEquals(3 * row.relayedUplink(), row.meshUplink(), 1e-6);
    assertTrue(row.markdown().startsWith("| 4 | "), row::markdown);
    assertEquals(
        TrafficRow.HEAD.lines().findFirst().orElseThrow().chars().filter(c -> c == '|').count(),
        row.markdown().chars().filter(c -> c == '|').count());
  }

  @Test
  void twoRunsAreTheSame() {
    assertEquals(timeOfARun(), timeOfARun());
  }

  private static Duration timeOfARun() {
    VirtualNetwork network = new VirtualNetwork(7, 10, 100, new VirtualNetwork.Probe() {});
    network.runToHeight(5);
    return network.time();
  }

  @Test
  void wrongArgumentsAreNamed() {
    assertTrue(refusal("--nodes", "4,0").contains("--nodes must be between 1 and 4096, but is 0"));
    assertTrue(
        refusal("--payload", "11").contains("--payload must be between 12 and 1024, but is 11"));
    assertTrue(
        refusal("--transactions", "0")
            .contains("--transactions must be between 1 and 4000, but is 0"));
    assertTrue(refusal("--views", "0").contains("--views must be between 1 and 1000, but is 0"));
  }

  private static String refusal(String... arguments) {
    StringWriter errors = new StringWriter();
    CommandLine command = new CommandLine(new TrafficTable()).setErr(new PrintWriter(errors, true));
    assertNotEquals(0, command.execute(arguments));
    return errors.toString();
  }
}
