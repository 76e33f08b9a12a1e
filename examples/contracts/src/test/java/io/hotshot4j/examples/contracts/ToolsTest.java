package io.hotshot4j.examples.contracts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What is installed and found, and what is said if nothing is. npm is played by a script. */
class ToolsTest {
  @TempDir private Path directory;

  private Path cache;
  private String searchPath = "";

  @BeforeEach
  void makeDirectories() throws IOException {
    cache = directory.resolve("a/cache");
    Path programs = Files.createDirectory(directory.resolve("programs"));
    searchPath = directory.resolve("missing") + File.pathSeparator + programs;
  }

  @Test
  void withoutNpmAndAnvilItSaysWhatToInstall() {
    String message = refusal();
    assertTrue(message.contains("install Node.js"), message);
    assertFalse(Files.exists(cache), "nothing is left behind");
  }

  @Test
  void anvilOfTheMachineIsTakenWithoutNpm() throws Exception {
    Path own = program("anvil", "");
    assertEquals(own, Tools.anvil(cache, searchPath));
  }

  @Test
  void anvilIsInstalledOnce() throws Exception {
    program(
        "npm",
        """
        echo "$@" >> calls
        grep -q integrity package-lock.json && grep -q anvil package.json || exit 9
        mkdir -p node_modules/@foundry-rs/anvil-some-platform/bin
        touch node_modules/@foundry-rs/anvil-some-platform/bin/anvil
        chmod +x node_modules/@foundry-rs/anvil-some-platform/bin/anvil
        """);
    program("anvil", "");
    Path installed = cache.resolve("node_modules/@foundry-rs/anvil-some-platform/bin/anvil");
    assertEquals(installed, Tools.anvil(cache, searchPath));
    assertEquals(installed, Tools.anvil(cache, searchPath));
    assertEquals(1, Files.readAllLines(cache.resolve("calls")).size());
    assertTrue(Files.readString(cache.resolve("calls")).startsWith("ci --omit=dev "));

    Files.writeString(cache.resolve("installed"), "of another lock file");
    Tools.anvil(cache, searchPath);
    assertEquals(2, Files.readAllLines(cache.resolve("calls")).size());
  }

  @Test
  void whatNpmSaysIsToldAndTriedAgain() throws IOException {
    program("npm", "echo once >> calls\necho no network >&2\nexit 1\n");
    assertTrue(refusal().endsWith("no network"), refusal());
    assertEquals(2, Files.exists(cache) ? lines(cache.resolve("calls")) : 0);
  }

  @Test
  void whereNpmHasNoAnvilItSaysWhatToInstall() throws IOException {
    program("npm", "mkdir -p node_modules");
    assertTrue(refusal().contains("update Node.js, or install Foundry"), refusal());
  }

  /** Packages are what they were, wherever they come from; no registry is named. */
  @Test
  void everyPackageHasItsHash() throws IOException {
    JsonNode lock = new ObjectMapper().readTree(Path.of("package-lock.json").toFile());
    int packages = 0;
    for (JsonNode each : lock.required("packages")) {
      assertFalse(each.has("resolved"), each::toString);
      if (each.has("version")) {
        packages++;
        assertTrue(each.path("integrity").asString("").startsWith("sha512-"), each::toString);
      }
    }
    assertTrue(packages > 5, packages + " packages");
  }

  private String refusal() {
    return String.valueOf(
        assertThrows(IOException.class, () -> Tools.anvil(cache, searchPath)).getMessage());
  }

  private static int lines(Path file) throws IOException {
    return Files.readAllLines(file).size();
  }

  private Path program(String name, String script) throws IOException {
    Path file = directory.resolve("programs").resolve(name);
    Files.writeString(file, "#!/bin/sh\n" + script);
    assertTrue(file.toFile().setExecutable(true));
    return file;
  }
}
