package io.hotshot4j.support.internal.file;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Recognizes a path on a disk that is not mounted. Both tables have the format of {@code fstab}.
 *
 * @param configured the table of file systems that should be mounted
 * @param mounted the table of those that are
 */
public record UnmountedDiskDetector(Path configured, Path mounted) {
  /** The tables of this machine. */
  public static final UnmountedDiskDetector SYSTEM =
      new UnmountedDiskDetector(Path.of("/etc/fstab"), Path.of("/proc/self/mounts"));

  /**
   * Throws if a directory lies under a mount point that is configured but not mounted. Does nothing
   * on a system without these tables.
   */
  public void requireMounted(Path directory) throws IOException {
    List<Path> present = mountPoints(mounted);
    if (present.isEmpty()) {
      return;
    }
    Path real = real(directory.toAbsolutePath());
    for (Path listed : mountPoints(configured)) {
      Path point = real(listed);
      if (point.getParent() != null
          && real.startsWith(point)
          && present.stream().noneMatch(at -> at.startsWith(point) && real.startsWith(at))) {
        throw new IOException(
            "%s is not mounted: mount it, or remove it from %s".formatted(listed, configured));
      }
    }
  }

  /** Returns an error message if a dangling link or a regular file blocks a path, else empty. */
  public static Optional<String> obstacle(Path path) {
    for (Path part = path; part != null; part = part.getParent()) {
      if (Files.isSymbolicLink(part) && !Files.exists(part)) {
        return Optional.of(
            "%s is a link to %s, which cannot be reached: mount its disk or correct the link"
                .formatted(part, target(part)));
      }
      if (Files.exists(part)) {
        return part.equals(path) || Files.isDirectory(part)
            ? Optional.empty()
            : Optional.of(part + " is a file, not a directory");
      }
    }
    return Optional.empty();
  }

  private static String target(Path link) {
    try {
      return Files.readSymbolicLink(link).toString();
    } catch (IOException _) {
      return "a path";
    }
  }

  /** Resolves the links in the part of a path that exists. */
  private static Path real(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException _) {
      Path parent = path.getParent();
      return parent == null ? path : real(parent).resolve(path.getFileName());
    }
  }

  private static List<Path> mountPoints(Path table) {
    List<Path> points = new ArrayList<>();
    try {
      for (String line :
          new String(Files.readAllBytes(table), StandardCharsets.UTF_8).lines().toList()) {
        String[] fields = line.strip().split("\\s+");
        if (fields.length > 1 && !fields[0].startsWith("#") && fields[1].startsWith("/")) {
          points.add(Path.of(fields[1].replace("\\040", " ")));
        }
      }
      return points;
    } catch (IOException | InvalidPathException _) {
      return List.of();
    }
  }
}
