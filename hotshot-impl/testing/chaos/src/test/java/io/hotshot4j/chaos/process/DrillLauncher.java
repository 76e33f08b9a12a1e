package io.hotshot4j.chaos.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs a drill through its launcher. The calling test's timeout limits the run. */
public final class DrillLauncher {
  private DrillLauncher() {}

  /** Runs a scenario with a limit on pauses that suits a shared machine. */
  static String scenario(Path directory, String launcher, String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.add("--directory=" + directory);
    all.add("--seed=" + Launch.chooseSeed());
    all.add("--longest-pause=" + Launch.LONGEST_PAUSE.toSeconds());
    return run(directory, launcher, all.toArray(String[]::new));
  }

  /**
   * Links a drill's directory of npm packages to one that other tests use, to install them once.
   */
  public static void sharePackages(Path link, Path shared) throws IOException {
    assumeTrue(Program.isInstalled("npm"), "npm is not on the PATH; install Node.js 26 or later");
    Files.createSymbolicLink(link, Files.createDirectories(shared).toAbsolutePath());
  }

  /** Runs a launcher with a data directory, requires exit status 0, and returns the output. */
  public static String run(Path state, String launcher, String... arguments) {
    List<String> command = new ArrayList<>(List.of(arguments));
    command.add(0, Program.launchers().resolve(launcher).toString());
    try (Program drill = new Program(launcher, state.resolve(launcher + ".log"), command)) {
      // Unlike the launcher's variable, this one can quote a path with spaces.
      drill.start(Map.of("_JAVA_OPTIONS", "'-Dhotshot4j.state=" + state + "'"));
      try {
        while (drill.isAlive()) {
          Eventually.pause(200);
        }
      } finally {
        // After a timeout the drill is killed, and cannot stop its nodes.
        drill.pid().stream()
            .boxed()
            .flatMap(pid -> ProcessHandle.of(pid).stream())
            .flatMap(ProcessHandle::descendants)
            .forEach(ProcessHandle::destroyForcibly);
        System.out.print(drill.log());
      }
      assertEquals(0, drill.awaitEnd(), () -> command + "\n" + drill.tail());
      return drill.log();
    }
  }
}
