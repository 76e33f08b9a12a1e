package io.hotshot4j.program.internal.cli;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The checkout from which a program runs. */
public final class Installation {
  /** The directory of a checkout in which its demos keep their files. */
  static final String STATE = ".state";

  private static final String LAUNCHERS = "examples/bin";

  private Installation() {}

  /**
   * Returns the directory of the launchers: that of the one that started this program, or with
   * {@code java -jar} that of the checkout that contains the jar.
   */
  public static Path launchers() {
    String jar = System.getProperty("java.class.path", "").split(File.pathSeparator, 2)[0];
    return Optional.ofNullable(System.getProperty("hotshot4j.bin"))
        .map(Path::of)
        .or(() ->
            Stream.iterate(
                    Path.of(jar).toAbsolutePath().normalize(), Objects::nonNull, Path::getParent)
                .map(directory -> directory.resolve(LAUNCHERS))
                .filter(Files::isDirectory)
                .findFirst())
        .orElse(Path.of(LAUNCHERS));
  }

  static Path root() {
    return launchers().toAbsolutePath().resolve("../..").normalize();
  }

  /**
   * Returns the directory for the logs, tools and sample chains of demos and drills. It is inside
   * the checkout, so that those of two checkouts stay apart.
   */
  public static Path demoState() {
    return chosenState().orElseGet(() -> root().resolve(STATE));
  }

  /** Returns the directory for all state, if the container image or a test has chosen one. */
  static Optional<Path> chosenState() {
    return Optional.ofNullable(System.getProperty("hotshot4j.state")).map(Path::of);
  }
}
