package io.hotshot4j.examples.l2adaptor.process;

import static io.hotshot4j.harness.RequestFailure.Kind.LOST;
import static io.hotshot4j.harness.RequestFailure.Kind.LOST_THEN_OUTAGE;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.Payer;
import io.hotshot4j.examples.l2adaptor.Wallet;
import io.hotshot4j.examples.l2adaptor.cli.L2AdaptorProgram;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.PaysOnce;
import io.hotshot4j.program.internal.cli.Subcommand;
import io.hotshot4j.settlement.Ethereum;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Each command meets a failure of each of its requests to L1. */
@Tag("slow")
class FailedRequestsTest {
  private static final String SECRET = "11".repeat(32);

  private final Map<String, String> variables = new HashMap<>();

  @TempDir Path journals;
  private int commands;

  @Test
  void eachCommandPaysOnceOrNamesTheHash(@TempDir Path directory) throws Exception {
    assumeTrue(Programs.present(), Programs.MISSING);
    try (Anvil l1 = Anvils.with()) {
      String payer = Payer.of(SECRET).requireKey().address().toString();
      l1.fund(payer);
      variables.put("ESPRESSO_ZKEVM_SEQUENCER_MNEMONIC", SECRET);
      variables.put("ESPRESSO_ZKEVM_L1_PROVIDER", l1.url().toString());
      check(l1, 1, "inbox", "deploy-inbox --genesis 0x" + "22".repeat(32));
      l1.call("evm_setAutomine", true);
      String rollup;
      try (HotshotNetwork hotshot = HotshotNetwork.single(directory, Availability.ALL)) {
        rollup = checkWithNetwork(l1, hotshot);
      }
      check(l1, 1, "proposed", "operator --propose " + payer + " --rollup-address " + rollup);
    }
  }

  /** Returns a rollup of phase 1. */
  private String checkWithNetwork(Anvil l1, HotshotNetwork hotshot) throws Exception {
    variables.put("ESPRESSO_ZKEVM_GENESIS", hotshot.genesis().hash().toString());
    variables.put("ESPRESSO_SEQUENCER_URL", hotshot.address(0).toString());
    String inbox = run("inbox", "deploy-inbox", L1Client.open(List.of(l1.url())));
    String rollup = check(l1, 1, "rollup", "deploy --phase 1 --namespace 901");
    check(l1, 0, "The rollup has", "upgrade --yes --rollup-address " + rollup);

    l1.mine(70);
    hotshot.follow(
        0, Ethereum.builder(List.of(l1.url())).inbox(inbox).pollInterval(Duration.ofMillis(250)));
    Eventually.until("a batch", () -> hotshot.node(0).gateway().l1Position().isPresent());
    variables.put("ESPRESSO_SEQUENCER_URL", hotshot.address(0).toString());
    String transfer = new Wallet(3).transfer(0).encoded().toHex();
    check(l1, 1, "sent as message", "force --wait 0s --l1-inbox " + inbox + " " + transfer);
    return rollup;
  }

  private String check(Anvil l1, int transactions, String label, String command) throws Exception {
    return PaysOnce.check(
        l1, transactions, failing -> run(label, command, failing), LOST, LOST_THEN_OUTAGE);
  }

  /** Returns the word after a label, or throws all output if the command fails. */
  private String run(String label, String command, L1Client l1) throws IOException {
    // Each run begins anew, because the chain has been reset.
    List<String> arguments = new ArrayList<>(List.of(command.split(" ")));
    if (!command.startsWith("upgrade")) {
      arguments.add("--journal=" + journals.resolve("run" + ++commands));
    }
    String[] words = arguments.toArray(String[]::new);
    CommandLine program = L2AdaptorProgram.subcommand(words[0], variables).orElseThrow();
    program.<Subcommand>getCommand().runIn(l1.scheduler(), _ -> l1);
    StringWriter output = new StringWriter();
    PrintWriter both = new PrintWriter(output);
    program.setOut(both).setErr(both);
    if (program.execute(Arrays.copyOfRange(words, 1, words.length)) != 0) {
      throw new IOException(output.toString());
    }
    return output.toString().split("(?m)^" + label + " ", 2)[1].split("\\s", 2)[0];
  }
}
