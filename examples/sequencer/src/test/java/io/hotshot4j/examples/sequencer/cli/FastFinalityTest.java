package io.hotshot4j.examples.sequencer.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.program.internal.options.EpochOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** How {@code --fast-finality} combines with the two options that it sets. */
class FastFinalityTest {
  @ParameterizedTest
  @CsvSource({
    "'', 1,",
    "--fast-finality=false, 1,",
    "--fast-finality=false --protocol-version=2 --commit-votes, 2, true",
    "--protocol-version=1 --commit-votes=false, 1, false",
    "--fast-finality, 2, true",
    "--fast-finality --protocol-version=2 --commit-votes=true, 2, true",
    "--fast-finality --protocol-version=3, 3, true"
  })
  void itAllowsAtLeastVersion2AndCastsCommitVotes(
      String arguments, int version, @Nullable Boolean commitVotes) {
    EpochOptions options = parse(Map.of(), arguments);
    assertEquals(version, options.protocolVersion());
    assertEquals(Optional.ofNullable(commitVotes), options.commitVotes());
  }

  @ParameterizedTest
  @CsvSource({
    "--commit-votes=false, --commit-votes must be true",
    "--protocol-version=1, --protocol-version must be 2 or higher"
  })
  void aContradictionSaysWhatIsAllowed(String option, String allowed) {
    assertEquals(
        "with --fast-finality, " + allowed + "; change it, or remove one of the two options",
        refusal(Map.of(), "--fast-finality " + option));
  }

  @Test
  void aContradictionNamesTheVariableAndTheLine(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("node.conf"), "protocol-version = 1\n");
    assertEquals(
        "with --fast-finality (from the environment variable ESPRESSO_SEQUENCER_FAST_FINALITY),"
            + " --protocol-version (from "
            + file
            + " line 1) must be 2 or higher; change it, or remove one of the two options",
        refusal(
            Map.of(
                "ESPRESSO_SEQUENCER_FAST_FINALITY", "true", "ESPRESSO_SEQUENCER_CONFIG", "" + file),
            ""));
  }

  private static @Nullable String refusal(Map<String, String> environment, String arguments) {
    return assertThrows(ParameterException.class, () -> parse(environment, arguments)).getMessage();
  }

  private static EpochOptions parse(Map<String, String> environment, String arguments) {
    CommandLine line = SequencerProgram.commandLine(environment);
    line.parseArgs(("--cdn-url=tcp://localhost:1 --storage=memory " + arguments).split(" "));
    return line.<SequencerProgram>getCommand().settings().epochs();
  }
}
