package io.hotshot4j.examples.sequencer.cli;

import static io.hotshot4j.examples.sequencer.cli.CdnServerProgramTest.assertOneLine;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotshot4j.examples.sequencer.node.SequencerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PathOptionsTest {
  @TempDir Path home;

  @Test
  void pathsAreConvertedFromEverySource() throws IOException {
    Path key = Files.createFile(home.resolve("node.pem"));
    Files.writeString(home.resolve("s.conf"), "key = node.pem\ntls-key = '~/a ; b' # c\n");
    CommandLine program =
        SequencerProgram.commandLine(
            Map.of(
                "HOME", home.toString(),
                "ESPRESSO_SEQUENCER_CONFIG", "\"$HOME/s.conf\"",
                "ESPRESSO_SEQUENCER_TLS_CERTIFICATE", "${HOME}/c",
                "ESPRESSO_SEQUENCER_GENESIS", "~/g.json"));
    program.parseArgs(arguments("--storage=~/state/"));
    SequencerSettings settings = program.<SequencerProgram>getCommand().settings();
    assertEquals(Optional.of(home.resolve("state")), settings.storage());
    assertEquals(Optional.of(home.resolve("g.json")), settings.genesis());
    assertEquals(Optional.of(key), settings.key());
    assertEquals(home.resolve("a ; b"), value(program, "--tls-key"));
    assertEquals(home.resolve("c"), value(program, "--tls-certificate"));
  }

  @Test
  void aVariableThatIsNotSetIsNamed() {
    Run run = run(Map.of("ESPRESSO_SEQUENCER_STORAGE", "${NO_SUCH_DISK}/state"));
    assertEquals(2, run.exitCode());
    assertOneLine(run, "--storage", "NO_SUCH_DISK", "ESPRESSO_SEQUENCER_STORAGE");
  }

  @Test
  void aMisspeltVariableGivesNoNewKey() {
    Run run = run(Map.of("ESPRESSO_SEQUENCER_KEY_FILE", "k.pem"), "--storage=" + home);
    assertEquals(2, run.exitCode());
    assertOneLine(run, "ESPRESSO_SEQUENCER_KEY_FILE", "did you mean ESPRESSO_SEQUENCER_KEY?");
    assertFalse(Files.exists(home.resolve("key.pem")));
  }

  @Test
  void aDanglingLinkIsNamed() throws IOException {
    Path link = Files.createSymbolicLink(home.resolve("consensus"), Path.of("disk"));
    for (Path storage : new Path[] {home, link, link.resolve("node")}) {
      assertOneLine(run(Map.of(), "--storage=" + storage), link + " is a link to disk");
    }
    assertOneLine(
        run(Map.of(), "--storage=memory", "--genesis=" + link), link + " is a link to disk");
    assertFalse(Files.exists(home.resolve("key.pem")));
  }

  private static Path value(CommandLine program, String option) {
    return program.getCommandSpec().findOption(option).getValue();
  }

  private static String[] arguments(String... more) {
    return Stream.concat(
            Stream.of("--port=1", "--host=127.0.0.1", "--cdn-url=tcp://localhost:1"),
            Stream.of(more))
        .toArray(String[]::new);
  }

  private static Run run(Map<String, String> environment, String... more) {
    return Run.of(SequencerProgram.commandLine(environment), arguments(more));
  }
}
