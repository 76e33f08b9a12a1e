package io.hotshot4j.program.internal.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the printed lines. A shell function stands in for the program. */
class StepsTest {
  private static final String BANK = "BACKUP=file; bank() { mkdir \"$3/consensus\"; }";

  private final Path home;
  private final Steps steps;

  StepsTest(@TempDir Path parent) throws IOException {
    home = Files.createDirectory(parent.resolve("Bob's node"));
    steps = new Steps("bank", "run --home", home, home.resolve("key.pem"), "");
    Files.writeString(steps.key(), "key");
  }

  @Test
  void repeatedRestoresKeepAllFilesAndWriteOnlyInTheHome() throws Exception {
    run(steps.restore());
    run(steps.restore());
    run(steps.clear());
    try (Stream<Path> beside = Files.list(home.resolveSibling(""));
        Stream<Path> kept = Files.walk(home, 2)) {
      assertEquals(List.of(home), beside.toList());
      assertEquals(2, kept.filter(it -> it.endsWith("consensus")).count());
    }
    assertEquals("key", Files.readString(steps.key()));
  }

  @Test
  void rootLeavesTheFilesToTheOwnerOfTheHome() throws Exception {
    assumeTrue(Files.getAttribute(home, "unix:uid").equals(0), "needs root");
    Files.setAttribute(home, "unix:uid", 65_534);
    run(steps.restore());
    assertEquals(65_534, Files.getAttribute(home.resolve("consensus"), "unix:uid"));
  }

  private static void run(String line) throws IOException, InterruptedException {
    Process shell = new ProcessBuilder("sh", "-c", BANK + line).redirectErrorStream(true).start();
    assertEquals("", new String(shell.getInputStream().readAllBytes(), UTF_8));
    assertEquals(0, shell.waitFor());
  }

  @Test
  void aFurtherRejoinHasItsNumber() {
    assertFalse(steps.rejoin(0, "").contains("--again"));
    assertTrue(steps.rejoin(2, "").contains(" --again 3\n"));
  }
}
