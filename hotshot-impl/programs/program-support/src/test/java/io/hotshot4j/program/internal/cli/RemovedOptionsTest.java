package io.hotshot4j.program.internal.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;

class RemovedOptionsTest {
  private static final String ADVICE = " is no longer supported: run 'sequencer new' once";

  @TempDir Path directory;

  @Command
  @Removed(option = "--old-way", advice = "run '${bundle:program} new' once")
  @Removed(option = "--older", advice = "delete it")
  static final class Shared {}

  @Removed(option = "--oldest", advice = "delete it")
  abstract static class Base extends Program {}

  @Command(name = "sample")
  static final class Sample extends Base {
    @Mixin Shared shared = new Shared();
    @Mixin ServiceArguments service = new ServiceArguments();

    @Override
    public Integer call() {
      return 0;
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"--old-way", "--old-way=false", "--log-level info --old-way secret"})
  void anArgumentIsRefused(String arguments) {
    assertEquals("--old-way" + ADVICE, refusal(Map.of(), arguments.split(" ")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"true", "false", ""})
  void aVariableOrALineIsRefusedWhateverItsValue(String value) throws IOException {
    assertEquals(
        "the environment variable ESPRESSO_CDN_SERVER_OLD_WAY" + ADVICE,
        refusal(Map.of("ESPRESSO_CDN_SERVER_OLD_WAY", value)));
    Path file = Files.writeString(directory.resolve("a.conf"), "\nold-way = " + value);
    assertEquals("old-way in " + file + " line 2" + ADVICE, refusal(Map.of(), "--config=" + file));
  }

  @Test
  void everyMarkOfAMixinOrSuperclassCounts() {
    assertEquals("--older is no longer supported: delete it", refusal(Map.of(), "--older"));
    assertEquals("--oldest is no longer supported: delete it", refusal(Map.of(), "--oldest"));
  }

  @Test
  void helpIsShownAndOmitsTheOption() {
    CommandLine program = program(Map.of("ESPRESSO_CDN_SERVER_OLD_WAY", "true"));
    assertTrue(program.parseArgs("--help").isUsageHelpRequested());
    assertFalse(program.getUsageMessage().contains("old-way"));
  }

  private static CommandLine program(Map<String, String> environment) {
    return Programs.commandLine(
        new Sample(), Map.of("--config", "ESPRESSO_CDN_SERVER_CONFIG"), environment);
  }

  private static String refusal(Map<String, String> environment, String... arguments) {
    return String.valueOf(
        assertThrows(ParameterException.class, () -> program(environment).parseArgs(arguments))
            .getMessage());
  }
}
