package io.hotshot4j.examples.evmnode.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.engine.Fork;
import io.hotshot4j.engine.ForkSchedule;
import io.hotshot4j.harness.GuideCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The commands and the genesis in the guides. Besu and Geth themselves are not run. */
class GuideChainTest {
  @Test
  void everyCallOfTheNodeIsParsed() throws Exception {
    for (List<String> call :
        GuideCommands.of("evm-node", "rollups/evm.md", "rollups/evm-operations.md")) {
      UnaryOperator<CommandLine> onlyParse =
          program ->
              program.setExecutionStrategy(_ -> {
                if (program.getCommand() instanceof EvmNodeProgram) {
                  NodeOptions.PROGRAM.requireNoRefusedOption(program);
                }
                return 0;
              });
      assertEquals(0, EvmNodeProgram.run(call, Map.of(), onlyParse), call::toString);
    }
  }

  @Test
  void theDemoTakesItsOptions() throws Exception {
    for (List<String> call : GuideCommands.of("demo", "rollups/evm.md")) {
      new CommandLine(new EvmDemoProgram()).parseArgs(call.toArray(String[]::new));
    }
  }

  @Test
  void theGenesisIsOnPragueWithItsRequestContracts(@TempDir Path directory) throws IOException {
    JsonNode genesis = genesis();
    Path file = Files.writeString(directory.resolve("genesis"), genesis.toString());
    assertEquals(Fork.PRAGUE, ForkSchedule.read(file).at(0));
    for (String kind : List.of("withdrawal", "consolidation")) {
      String address = genesis.at("/config/" + kind + "RequestContractAddress").asString("");
      assertEquals("0x00", genesis.at("/alloc/" + address + "/code").asString(), kind);
    }
  }

  @Test
  void theQbftChainIsOnPragueAfterItsAnchor(@TempDir Path directory) throws IOException {
    String genesis = "{" + json("rollups/evm-operations.md") + "}";
    Path file = Files.writeString(directory.resolve("genesis"), genesis);
    assertEquals(Fork.PRAGUE, ForkSchedule.read(file).at(1798562507));
  }

  @ParameterizedTest
  @CsvSource({
    "geth, --miner.gaslimit=, --authrpc.jwtsecret=jwt.hex, --syncmode=full",
    "besu, --target-gas-limit=, --engine-jwt-secret=jwt.hex, --sync-mode=FULL"
  })
  void aClientFitsTheGenesisAndTheNode(String client, String target, String secret, String sync)
      throws Exception {
    List<String> words =
        GuideCommands.of(client, "rollups/evm.md").stream().flatMap(List::stream).toList();
    long limit = Long.decode(genesis().path("gasLimit").asString(""));
    assertTrue(words.containsAll(List.of(target + limit, secret, sync)), words::toString);
  }

  private static JsonNode genesis() throws IOException {
    return new ObjectMapper().readTree(json("rollups/evm.md"));
  }

  private static String json(String page) throws IOException {
    return page(page).split("```json\n", 2)[1].split("```", 2)[0];
  }

  static String page(String name) throws IOException {
    return Files.readString(Path.of("../../doc", name));
  }
}
