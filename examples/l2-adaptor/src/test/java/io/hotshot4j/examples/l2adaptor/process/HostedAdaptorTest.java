package io.hotshot4j.examples.l2adaptor.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.examples.contracts.Tools;
import io.hotshot4j.examples.l2adaptor.Wallet;
import io.hotshot4j.examples.l2adaptor.cli.L2AdaptorProgram;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.HostedProvider;
import io.hotshot4j.harness.Program;
import io.hotshot4j.harness.ProxyProvider;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.settlement.StakeTable;
import io.hotshot4j.testkit.FreePorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A sequencer, an adaptor and their commands reach L1 only through one {@link HostedProvider}. */
@Tag("slow")
class HostedAdaptorTest {
  private static final String MNEMONIC = "ESPRESSO_ZKEVM_SEQUENCER_MNEMONIC";
  private static final String USER = "abandon ".repeat(11) + "about";

  @Test
  void aForcedTransactionIsSentOnceExecutedAndSettled(@TempDir Path directory) throws Exception {
    assumeTrue(Programs.present(), Programs.MISSING);
    try (HostedProvider l1 = HostedProvider.start(Tools.anvil(Program.tools()));
        Anvil l2 = Anvils.rollup(Wallet.CHAIN);
        MeshNode node = new MeshNode(directory.resolve("node"), false)) {
      l1.anvil().fund(StakeTable.accountOf(USER));
      Genesis genesis = Settlement.genesisWithoutL1(List.of(Seat.of(node.key)));
      Path file = Files.writeString(directory.resolve("genesis.json"), GenesisFile.format(genesis));
      node.found(file, List.of(node));
      l1.await("the sequencer is ready", node.api::isReady);
      String provider = "--l1-provider=" + l1.url();
      String network = " %s --sequencer-url=%s".formatted(provider, node.api.url());
      String deployed = run("deploy", "--namespace=" + Wallet.CHAIN + network);
      String rollup = address("rollup", deployed);
      String inbox =
          address(
              "inbox",
              run(
                  "deploy-inbox",
                  "--step=1 --light-client=" + address("light client", deployed) + network));
      node.start(file, List.of(node), List.of(provider, "--l1-inbox=" + inbox));
      l1.await(
          "it follows the inbox",
          () -> node.api.required("/v0/status/l1").path("position").isObject());

      SignedTransaction transfer = new Wallet(3).transfer(0);
      l1.spikeAfterNextTransaction();
      run("force", "--wait=2m --l1-inbox=" + inbox + " 0x" + transfer.encoded().toHex() + network);
      long height = node.api.height().orElseThrow();
      l1.finalizeBeyondStates();

      String options =
          "--host=127.0.0.1 --port=%s --genesis=%s --l2-provider=%s --rollup-address=%s --l1-inbox=%s --batch-interval=3s"
              .formatted(FreePorts.next(), genesis.hash(), l2.url(), rollup, inbox);
      List<String> command = new ArrayList<>(List.of((options + network).split(" ")));
      command.add(0, Program.launchers().resolve("l2-adaptor").toString());
      command.add("--storage=" + directory.resolve("adaptor"));
      Program adaptor = new Program("adaptor", directory.resolve("adaptor.log"), command);
      try (adaptor) {
        adaptor.start(Map.of(MNEMONIC, Anvil.MNEMONIC));
        l1.await(
            "it is executed",
            () -> l2.call("eth_getTransactionReceipt", transfer.hash()).isObject());
        l1.await("its block is settled", () -> read(l1, rollup, "sequencedUntil()") >= height);
        l1.await("its delivery is confirmed", () -> read(l1, inbox, "next()") == 1);
      } finally {
        System.out.println(adaptor.tail());
      }
      assertEquals(1, read(l1, inbox, "count()"));
      assertFalse(adaptor.log().contains(ProxyProvider.API_KEY));
      l1.awaitAllTroubles();
    }
  }

  private static long read(HostedProvider l1, String contract, String function) throws IOException {
    Map<String, String> call = l1.anvil().request(contract, AbiWriter.selector(function), 0);
    return l1.anvil().rpc().call("eth_call", call, "latest").counter();
  }

  private static String run(String name, String options) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    int status =
        L2AdaptorProgram.subcommand(name, Map.of(MNEMONIC, USER))
            .orElseThrow()
            .setOut(out)
            .setErr(out)
            .execute(options.split(" "));
    assertEquals(0, status, text::toString);
    assertFalse(text.toString().contains(ProxyProvider.API_KEY), text::toString);
    return text.toString();
  }

  private static String address(String label, String output) {
    Matcher line = Pattern.compile("(?m)^" + label + " (0x\\w+)").matcher(output);
    assertTrue(line.find(), output);
    return line.group(1);
  }
}
