package io.hotshot4j.examples.evmnode.settlement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.examples.evmnode.cli.Command;
import io.hotshot4j.examples.evmnode.cli.EvmNodeProgram;
import io.hotshot4j.harness.Anvil;
import io.hotshot4j.harness.GuideCommands;
import io.hotshot4j.program.internal.cli.Programs;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SettlementOptionsTest {
  private static final String ADDRESS = "0x" + "5a".repeat(20);
  private static final String CONTRACT = "--light-client=" + ADDRESS;
  private static final String PROVIDER = "--l1-provider=http://l1.example/" + Server.API_KEY;
  private static final String PAYER = "--sequencer-mnemonic=" + Anvil.MNEMONIC;

  @Test
  void byDefaultANodeNeitherPostsNorWaitsForL1() {
    assertNull(parsed(Map.of()).lightClient);
    SettlementArguments settings = parsed(Map.of(), CONTRACT, PROVIDER);
    assertFalse(settings.finalizes());
    assertEquals(Optional.empty(), settings.l1.mnemonic());
    assertNull(settings.interval);
  }

  @Test
  void everyOptionHasAVariable() {
    SettlementArguments settings =
        parsed(
            Map.of(
                "ESPRESSO_SEQUENCER_LIGHT_CLIENT",
                ADDRESS,
                "ESPRESSO_SEQUENCER_FINALIZED",
                "settled",
                "ESPRESSO_SEQUENCER_URL",
                "http://a.example,http://b.example",
                "ESPRESSO_ZKEVM_L1_PROVIDER",
                "http://l1.example",
                "ESPRESSO_ZKEVM_SEQUENCER_MNEMONIC",
                Anvil.MNEMONIC,
                "ESPRESSO_ZKEVM_BATCH_INTERVAL",
                "7s",
                "ESPRESSO_ZKEVM_GAS_PER_DAY",
                "8",
                "ESPRESSO_ZKEVM_MAX_GAS_PRICE",
                "9"));
    List<URI> providers = List.of(URI.create("http://l1.example"));
    assertEquals(providers, settings.providers());
    assertEquals(
        providers,
        parsed(Map.of("ESPRESSO_SEQUENCER_L1_PROVIDER", "http://l1.example"), CONTRACT)
            .providers());
    assertEquals(Duration.ofSeconds(7), settings.interval);
    assertEquals(EthereumAddress.parse(ADDRESS), settings.lightClient);
    assertEquals(8, settings.gas.gasPerDay());
    assertEquals(9_000_000_000L, settings.gas.maxGasPrice());
    assertTrue(settings.finalizes());
    assertTrue(settings.l1.mnemonic().isPresent());
    assertEquals(2, settings.members.size());
    assertFalse(settings.toString().contains("l1.example"), settings.toString());
    assertFalse(settings.toString().contains("a.example"), settings.toString());
    assertFalse(settings.toString().contains("junk"), settings.toString());
    assertEquals(List.of(), parsed(Map.of(), CONTRACT, PROVIDER, PAYER).members);
  }

  @Test
  void anErrorNamesWhatIsMissingOrAllowed() {
    assertRefused("--finalized settled requires --light-client", "--finalized=settled");
    assertRefused("--l1-provider requires --light-client", PROVIDER);
    assertRefused("--sequencer-mnemonic requires --light-client", PAYER);
    assertRefused("--light-client requires --l1-provider", CONTRACT);
    assertRefused("is not decided or settled", "--finalized=safe");
    assertRefused("--sequencer-mnemonic: ", "--sequencer-mnemonic=" + Server.API_KEY);
  }

  @ParameterizedTest
  @ValueSource(strings = {"wss://l1.example/v3/", "l1.example/v3/", "https://l1.example/v 3/"})
  void aMistypedProviderIsShownWithoutItsKey(String start) {
    assertFails(2, "l1.example/...' is not a URL", "deploy", "--eth-url=" + start + Server.API_KEY);
    assertFails(2, "must start with http", "deploy", "--l1-provider=" + start + Server.API_KEY);
  }

  @Test
  @Tag("slow")
  void theCommandsFailWithOneLine(@TempDir Path directory) throws IOException {
    String genesis = "--genesis=" + directory.resolve("absent.json");
    try (Server l1 = Server.provider(_ -> Map.of("result", "0x"))) {
      String provider = "--l1-provider=" + l1.url();
      assertFails(1, "--l1-provider is required", "deploy", genesis);
      assertFails(1, "--sequencer-mnemonic is required", "deploy", genesis, provider);
      assertFails(1, "absent.json", "deploy", genesis, provider, PAYER);
      assertFails(2, "--execution-blocks", "prove", "1", provider);
      assertFails(
          1,
          "check the contract's address",
          "prove",
          "1",
          provider,
          "--execution-blocks=" + ADDRESS,
          "--sequencer-url=" + l1.url());
    }
    // The light client's address in place of the other one.
    try (Server l1 =
        Server.provider(_ -> Map.of("error", Map.of("code", 3, "message", "execution reverted")))) {
      assertFails(
          1,
          "check --execution-blocks",
          "prove",
          "1",
          "--l1-provider=" + l1.url(),
          "--execution-blocks=" + ADDRESS,
          "--sequencer-url=" + l1.url());
    }
  }

  @Test
  void theCommandsOfTheGuideAreParsed() throws Exception {
    List<List<String>> calls = GuideCommands.of("evm-node", "rollups/settlement.md");
    assertEquals(3, calls.size());
    for (List<String> call : calls) {
      assertEquals(
          0,
          EvmNodeProgram.run(call, Map.of(), program -> program.setExecutionStrategy(_ -> 0)),
          call::toString);
    }
  }

  private static void assertFails(int exitCode, String reason, String... arguments) {
    Command result = Command.run(arguments);
    assertEquals(exitCode, result.exitCode(), result.err());
    assertEquals(1, result.err().lines().count(), result.err());
    assertExplains(reason, result.err());
  }

  private static void assertRefused(String reason, String... options) {
    assertExplains(
        reason, assertThrows(RuntimeException.class, () -> parsed(Map.of(), options)).toString());
  }

  private static void assertExplains(String reason, String message) {
    assertTrue(message.contains(reason), message);
    assertFalse(message.contains(Server.API_KEY), message);
  }

  private static SettlementArguments parsed(Map<String, String> environment, String... options) {
    SettlementArguments arguments = new SettlementArguments();
    Programs.commandLine(arguments, SettlementArguments.VARIABLES, environment).parseArgs(options);
    arguments.check(false);
    return arguments;
  }
}
