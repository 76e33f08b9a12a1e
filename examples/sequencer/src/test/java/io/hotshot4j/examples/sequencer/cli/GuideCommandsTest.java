package io.hotshot4j.examples.sequencer.cli;

import static io.hotshot4j.program.internal.cli.ProgramNames.SEQUENCER;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.examples.sequencer.Guides;
import io.hotshot4j.harness.GuideCommands;
import io.hotshot4j.program.internal.commands.KeyProgram;
import io.hotshot4j.program.internal.commands.MembersProgram;
import io.hotshot4j.program.internal.commands.StakesProgram;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Commands and files in the README and the guides, given to the programs that they are for. */
class GuideCommandsTest {
  private static final Path ROOT = Path.of("../..");

  @TempDir Path directory;

  private static CommandLine parse(CommandLine program, List<String> arguments) {
    assertDoesNotThrow(
        () -> program.parseArgs(arguments.toArray(String[]::new)), arguments::toString);
    return program;
  }

  @Test
  @Tag("slow")
  void sequencerTakesItsOptions() throws Exception {
    List<List<String>> calls = new ArrayList<>(GuideCommands.of("sequencer"));
    calls.addAll(GuideCommands.of("sequencer", "contributing/testing.md"));
    for (List<String> call : calls) {
      if (call.contains("--config")) {
        // The recipes create these files, and are run with them.
        continue;
      }
      if (call.get(0).equals("members")) {
        parse(
            MembersProgram.commandLine(SEQUENCER, call.get(1), Map.of()).orElseThrow(),
            call.subList(2, call.size()));
        continue;
      }
      StatePrograms.commandLine(
              SEQUENCER,
              call.get(0),
              Map.of(),
              InputStream.nullInputStream(),
              OutputStream.nullOutputStream())
          .ifPresentOrElse(
              program -> parse(program, call.subList(1, call.size())),
              () -> {
                // Also finds options that contradict each other.
                CommandLine program = parse(SequencerProgram.commandLine(Map.of()), call);
                Object options = program.getMixins().get("arguments");
                assertInstanceOf(SequencerArguments.class, options).network.get();
              });
    }
  }

  @Test
  @Tag("slow")
  void theOtherProgramsTakeTheirOptions() throws Exception {
    GuideCommands.of("cdn-server")
        .forEach(call -> parse(CdnServerProgram.commandLine(Map.of()), call));
    GuideCommands.of("keygen")
        .forEach(call -> parse(KeyProgram.commandLine(SEQUENCER, Map.of()), call));
    GuideCommands.of("verify")
        .forEach(call ->
            parse(VerifyProgram.commandLine(Map.of(), InputStream.nullInputStream()), call));
    // With --rollup the demo is a program of the adaptor, and is tested there.
    GuideCommands.of("demo").stream()
        .filter(call -> !call.contains("--rollup") && !call.contains("--evm"))
        .filter(call -> !call.contains("--full"))
        .forEach(call -> parse(new CommandLine(DemoProgram.class), call));
  }

  @Test
  @Tag("slow")
  void stakeTakesItsOptions() throws Exception {
    Map<String, String> environment =
        Map.of(
            "ESPRESSO_SEQUENCER_L1_PROVIDER",
            "http://127.0.0.1:1",
            "ESPRESSO_SEQUENCER_STAKE_TABLE",
            "0x" + "1".repeat(40));
    for (List<String> call : GuideCommands.of("stake")) {
      parse(
          StakesProgram.commandLine(SEQUENCER, call.get(0), environment).orElseThrow(),
          call.subList(1, call.size()));
    }
  }

  @Test
  @Tag("slow")
  void prometheusTakesItsConfiguration() throws Exception {
    Files.copy(ROOT.resolve("examples/monitoring/alerts.yml"), directory.resolve("alerts.yml"));
    Files.writeString(
        directory.resolve("prometheus.yml"), Guides.block("reference/monitoring.md", "yaml"));
    Guides.run(directory, "promtool", List.of("check", "config", "prometheus.yml"));
  }

  /** In a temporary directory, to which absolute paths are moved. */
  @Test
  @Tag("slow")
  void toolsForFilesAndKeysRun() throws Exception {
    String authority =
        "req -x509 -newkey rsa:2048 -nodes -subj /CN=test -keyout ca.key -out ca.pem";
    Guides.run(directory, "openssl", List.of(authority.split(" ")));
    for (String tool : List.of("mkdir", "openssl", "keytool")) {
      for (List<String> call : new LinkedHashSet<>(GuideCommands.of(tool))) {
        Guides.run(
            directory, tool, call.stream().map(word -> word.replaceFirst("^/+", "")).toList());
      }
    }
  }

  /** With --version Maven parses its options and builds nothing. */
  @Test
  @Tag("slow")
  void mavenTakesItsOptionsAndWhatTheyNameExists() throws Exception {
    for (List<String> call : GuideCommands.of("mvn")) {
      Path project = Files.createDirectories(directory.resolve("hotshot4j"));
      Guides.run(project, "mvn", Stream.concat(Stream.of("--version"), call.stream()).toList());
      Path module = ROOT.resolve(call.contains("-pl") ? call.get(call.indexOf("-pl") + 1) : "");
      assertTrue(Files.exists(module.resolve("pom.xml")), call::toString);
      for (String word : call) {
        if (word.startsWith("-Dtest=")) {
          try (Stream<Path> files = Files.walk(module.resolve("src/test"))) {
            assertTrue(files.anyMatch(file -> file.endsWith(word.split("=")[1] + ".java")), word);
          }
        }
      }
    }
  }

  @Test
  @Tag("slow")
  void javaIsCalledAsTheTestOfThePublishedJarsCallsIt() throws Exception {
    List<String> executed =
        Files.readString(ROOT.resolve("examples/guest/run"))
            .replace("\"", "")
            .replace("$root", "../hotshot4j")
            .replace("$here/", "")
            .lines()
            .toList();
    for (List<String> call : GuideCommands.of("java")) {
      assertTrue(executed.contains("java " + String.join(" ", call)), call::toString);
    }
  }
}
