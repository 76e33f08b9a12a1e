package io.hotshot4j.program.internal.cli;

import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.file.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the data directory of a program without {@code --storage}. It is where the platform keeps
 * a user's state, so that it does not depend on the installation or the working directory.
 */
public final class DefaultDirectories {
  private final Path root;
  private final List<Path> formerRoots;

  /**
   * Creates the chooser.
   *
   * @param formerRoots where earlier releases kept the same directories
   */
  DefaultDirectories(Path root, List<Path> formerRoots) {
    this.root = root;
    this.formerRoots = formerRoots;
  }

  /**
   * Returns a program's data directory, or empty if its state is in memory.
   *
   * @param storage the value of {@code --storage}
   * @param name the directory's name if the option is not set
   */
  public static Optional<Path> orDefault(@Nullable Storage storage, String name) {
    return storage == null ? Optional.of(named(name)) : storage.directory();
  }

  /**
   * Returns the default directory with this name.
   *
   * @throws ProgramException if the user has no home directory, or a node's state is still in the
   *     former place
   */
  public static Path named(String name) {
    // Use the process's own environment: the directory belongs to the user, whoever runs the
    // command.
    Path root =
        Installation.chosenState()
            .or(() -> root(System.getenv(), System.getProperty("os.name", "")))
            .orElseThrow(() ->
                new ProgramException("HOME is not set: choose a data directory with --storage"));
    List<Path> former =
        Stream.of(Installation.root(), Path.of(""))
            .map(it -> it.resolve(Installation.STATE))
            .toList();
    return new DefaultDirectories(root, former).resolve(name);
  }

  /** Returns the parent of the default directories, if the user has one. */
  static Optional<Path> root(Map<String, String> environment, String system) {
    String belowHome = system.startsWith("Mac") ? "Library/Application Support" : ".local/state";
    return userState(environment, belowHome).map(state -> state.resolve("hotshot4j"));
  }

  /** Returns {@code XDG_STATE_HOME}, or else a directory below the user's home. */
  static Optional<Path> userState(Map<String, String> environment, String belowHome) {
    // The XDG Base Directory Specification says to ignore a relative path.
    return Optional.of(Path.of(environment.getOrDefault("XDG_STATE_HOME", "")))
        .filter(Path::isAbsolute)
        .or(() -> UserPaths.home(environment).map(home -> Path.of(home, belowHome)));
  }

  Path resolve(String name) {
    Path directory = root.resolve(name).toAbsolutePath();
    for (Path formerRoot : formerRoots) {
      Path former = formerRoot.resolve(name).toAbsolutePath().normalize();
      if (holdsState(former) && !Directories.isSame(former, directory)) {
        throw new ProgramException(refusal(former, directory));
      }
    }
    return directory;
  }

  private static String refusal(Path former, Path directory) {
    String choice =
        holdsState(directory)
            ? directory
                + " has state too. To use that, rename the old directory. To use the old one, stop"
            : "Stop";
    // If the directory existed, mv would put the other inside it.
    String preparation =
        exists(directory)
            ? "mv " + quoted(directory) + " " + quoted(unusedNameBeside(directory))
            : "mkdir -p " + quoted(directory.resolveSibling(""));
    return "the default data directory has moved, but %s still has state. %s the programs that use it, and run: %s && mv %s %s"
        .formatted(former, choice, preparation, quoted(former), quoted(directory));
  }

  private static Path unusedNameBeside(Path directory) {
    return Stream.iterate(1, number -> number + 1)
        .map(number -> Path.of(directory + ".replaced-" + number))
        .filter(it -> !exists(it))
        .findFirst()
        .orElseThrow();
  }

  private static boolean exists(Path path) {
    return Files.exists(path, LinkOption.NOFOLLOW_LINKS);
  }

  /** Returns whether a directory is a node's, or has those of a network's nodes in it. */
  private static boolean holdsState(Path directory) {
    try (Stream<Path> nodes = Files.list(directory)) {
      return Directories.holdsState(directory) || nodes.anyMatch(Directories::holdsState);
    } catch (IOException _) {
      // One that cannot be read may belong to another user, or be a link to an unmounted disk.
      return exists(directory);
    }
  }

  private static String quoted(Path path) {
    String text = path.toString();
    return text.matches("[\\w./-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
