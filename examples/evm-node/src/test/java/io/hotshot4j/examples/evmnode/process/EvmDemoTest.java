package io.hotshot4j.examples.evmnode.process;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.examples.evmnode.demo.Workspace;
import io.hotshot4j.harness.DemoLauncher;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs both forms of {@code examples/demo --evm}, with EthereumJS, viem and ethers. */
@Tag("slow")
@Timeout(900)
class EvmDemoTest {
  private static final Pattern EXPORT = Pattern.compile("export (\\w+)=(.*)");

  private final String port = " --port " + ProcessNetwork.firstOfFreePorts(Workspace.PORT_COUNT);
  private DemoLauncher launcher;

  @BeforeEach
  void open(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
    launcher = new DemoLauncher(directory);
    assumeTrue(Program.isInstalled("npm"), "npm is not on the PATH; install Node.js 26 or later");
  }

  @AfterEach
  void close() {
    launcher.close();
  }

  @Test
  void transactionsBecomeFinalOnAllClientsDespiteKills() {
    assertLines(
        launcher.startUntil("--evm --background" + port, "stop the demo with").awaitSuccess().log(),
        "  transaction +0x\\p{XDigit}{64}, sent to client 4",
        "  EVM block +\\d+, built by member [1-4]",
        "  HotShot block +height \\d+, view \\d+; decided by [34] (commit )?votes in view \\d+",
        "  HotShot block .* commit votes .*",
        "  finalized +\\d{1,6} ms after eth_sendRawTransaction",
        "client 3 is back and has caught up",
        "member 4 is back and has caught up",
        "on all 4 clients, count\\(\\) is 2 and the recipient has 1 wei",
        "  chain id +902");
    assertLines(launcher.run("status"), "member-4 .* block height \\d+");
    assertLines(launcher.run("down"), "stopped 8 processes");
  }

  @Test
  void etherCrossesTheBridgeAndTheJarDepositsWithThePrintedVariables() {
    String output = launcher.startUntil("--evm --bridge" + port, "press Ctrl-C").log();
    assertLines(output, " +Bob +10.9\\d+ on L1, 0.9\\d+ on the EVM chain");

    var deposit =
        new ProcessBuilder(Program.java("-jar", "target/hotshot-evm-node.jar", "deposit", "1"));
    EXPORT
        .matcher(output)
        .results()
        .forEach(it -> deposit.environment().put(it.group(1), it.group(2)));
    assertLines(Program.run(deposit), "delivered as message 2");
  }

  private static void assertLines(String output, String... patterns) {
    for (String pattern : patterns) {
      assertTrue(output.lines().anyMatch(line -> line.matches(pattern)), pattern + "\n" + output);
    }
  }
}
