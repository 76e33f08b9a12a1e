package io.hotshot4j.program.internal.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

class SettingWarningsTest {
  @TempDir Path directory;

  @Command(name = "sample")
  static final class Sample {
    @Option(names = "--config")
    @Nullable Path config;

    @Option(names = "--storage")
    @Nullable Storage storage;

    @Option(names = "--key")
    @Nullable Path key;
  }

  @Test
  void anAbsoluteDataDirectoryGetsNoWarning() throws IOException {
    assertEquals(List.of(), warnings("storage = " + directory));
  }

  @Test
  void aRelativeDataDirectoryAndAnEmptyPathAreReported() throws IOException {
    List<String> warnings = warnings("storage = state\nkey =");
    assertEquals(2, warnings.size(), warnings::toString);
    assertTrue(warnings.get(0).endsWith("set it to " + Path.of("state").toAbsolutePath()));
    assertTrue(warnings.get(1).contains("line 2 is empty, so the default applies"));
  }

  @Test
  void aJoinedDataDirectoryWarnsAgainstTheEarlierOne() throws IOException {
    Path joined = directory.resolve("statekey = k");
    Files.createDirectories(joined.resolve("consensus"));
    List<String> warnings = warnings("storage = " + joined);
    assertEquals(1, warnings.size(), warnings::toString);
    assertTrue(warnings.get(0).contains("Never return to the earlier directory"));
  }

  private List<String> warnings(String settings) throws IOException {
    Path file = Files.writeString(directory.resolve("node.conf"), settings);
    CommandLine program = Programs.commandLine(new Sample(), Map.of(), Map.of());
    program.parseArgs("--config=" + file);
    return Sources.warnings(program.getCommandSpec());
  }
}
