package io.hotshot4j.support.internal.file;

import static java.nio.file.attribute.PosixFilePermission.GROUP_EXECUTE;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_EXECUTE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;

/**
 * Keeps a key, password or token from being used while other users can read its file. It repairs
 * the file's permissions if it can, and otherwise refuses the file.
 *
 * <p>A group may read a file that belongs to root. That is how Kubernetes ({@code fsGroup}),
 * systemd's credentials and Debian's {@code ssl-cert} give a secret to a service.
 */
public final class SecretFiles {
  private static final Set<PosixFilePermission> OWNER =
      Set.copyOf(PosixFilePermissions.fromString("rwx------"));
  private static final Set<PosixFilePermission> GROUP =
      Set.copyOf(PosixFilePermissions.fromString("rwxr-x---"));

  /** The file systems that can show one mode for all files, which then says nothing about one. */
  private static final Set<String> WITHOUT_PERMISSIONS =
      Set.of(
          "vfat", "msdos", "exfat", "ntfs", "ntfs3", "fuseblk", "cifs", "smb3", "drvfs", "vboxsf");

  private SecretFiles() {}

  /**
   * Makes sure that only its owner can read a file. Does nothing if it is not a regular file.
   *
   * @throws IOException if others can still read it; the message says what to do, without the path
   */
  public static void requirePrivate(Path file) throws IOException {
    require(file, false, Files::setPosixFilePermissions);
  }

  /** Like {@link #requirePrivate}, but its group may read it, because another program needs it. */
  public static void requirePrivateToGroup(Path file) throws IOException {
    require(file, true, Files::setPosixFilePermissions);
  }

  /** Like {@link #requirePrivate}, but repairs nothing, for a file that may not be a secret. */
  public static void requireAlreadyPrivate(Path file) throws IOException {
    require(
        file,
        false,
        (_, _) -> {
          throw new IOException("the file must stay as it is");
        });
  }

  /** Changes a file's permissions. */
  interface Chmod {
    void set(Path file, Set<PosixFilePermission> permissions) throws IOException;
  }

  static void require(Path file, boolean isShared, Chmod chmod) throws IOException {
    if (!PrivateFiles.isPosix(file) || !Files.isRegularFile(file)) {
      return;
    }
    boolean isRoots = isRoot(file, "unix:uid");
    // A repair by root must not lock out a service that reads the file through its own group.
    boolean keepsGroup = isShared || (isRoots && !isRoot(file, "unix:gid"));
    if (repair(file, keepsGroup ? GROUP : OWNER, chmod)) {
      return;
    }
    Set<PosixFilePermission> found = Files.getPosixFilePermissions(file);
    if ((isRoots && GROUP.containsAll(found)) || isInPrivateDirectory(file) || hasFixedMode(file)) {
      return;
    }
    throw new IOException(
        ("other users have access to it (%s): if it is the right file, run 'chmod %s'"
                + " on it as its owner. For a Kubernetes secret, set defaultMode: 0400 and fsGroup")
            .formatted(PosixFilePermissions.toString(found), keepsGroup ? "640" : "600"));
  }

  private static boolean isRoot(Path file, String attribute) throws IOException {
    return file.getFileSystem().supportedFileAttributeViews().contains("unix")
        && Files.getAttribute(file, attribute).equals(0);
  }

  /**
   * Removes all other permissions, and returns false if that fails. A file system that ignores the
   * change has no permissions, so that is no failure.
   */
  private static boolean repair(Path file, Set<PosixFilePermission> allowed, Chmod chmod) {
    try {
      Set<PosixFilePermission> permissions = new HashSet<>(Files.getPosixFilePermissions(file));
      if (permissions.retainAll(allowed)) {
        chmod.set(file, permissions);
      }
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /** Returns whether only its owner can enter one of the directories above a file. */
  private static boolean isInPrivateDirectory(Path file) throws IOException {
    for (Path above = file.toRealPath().getParent(); above != null; above = above.getParent()) {
      if (Collections.disjoint(
          Files.getPosixFilePermissions(above), Set.of(GROUP_EXECUTE, OTHERS_EXECUTE))) {
        return true;
      }
    }
    return false;
  }

  private static boolean hasFixedMode(Path file) {
    try {
      return WITHOUT_PERMISSIONS.contains(Files.getFileStore(file).type());
    } catch (IOException _) {
      return false; // A container may not show the mount.
    }
  }
}
