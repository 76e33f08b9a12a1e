package io.hotshot4j.support.internal.file;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Creates files that only their owner can read, whatever the process's umask, and restricts
 * existing ones. Without POSIX permissions, as on Windows, a file inherits those of its directory.
 *
 * <p>No method opens an existing file to restrict it, because closing it would release this
 * process's locks on it.
 */
public final class PrivateFiles {
  private static final Set<PosixFilePermission> OWNER =
      Set.copyOf(PosixFilePermissions.fromString("rwx------"));
  private static final int STICKY = 1 << 9;

  private PrivateFiles() {}

  /** Opens a file. If that creates it, only its owner can read it. */
  public static FileChannel open(Path file, OpenOption... options) throws IOException {
    return FileChannel.open(file, Set.of(options), attributes(file, "rw-------"));
  }

  /** Creates an empty file, or restricts the existing one, for code that then opens it by name. */
  public static Path prepare(Path file) throws IOException {
    try {
      Files.createFile(file, attributes(file, "rw-------"));
    } catch (FileAlreadyExistsException _) {
      restrict(file);
    }
    return file;
  }

  /** Returns the attributes that create a file with a mode such as {@code rw-------}. */
  static FileAttribute<?>[] attributes(Path file, String mode) {
    var permissions = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode));
    return isPosix(file) ? new FileAttribute<?>[] {permissions} : new FileAttribute<?>[0];
  }

  static boolean isPosix(Path file) {
    return file.getFileSystem().supportedFileAttributeViews().contains("posix");
  }

  /**
   * Removes the permissions of everybody but the owner from a regular file or a directory. Returns
   * false if some remain, because another user owns it or its file system has fixed permissions.
   */
  public static boolean restrict(Path path) {
    try {
      if (!isPosix(path) || Files.notExists(path)) {
        return true;
      }
      PosixFileAttributes found = Files.readAttributes(path, PosixFileAttributes.class);
      Set<PosixFilePermission> permissions = new HashSet<>(found.permissions());
      if (found.isOther() || !permissions.retainAll(OWNER)) {
        return true;
      }
      Files.setPosixFilePermissions(path, permissions);
      return OWNER.containsAll(Files.getPosixFilePermissions(path));
    } catch (IOException _) {
      return false;
    }
  }

  /**
   * Restricts a data directory, and returns whether it is now private. Of its entries, it restricts
   * only those whose names start with one of {@code ownNames}, with their contents, because a user
   * may have chosen a directory that holds other things. It changes nothing in a directory that
   * other users share, such as {@code /tmp} or {@code /var/lib}.
   */
  public static boolean restrictDirectory(Path directory, String... ownNames) {
    if (!isPosix(directory)) {
      return true;
    }
    try (Stream<Path> listed = Files.list(directory)) {
      List<Path> entries = listed.toList();
      if (isSticky(directory) || hasOtherUsers(directory, entries)) {
        return false;
      }
      for (Path entry : entries) {
        if (Stream.of(ownNames).anyMatch(entry.getFileName().toString()::startsWith)) {
          restrictTree(entry);
        }
      }
      return restrict(directory);
    } catch (IOException | UncheckedIOException _) {
      return false;
    }
  }

  private static boolean isSticky(Path directory) throws IOException {
    return directory.getFileSystem().supportedFileAttributeViews().contains("unix")
        && ((int) Files.getAttribute(directory, "unix:mode") & STICKY) != 0;
  }

  /** Returns whether a subdirectory belongs to another user than the directory does. */
  private static boolean hasOtherUsers(Path directory, List<Path> entries) throws IOException {
    for (Path entry : entries) {
      if (Files.isDirectory(entry, NOFOLLOW_LINKS)
          && !entry.endsWith("lost+found")
          && !Files.getOwner(entry).equals(Files.getOwner(directory))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Restricts a file, or a directory and its contents. Follows no link, which may lead anywhere.
   */
  private static void restrictTree(Path root) {
    try (Stream<Path> tree = Files.walk(root)) {
      tree.filter(path -> !Files.isSymbolicLink(path)).forEach(PrivateFiles::restrict);
    } catch (IOException | UncheckedIOException _) {
      // It has been deleted meanwhile, or its user reports that it cannot be read.
    }
  }
}
