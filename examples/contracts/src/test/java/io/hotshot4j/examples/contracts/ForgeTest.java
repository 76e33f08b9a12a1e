package io.hotshot4j.examples.contracts;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.support.internal.file.NpmPackageInstaller;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The contracts do what their own tests say, and what is committed is what they compile to. */
@Tag("slow")
class ForgeTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Path TARGET = Path.of("target").toAbsolutePath();
  static final Path COMMITTED = Path.of("src/main/resources/io/hotshot4j/examples/contracts");
  static final Path PUBLISHED =
      Path.of(
          "../../hotshot-impl/rollups/settlement/src/main/resources/io/hotshot4j/settlement/internal/l1");

  @Test
  void contractsPassTheirTestsAndAreTheCommittedOnes() throws Exception {
    Path npm = NodeJs.assumeNpm();
    String platform = System.getProperty("os.name") + " " + System.getProperty("os.arch");
    assumeTrue(
        platform.equals("Linux amd64"),
        "the contracts are compiled and tested on Linux amd64, this is " + platform);
    NpmPackageInstaller packages =
        new NpmPackageInstaller(TARGET.resolve("tools"), npm, Tools.class);
    packages.install(true);
    Path forge = Tools.program(packages.modules(), "forge").orElseThrow();

    TransactionVectors.write(TARGET.resolve("vectors/transactions.txt"));
    StateProofVectors.write(TARGET.resolve("vectors/state-proofs.txt"));
    run(List.of(forge.toString(), "test"));
    assertAll(
        () -> assertIsCommitted("LightClient", PUBLISHED),
        () -> assertIsCommitted("Inbox", PUBLISHED),
        () -> assertIsCommitted("Bridge", PUBLISHED),
        () -> assertIsCommitted("StateBridge", PUBLISHED),
        () -> assertIsCommitted("StakeTable", PUBLISHED),
        () -> assertIsCommitted("Balances", Path.of("src/test/vectors")),
        () -> assertIsCommitted("Rollup", COMMITTED),
        () -> assertIsCommitted("Witness", COMMITTED),
        () ->
            assertIsCommitted(
                "Rollup",
                Path.of(
                    "../../hotshot-impl/rollups/adaptor/src/main/resources/io/hotshot4j/adaptor")),
        () -> assertIsCommitted("ExecutionBlocks", COMMITTED));
  }

  private static void run(List<String> command) throws IOException, InterruptedException {
    Path log = TARGET.resolve("forge.log");
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
    // Forge keeps files of its own there.
    builder.environment().put("HOME", TARGET.toString());
    Process process = builder.start();
    try {
      process.getOutputStream().close();
      int code = process.waitFor();
      String said = Files.readString(log);
      assertEquals(0, code, () -> String.join(" ", command) + "\n" + said);
      assertTrue(said.contains("tests passed"), said);
    } finally {
      process.destroy();
    }
  }

  private static void assertIsCommitted(String contract, Path directory) throws IOException {
    String file = contract + ".json";
    JsonNode compiled =
        JSON.readTree(TARGET.resolve("forge/out/" + contract + ".sol/" + file).toFile());
    List<String> abi = new ArrayList<>();
    for (JsonNode entry : compiled.required("abi")) {
      abi.add("    " + entry);
    }
    String bytecode = compiled.required("bytecode").required("object").stringValue();
    String text =
        "{\n  \"abi\": [\n%s\n  ],\n  \"bytecode\": \"%s\"\n}\n"
            .formatted(String.join(",\n", abi), bytecode);
    Path written = Files.createDirectories(TARGET.resolve("compiled")).resolve(file);
    Files.writeString(written, text);
    Path committed = directory.resolve(file);
    assertTrue(
        Files.exists(committed) && Files.readString(committed).equals(text),
        committed + " is not what the sources compile to; copy " + written + " there");
  }
}
