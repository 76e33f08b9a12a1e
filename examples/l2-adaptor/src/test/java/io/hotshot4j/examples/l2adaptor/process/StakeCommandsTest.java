package io.hotshot4j.examples.l2adaptor.process;

import static io.hotshot4j.program.internal.cli.ProgramNames.SEQUENCER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.program.internal.commands.StakesProgram;
import io.hotshot4j.settlement.LightClient;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.settlement.StakeTable;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A staker with a home and a provider goes through all {@code stake} commands, on anvil. */
@Tag("slow")
class StakeCommandsTest {
  private static final String PAYER = "test ".repeat(11) + "junk";
  private static final String ACCOUNT = StakeTable.accountOf(PAYER);

  private final Map<String, String> environment = new HashMap<>();

  @Test
  void eachCommandSaysWhatComesNext(@TempDir Path directory) throws Exception {
    assumeTrue(Programs.present(), Programs.MISSING);
    Genesis genesis = Settlement.genesisWithoutL1(List.of(Seat.of(Ed25519.insecureKeyPair(1))));
    NodeHome node = NodeHome.of(directory.resolve("node"));
    String member = StakeTable.addressOf(node.key());
    node.store(genesis);
    String[] home = {"--home", node.path().toString()};
    try (Anvil l1 = Anvils.with(Anvil.FINAL_AT_ONCE)) {
      String deploy =
          "deploy --minimum 1 --floor 4 --claim-delay 2d --light-client "
              + LightClient.deploy(l1.url(), PAYER, genesis);
      environment.put("ESPRESSO_SEQUENCER_L1_PROVIDER", l1.url().toString());
      run(1, "together with a bridge", deploy);
      run(1, "give either", deploy + " --open --admitter " + ACCOUNT);
      run(1, "--payer-file or ESPRESSO_STAKE_PAYER", deploy + " --open");
      Path secret = Files.writeString(directory.resolve("payer"), PAYER + "\n");
      run(0, "together with a bridge", deploy + " --open --payer-file", secret.toString());
      environment.put("ESPRESSO_STAKE_PAYER", PAYER);
      String created = run(0, "stake admit", deploy + " --admitter " + ACCOUNT);
      environment.put("ESPRESSO_SEQUENCER_STAKE_TABLE", created.strip().split(" ")[1]);

      run(0, "at most 1.333332 ether together", deploy + " --admitter " + ACCOUNT);
      run(0, "may stake 1.3 ether", "admit --limit 1.3 --account " + ACCOUNT);
      run(1, "with --accept-takeover", "admit --limit 1.5 --account " + ACCOUNT);
      run(0, "may stake 1.5 ether", "admit --accept-takeover --limit 1.5 --account " + ACCOUNT);
      run(2, "not an amount of ether", "register --stake 1e9", home);
      run(1, "give the member's key", "register --stake 1.5 --home", directory.toString());
      run(1, "add --trust-light-client", "register --stake 1.5", home);
      run(0, "registered " + member, "register --stake 1.5 --trust-light-client", home);
      run(0, "1.5 ether new", "list");
      run(
          0,
          "registered",
          "register --stake 1.5 --trust-light-client --url http://a.example",
          home);
      environment.remove("ESPRESSO_STAKE_PAYER");
      String[] call =
          run(
                  0,
                  "Nothing has been sent",
                  "admit --print-call --accept-takeover --limit 2 --account " + ACCOUNT)
              .split("\\s+", -1);
      l1.transact(call[1], Bytes.ofHex(call[5]));
      environment.put("ESPRESSO_STAKE_PAYER", PAYER);
      run(0, "registered", "register --stake 2 --trust-light-client", home);
      run(0, "2 ether new http://a.example", "list");
      run(0, "at least 4 seats and 4 ether", "seal");
      run(0, "2 ether sealed", "list");
      run(0, "can be claimed 48h after the next seal", "leave", home);
      run(0, "keep its key", "leave", home);
      pass(l1);
      run(0, "seats 0", "seal");
      run(0, "can be claimed from", "list --member " + member);
      run(1, "try again then", "claim", home);
      pass(l1);
      run(0, "paid 2 ether to " + ACCOUNT, "claim", home);
    }
  }

  private static void pass(Anvil l1) throws Exception {
    l1.call("evm_increaseTime", 3 * 86_400);
    l1.call("evm_mine");
  }

  /** Returns the standard output. */
  private String run(int status, String expected, String command, String... more) {
    List<String> arguments = new ArrayList<>(List.of(command.split(" ")));
    arguments.addAll(List.of(more));
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int code =
        StakesProgram.run(
            SEQUENCER,
            arguments,
            environment,
            it -> it.setOut(new PrintWriter(out)).setErr(new PrintWriter(err)));
    String said = out + "" + err;
    assertEquals(status, code, said);
    assertTrue(said.contains(expected), said);
    assertFalse(said.contains("junk") || said.contains("\tat "), said);
    return out.toString();
  }
}
