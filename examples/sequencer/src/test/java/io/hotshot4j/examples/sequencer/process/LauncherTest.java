package io.hotshot4j.examples.sequencer.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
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
}
