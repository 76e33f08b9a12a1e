package io.hotshot4j.examples.tutorial.cli;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.examples.contracts.Tools;
import io.hotshot4j.harness.Program;
import io.hotshot4j.server.internal.web.WebModule;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A directory with the JavaScript client and the scripts that test it, below their npm packages.
 */
public record WebScripts(Path directory) {
  private static final List<String> SOURCES =
      List.of("../../hotshot-impl/programs/server/src/main/js", "src/test/js");

  static WebScripts install(String name) throws IOException, InterruptedException {
    assumeTrue(Program.isInstalled("npm"), "npm is not on the PATH; install Node.js 26 or later");
    Path directory = Tools.packages(Path.of("target/web"), WebModule.class, true).resolve(name);
    Files.createDirectories(directory);
    for (String source : SOURCES) {
      copy(source, "*", directory);
    }
    copy("../../doc/spec", "*-vectors.json", directory);
    Path page = Files.createDirectories(directory.resolve("page"));
    copy("tutorial/page", "*", page);
    Files.deleteIfExists(page.resolve("hotshot.js")); // A run of `dev` in the template leaves one.
    Files.copy(directory.resolve("index.d.ts"), page.resolve("hotshot.d.ts"), REPLACE_EXISTING);
    return new WebScripts(directory);
  }

  private static void copy(String source, String glob, Path target) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(Path.of(source), glob)) {
      for (Path file : files) {
        Files.copy(file, target.resolve(file.getFileName()), REPLACE_EXISTING);
      }
    }
  }

  /** Uses the exchange's page, which {@code dev} serves from this first port on. */
  static void browse(int port) {
    String chromium = chromium();
    assertDoesNotThrow(() -> {
      WebScripts scripts = install("browser");
      scripts.run("node", "browser.js", chromium, "" + port);
      scripts.run("node", "mishaps.js", chromium, "" + port);
    });
  }

  /**
   * Serves the output of {@code exit-proofs} as static files, and lets one of anvil's test accounts
   * take out all its ether there. It freezes the bridge if nobody has.
   *
   * @param gwei by how much the account's balance must rise, apart from gas
   */
  public static void exitInBrowser(Path site, String l1Url, int account, long gwei)
      throws IOException, InterruptedException {
    String chromium = chromium();
    String directory = site.toAbsolutePath().toString();
    WebScripts scripts = install("exit");
    if (Files.notExists(site.resolve("hotshot.js"))) {
      // The template gets the client only when its project is built.
      String file = "--outfile=" + directory + "/hotshot.js";
      scripts.run("../node_modules/.bin/esbuild", "hotshot.js", "--bundle", "--format=esm", file);
    }
    scripts.run("node", "exit-browser.js", chromium, directory, l1Url, "" + account, "" + gwei);
  }

  /** Runs one of the scripts in {@code src/test/js}. */
  public static void runFile(String name, String... arguments)
      throws IOException, InterruptedException {
    install("file")
        .run(Stream.concat(Stream.of("node", name), Stream.of(arguments)).toArray(String[]::new));
  }

  /** Runs a script of the manual beside the client, with these environment variables. */
  public static void runText(String script, Map<String, String> variables)
      throws IOException, InterruptedException {
    WebScripts scripts = install("text");
    Files.writeString(scripts.directory.resolve("script.js"), script);
    Files.write(
        scripts.directory.resolve("variables"),
        variables.entrySet().stream().map(it -> it.getKey() + "=" + it.getValue()).toList());
    scripts.run("node", "--env-file=variables", "script.js");
  }

  private static String chromium() {
    var chromium = Program.find("chromium").or(() -> Program.find("google-chrome"));
    assumeTrue(chromium.isPresent(), "the page is not tested; put chromium on the PATH");
    return chromium.orElseThrow().toString();
  }

  /** Prints the command's output, and requires that it succeeds. */
  void run(String... command) throws IOException, InterruptedException {
    Path log = directory.resolve("log");
    var builder = new ProcessBuilder(command).directory(directory.toFile());
    Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      assertTrue(process.waitFor(10, TimeUnit.MINUTES), "the script does not end");
      assertEquals(0, process.exitValue(), Files.readString(log));
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
      System.out.print(Files.readString(log));
    }
  }
}
