package io.hotshot4j.server.internal.program;

import io.hotshot4j.program.internal.cli.ProgramNames;
import io.hotshot4j.server.internal.api.MachineTypes;
import io.hotshot4j.state.machine.StateMachine;
import java.io.File;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The parts of a rollup's command-line program that its developer supplies.
 *
 * @param page the directory of the web page
 */
public record Definition(
    String name, StateMachine<?> machine, MachineTypes types, Optional<Path> page) {
  static final String PREFIX = "ROLLUP_";

  private static final Map<String, String> SETTINGS =
      Map.of(
          "STORAGE", "--home",
          "L1_INBOX", "--bridge",
          "NODE_URLS", "--node");

  /**
   * Returns the web page's directory on the state machine's class path, if it contains an {@code
   * index.html}.
   */
  Optional<String> packagedPage() {
    return page.map(it -> it.normalize().toString().replace(File.separatorChar, '/'))
        .filter(base -> loader().getResource(base + "/index.html") != null);
  }

  ClassLoader loader() {
    return machine.getClass().getClassLoader();
  }

  ProgramNames names() {
    return new ProgramNames(
        name,
        PREFIX,
        name + " keys",
        PREFIX + "KEY_",
        name + " stakes",
        PREFIX + "STAKE_",
        SETTINGS);
  }
}
