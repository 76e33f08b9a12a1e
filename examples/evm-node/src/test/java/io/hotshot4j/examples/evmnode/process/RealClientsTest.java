package io.hotshot4j.examples.evmnode.process;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.examples.evmnode.demo.Chain;
import io.hotshot4j.examples.evmnode.demo.EvmDemo;
import io.hotshot4j.examples.evmnode.demo.Wallet;
import io.hotshot4j.examples.evmnode.demo.Workspace;
import io.hotshot4j.examples.evmnode.drill.Drill;
import io.hotshot4j.examples.sequencer.demo.Demo;
import io.hotshot4j.harness.ProcessNetwork;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The demo and a short drill on its chain, with EthereumJS, viem and ethers. */
@Tag("slow")
class RealClientsTest {
  @TempDir private Path directory;

  @Test
  void transactionsBecomeFinalOnAllClientsDespiteKills() {
    assumeTrue(
        Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
            .anyMatch(entry -> Files.isExecutable(Path.of(entry, "npm"))),
        "npm is not on the PATH; install Node.js 20 or later for this test");
    Path bin = Path.of("..", "bin").toAbsolutePath();
    StringWriter out = new StringWriter();
    Demo demo = new Demo(bin, directory, new PrintWriter(out));
    try {
      Chain chain =
          EvmDemo.up(
              Workspace.prepare(
                  demo,
                  bin,
                  Path.of("target", "evm-tools"),
                  directory.resolve("chain"),
                  Optional.of(ProcessNetwork.firstOfFreePorts(Workspace.PORT_COUNT))));
      try (Wallet wallet = chain.openWallet()) {
        Drill drill = new Drill(chain, wallet);
        // The pace depends on the machine, so only evm-drill checks it.
        drill.steady(2, Long.MAX_VALUE);
        drill.verify();
      }
      demo.status();
    } finally {
      demo.down();
      System.out.print(out);
    }
    for (String line :
        List.of(
            "  transaction +0x\\p{XDigit}{64}, sent to client 4",
            "  EVM block +\\d+, built by member [1-4]",
            "  HotShot block +height \\d+, view \\d+; decided by [34] votes in view \\d+",
            "  finalized +\\d{1,6} ms after eth_sendRawTransaction",
            "client 3 is back and has caught up",
            "member 4 is back and has caught up",
            "on all 4 clients, count\\(\\) is 2 and the recipient has 1 wei",
            "  chain id +902",
            "blocks 1 to \\d+ have the decided hash and state root on all 4 clients.*",
            "member-4 .* block height \\d+",
            "stopped 8 processes")) {
      assertTrue(out.toString().lines().anyMatch(each -> each.matches(line)), line + "\n" + out);
    }
  }
}
