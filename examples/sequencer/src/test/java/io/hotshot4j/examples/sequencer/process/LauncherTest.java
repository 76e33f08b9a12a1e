package io.hotshot4j.examples.sequencer.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The launchers in the environments that services and cron jobs have. */
@Timeout(60)
class LauncherTest {
  @TempDir Path directory;

  /** The shell spells the name, because this JVM may itself run in the C locale. */
  @ParameterizedTest
  @Tag("slow")
  @ValueSource(strings = {"LC_ALL=C", "LC_ALL= LANG=C.UTF-8 LC_TIME=xx_XX.UTF-8"})
  void aNameWithAnUmlautWorksInAnyLocale(String locale) {
    String script =
        "key=$1/$(printf 'schl\\303\\274ssel'); cd ..; CDPATH=. %s bin/keygen \"$key\" && rm \"$key\""
            .formatted(locale);
    Program.run(new ProcessBuilder("sh", "-c", script, "sh", directory.toString()));
  }

  @Test
  @Tag("slow")
  void sighupReopensTheLogFile() throws Exception {
    Path log = directory.resolve("cdn-server.log");
    try (ProcessNetwork network = new ProcessNetwork(directory, 1, "--log-file=" + log)) {
      network.cdn().start();
      network.cdn().awaitLog("listening");
      Files.move(log, directory.resolve("rotated"));
      network.cdn().signal("HUP");
      // If the build runs under nohup, the signal is ignored, and the next line opens the file.
      network.start(1);
      Eventually.until("there is a new file", () -> Files.exists(log));
      assertTrue(Files.readString(directory.resolve("rotated")).contains("listening"));
      assertEquals(143, network.cdn().stop(Duration.ofSeconds(30)));
    }
  }

  @Test
  @Tag("slow")
  void theFirstLogLineHasTheVersionThatTheProgramPrints() throws Exception {
    String version = Program.run(new ProcessBuilder("../bin/cdn-server", "--version")).strip();
    assertTrue(
        version.matches("hotshot4j \\d[\\w.-]+(\\+\\p{XDigit}{12}(\\.modified)?)?"), version);
    Path log = directory.resolve("cdn-server.log");
    try (ProcessNetwork network = new ProcessNetwork(directory, 1, "--log-file=" + log)) {
      network.cdn().start();
      network.cdn().awaitLog("listening");
      String first = Files.readAllLines(log).getFirst();
      assertTrue(first.contains(version + " on Java "), first);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"--help", "-h", "--rollup --help", "--help status"})
  void theDemoHasHelpBeforeABuild(String arguments) {
    String help = runUnbuiltDemo(arguments);
    assertTrue(help.contains("examples/demo --background") && !help.contains("mvn"), help);
  }

  @Test
  void theDemoShowsTheOutputOfItsBuild() {
    String output = runUnbuiltDemo("|| true");
    assertTrue(output.contains("mvn -B") && !output.contains(" -q"), output);
  }

  @ParameterizedTest
  @CsvSource({
    "HOTSHOT4J_JAVA_OPTS, -XX:MaxDirectMemorySize=1g -Xms512m, true, true",
    "HOTSHOT4J_JAVA_OPTS, -XX:+UseGCOverheadLimit -XX:+UseMaximumCompactionOnSystemGC, true, true",
    "HOTSHOT4J_JAVA_OPTS, -XX:+UseG1GC, false, true",
    "JAVA_TOOL_OPTIONS, -XX:+UseZGC -XX:MaxRAMPercentage=75, false, false",
    "JDK_JAVA_OPTIONS, @options, false, false",
    "JAVA_TOOL_OPTIONS, -Xmx2g, true, false",
    "_JAVA_OPTIONS, -Xms1g, true, false"
  })
  void theOperatorsCollectorAndHeapReplaceOurs(
      String variable, String options, boolean hasOurCollector, boolean hasOurHeap)
      throws IOException {
    Path java = Files.createDirectory(directory.resolve("bin")).resolve("java");
    Files.writeString(java, "#!/bin/sh\necho \"$@\"\n");
    assertTrue(java.toFile().setExecutable(true));
    Files.writeString(directory.resolve("options"), "-XX:+UseParallelGC # ours\n'-Xmx1g'\n");
    for (String launcher : List.of("../bin/sequencer", "../deploy/image/app/bin/run")) {
      var process = new ProcessBuilder("sh", Path.of(launcher).toAbsolutePath().toString());
      process.environment().keySet().removeIf(name -> name.contains("JAVA_"));
      process.environment().merge("PATH", java.getParent() + ":", (path, ours) -> ours + path);
      process.environment().put(variable, options);
      String flags = Program.run(process.directory(directory.toFile()));
      assertEquals(hasOurCollector, flags.contains("-XX:+UseSerialGC"), flags);
      assertTrue(flags.contains("-XX:MaxInlineLevel=4"), flags);
      assertEquals(hasOurHeap, flags.contains("-Xmx512m"), flags);
    }
  }

  /** Runs a copy of the script, with a Maven that prints its arguments and fails. */
  private String runUnbuiltDemo(String arguments) {
    String script =
        """
        mkdir "$1/examples" && cp -RL ../demo ../bin "$1/examples" && cd "$1" || exit
        echo 'echo mvn "$@"; exit 1' > mvn && chmod +x mvn
        PATH=$1:$PATH sh examples/demo\s\
        """;
    return Program.run(
        new ProcessBuilder("sh", "-c", script + arguments, "sh", directory.toString()));
  }
}
