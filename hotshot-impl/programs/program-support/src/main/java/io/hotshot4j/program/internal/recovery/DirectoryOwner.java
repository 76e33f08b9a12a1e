package io.hotshot4j.program.internal.recovery;

import io.hotshot4j.program.internal.ProgramException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Keeps root from creating files in a data directory that its node could then not open. */
final class DirectoryOwner {
  private DirectoryOwner() {}

  /**
   * Returns a shell command prefix that runs as the owner of the data directory if this process is
   * root, or else "".
   */
  static String prefix(Path home) {
    try {
      Object user = Files.getAttribute(home, "unix:uid");
      return Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0) && !user.equals(0)
          ? "setpriv --reuid %s --regid %s --clear-groups"
              .formatted(user, Files.getAttribute(home, "unix:gid"))
          : "";
    } catch (IOException | UnsupportedOperationException _) {
      return ""; // Only Linux has that command.
    }
  }

  /** Throws if this process is root, and another user owns the data directory. */
  static void requireSameUser(Path home) {
    String prefix = prefix(home);
    if (!prefix.isEmpty()) {
      throw new ProgramException(
          "%s belongs to another user, whose node could not open files that root creates: put '%s' before this command"
              .formatted(home, prefix));
    }
  }
}
