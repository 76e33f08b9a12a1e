package io.hotshot4j.examples.l2adaptor.process;

import static io.hotshot4j.program.internal.cli.ProgramNames.SEQUENCER;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.PaysOnce;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.program.internal.commands.StakesProgram;
import io.hotshot4j.settlement.LightClient;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.settlement.StakeTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/**
 * Whichever request fails, a {@code stake} command pays once or names the hash. The commands print
 * the exceptions of {@link StakeTable}, so this also covers its methods.
 */
@Tag("slow")
class StakePaymentsTest {
  private static final String PAYER = "11".repeat(32);
  private static final String ACCOUNT = StakeTable.accountOf(PAYER);

  private final Map<String, String> environment =
      new HashMap<>(Map.of("ESPRESSO_STAKE_PAYER", PAYER));

  @TempDir Path journals;
  private int commands;

  @Test
  void eachCommandPaysOnceOrNamesTheHash(@TempDir Path directory) throws Exception {
    assumeTrue(Programs.present(), Programs.MISSING);
    Genesis genesis = Settlement.genesisWithoutL1(List.of(Seat.of(Ed25519.insecureKeyPair(1))));
    NodeHome node = NodeHome.of(directory.resolve("node"));
    node.key();
    node.store(genesis);
    String home = "--home=" + node.path();
    try (Anvil l1 = Anvils.with()) {
      l1.fund(ACCOUNT);
      environment.put("ESPRESSO_SEQUENCER_L1_PROVIDER", l1.url().toString());
      String lightClient = "--light-client=" + LightClient.deploy(l1.url(), PAYER, genesis);
      String table =
          check(l1, "deploy", "--minimum=1", "--floor=9", "--admitter=" + ACCOUNT, lightClient);
      environment.put("ESPRESSO_SEQUENCER_STAKE_TABLE", table.strip().split(" ", -1)[1]);
      check(l1, "admit", "--limit=2", "--account=" + ACCOUNT);
      check(l1, "register", "--stake=1", "--trust-light-client", home);
      check(l1, "leave", home);
      check(l1, "seal");
      l1.call("evm_increaseTime", 8 * 86_400);
      l1.mine(1);
      check(l1, "claim", home);
    }
  }

  private String check(Anvil l1, String name, String... options) throws Exception {
    return PaysOnce.check(
        l1,
        client -> {
          CommandLine program =
              StakesProgram.commandLine(SEQUENCER, name, environment, _ -> client).orElseThrow();
          StringWriter out = new StringWriter();
          StringWriter err = new StringWriter();
          // Each run begins anew, because the chain has been reset.
          String journal = "--journal=" + journals.resolve("run" + ++commands);
          String[] arguments =
              Stream.concat(Stream.of(options), Stream.of(journal)).toArray(String[]::new);
          if (program.setOut(new PrintWriter(out)).setErr(new PrintWriter(err)).execute(arguments)
              != 0) {
            throw new IOException(err.toString());
          }
          return out.toString();
        });
  }
}
