package io.hotshot4j.examples.transfers.process;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.ethereum.internal.http.Http;
import io.hotshot4j.examples.tutorial.cli.WebScripts;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.NodeApi;
import io.hotshot4j.harness.ProcessNetwork;
import io.hotshot4j.harness.Program;
import io.hotshot4j.harness.Recipe;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Follows the page with real processes. It changes only the ports, and how it gets the jars. */
@Tag("slow")
@Timeout(900)
class LedgerProgramTest {
  private static final String PAGE = "embedding/program.md";
  private static final Pattern JAVA =
      Pattern.compile("(?ms)/(\\w+\\.java) \\* -->\n```java\n(.*?)^```");

  /** The data that a shell keeps for the next block. */
  private static final Pattern DEFINITION =
      Pattern.compile("(?ms)^(export|alias) .*?\n|^start\\(\\) \\{.*?^}\n");

  /** The page's ports begin with these digits, and end with the node's number. */
  private static final List<String> PORTS = List.of("800", "810", "900");

  private static final Map<String, String> ENVIRONMENT =
      Map.of(
          "PATH",
          Path.of(System.getProperty("java.home"), "bin")
              + File.pathSeparator
              + System.getenv("PATH"),
          "JDK_JAVA_OPTIONS",
          "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx256m",
          "ROLLUP_WARM_UP",
          "false");

  private final int firstTen = ProcessNetwork.firstOfFreePorts(40) / 10 + 1;
  private final Http http = new Http("reader", 1 << 20);
  private final Path directory;
  private String definitions = "";
  private int shells;

  LedgerProgramTest(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path root) throws IOException {
    directory = Files.createDirectory(root.resolve("ledger"));
    Path jars = Files.createDirectories(root.resolve("hotshot4j/target")).resolve("lib");
    Files.createSymbolicLink(jars, Path.of("target/lib").toAbsolutePath());
    String page = Files.readString(Path.of("../../doc", PAGE));
    for (MatchResult file : JAVA.matcher(page).results().toList()) {
      Files.writeString(directory.resolve(file.group(1)), withFreePorts(file.group(2)));
    }
  }

  @Test
  void theLedgerGetsAFifthMemberAndIsRestoredFromABackup() throws Exception {
    String source = Files.readString(directory.resolve("Ledger.java"));
    assertFalse(source.contains(".internal."));
    assertTrue(source.substring(source.indexOf("void main")).lines().count() <= 15);
    follow("javac");
    follow("mark-new-key");
    follow("start()");
    List.of(1, 2, 3, 4).forEach(this::awaitReady);

    assertEquals("5", run("java Pay.java").strip());
    String script =
        withFreePorts(Recipe.file(PAGE, "js").text())
            .replace("./genesis.json", directory.resolve("genesis.json").toUri().toString());
    WebScripts.runText(script + "if (value !== 10n || !proven) process.exit(1);\n", Map.of());

    String change = follow("members submit");
    assertTrue(change.contains("epoch 2 has begun"), change);
    List.of(5, 3).forEach(this::awaitReady);
    follow("ledger restore");
    awaitReady(3);

    // A quorum is now four, so this call needs the votes of the new member and the restored one.
    run("kill -9 $(cat node1.pid)");
    assertEquals("15", run("java Pay.java").strip());
  }

  @Test
  void devNeedsNoAnvilAndResumes() {
    follow("javac");
    for (String expected : List.of("nodes    http", "resumed  machine version 1")) {
      String dev = "ledger dev --state kept --port 9000 &\necho $! > dev.pid\nwait";
      try (Program shell = start(dev)) {
        shell.await("dev is ready", () -> shell.output().contains("ready: "));
        assertTrue(shell.output().contains(expected), shell::output);
        assertFalse((shell.output() + shell.log()).matches("(?s).*(anvil|L1 |bridge ).*"));
        run("kill $(cat dev.pid)");
        shell.awaitSuccess();
      }
    }
  }

  /** Runs the page's shell block that has these words, and returns its output. */
  private String follow(String words) {
    String block = Recipe.of(PAGE, words).text();
    String output = run(block);
    definitions += DEFINITION.matcher(block).results().map(MatchResult::group).collect(joining());
    return output;
  }

  private String run(String commands) {
    try (Program shell = start(commands)) {
      // A block has several commands, which together may take longer than awaitSuccess waits.
      while (shell.isAlive()) {
        Eventually.pause(50);
      }
      return shell.awaitSuccess().output();
    }
  }

  private Program start(String commands) {
    String script = "cd \"$0\"\n" + withFreePorts(definitions + commands);
    String name = "shell" + shells++;
    Program shell =
        new Program(
            commands,
            directory.resolve(name + ".log"),
            directory.resolve(name + ".out"),
            () -> List.of("sh", "-ec", script, directory.toString()));
    shell.start(ENVIRONMENT);
    return shell;
  }

  private String withFreePorts(String text) {
    return Pattern.compile("\\b(" + String.join("|", PORTS) + ")(?=\\d\\b|\\$1)")
        .matcher(text)
        .replaceAll(port -> "" + (firstTen + PORTS.indexOf(port.group())));
  }

  private void awaitReady(int node) {
    URI url = URI.create(withFreePorts("http://127.0.0.1:800" + node));
    Eventually.retryUntil(
        "node " + node + " is ready; see " + directory,
        () -> http.getJson(url, "/readyz", NodeApi.TIMEOUT).field("status").text().equals("ready"));
  }

  /** Ends the processes that the shells have left in the background. */
  @AfterEach
  void close() throws IOException {
    http.close();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.filter(it -> it.toString().endsWith(".pid")).toList()) {
        ProcessHandle.of(Long.parseLong(Files.readString(file).strip()))
            .filter(it -> it.info().commandLine().orElse("").contains(" Ledger "))
            .filter(ProcessHandle::destroyForcibly)
            .ifPresent(
                it -> Eventually.until("the node has ended", () -> it.info().command().isEmpty()));
      }
    }
  }
}
