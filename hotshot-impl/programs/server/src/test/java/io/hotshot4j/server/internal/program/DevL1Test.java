package io.hotshot4j.server.internal.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DevL1Test {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void closingWaitsForTheExitAndLetsAKeptChainBeSaved(boolean isKept, @TempDir Path directory)
      throws IOException {
    String script = "trap 'touch chain; exit' TERM; echo; while :; do :; done";
    Process process = new ProcessBuilder("sh", "-c", script).directory(directory.toFile()).start();
    try (var l1 = new DevL1(process, URI.create("unused"), directory.resolve("log"), isKept)) {
      assertEquals('\n', l1.process().getInputStream().read());
    }
    assertFalse(process.toHandle().isAlive());
    assertEquals(isKept, Files.exists(directory.resolve("chain")));
  }
}
