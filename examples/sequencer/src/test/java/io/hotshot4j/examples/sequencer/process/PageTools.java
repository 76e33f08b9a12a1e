package io.hotshot4j.examples.sequencer.process;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Program;
import io.hotshot4j.support.internal.file.NpmPackageInstaller;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Checks the live page with npm packages, which it installs in {@code target/web}. */
final class PageTools {
  private static final Path DIRECTORY = Path.of("target/web").toAbsolutePath();

  private PageTools() {}

  /** Checks the types of the page's scripts. */
  static void checkTypes() throws IOException, InterruptedException {
    install();
    String options = "--allowJs --checkJs --noEmit --strict --target es2024 --module preserve";
    String command = "target/web/node_modules/.bin/tsc src/main/resources/web/page.js " + options;
    Program.run(new ProcessBuilder(command.split(" ")));
  }

  /** Runs the tests in Chromium, and leaves screenshots in {@code target/web/screenshots}. */
  static void browse(Path demo, int firstPort) throws IOException, InterruptedException {
    Optional<Path> chromium = Program.find("chromium").or(() -> Program.find("google-chrome"));
    assumeTrue(chromium.isPresent(), "the page is not tested; put chromium on the PATH");
    install();
    Path script = DIRECTORY.resolve("live-page.js");
    Files.copy(Path.of("src/test/js/live-page.js"), script, REPLACE_EXISTING);
    Path log = Files.writeString(DIRECTORY.resolve("live-page.log"), "");
    List<String> command =
        List.of("node", "" + script, "" + chromium.orElseThrow(), "" + demo, "" + firstPort);
    try (Program tests = new Program("the page's tests", log, command)) {
      tests.start();
      // Each wait of the script has a limit, and so has the calling test.
      while (tests.isAlive()) {
        Eventually.pause(200);
      }
      System.out.print(tests.awaitSuccess().log());
    }
  }

  private static void install() throws IOException, InterruptedException {
    Optional<Path> npm = Program.find("npm");
    assumeTrue(npm.isPresent(), "npm is not on the PATH; install Node.js 26 or later");
    new NpmPackageInstaller(DIRECTORY, npm.orElseThrow(), PageTools.class).install(true);
  }
}
