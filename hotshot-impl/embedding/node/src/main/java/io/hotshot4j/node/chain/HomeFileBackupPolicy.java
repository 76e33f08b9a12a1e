package io.hotshot4j.node.chain;

import io.hotshot4j.ethereum.internal.shared.HomeFileNames;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.internal.SettlementTreeFiles;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Classifies every file of a home by how it is backed up and restored. The table covers all kinds
 * of node, so that the tools make a complete backup without being told the kind.
 */
final class HomeFileBackupPolicy {
  private static final String EXITS_MARK = "exits/copied";
  private static final String FETCHED_MARK = "exits/fetched";
  private static final String EXTENSIONS = "extensions/";

  /** How a restored node gets a file. A name that ends with a slash covers a whole directory. */
  enum Origin {
    /** Files whose content is in the backup's chain records, which a restore verifies. */
    CHAIN(
        "genesis.json",
        "block-tree",
        "consensus/ends",
        "consensus/log-*",
        "consensus/snapshot",
        "consensus/snapshot-*"),

    /**
     * Files that are copied unchanged, in this order, after the range of blocks to back up has been
     * chosen. A node writes the proofs of withdrawals to L1 ({@code exits/}), then the file that
     * marks its progress with them, then the block tree, and then prunes its log. The backup reads
     * them in the reverse order, so it contains everything that each copied file relies on.
     */
    COPIED(
        "executed-block-tree",
        EXITS_MARK,
        FETCHED_MARK,
        "exits/",
        "tree-from-peer",
        "tree-confirmed",
        "end-signatures",
        HomeFileNames.LIGHT_CLIENTS,
        HomeFileNames.SIGNED_STATES,
        HomeFileNames.BRIDGE_EXIT,
        SettlementTreeFiles.NAME + "/",
        EXTENSIONS),

    /** The node's private key, which is backed up only on request. */
    KEY("key.pem"),

    /**
     * Files that are never backed up. An old copy would let the node sign twice, or submit decided
     * transactions again.
     */
    NEVER("consensus/safety", HomeFileNames.NEW_KEY, "accepted.log", "accepted.size"),

    /** Files that are not backed up because the node rebuilds them or does not need them. */
    REBUILT(
        "query/",
        "machine-state.db*",
        HomeFileNames.MACHINE_SCHEMA,
        HomeFileNames.DIVERGENCE + "*",
        "latest-tree",
        "peers",
        "timing.json",
        HomeFileNames.GAS_BUDGET + "*",
        "unfinished-import",
        "lock",
        "lock.jvm",
        "consensus/FORMAT",
        "consensus/LOCK*",
        "consensus/log.spare");

    private final String names;

    Origin(String... names) {
      this.names = String.join(" ", names);
    }

    List<String> names() {
      return List.of(names.split(" ", -1));
    }
  }

  /** Receives a file with its name in the home. */
  interface Visitor {
    void visit(String name, Path file) throws IOException;
  }

  private HomeFileBackupPolicy() {}

  /**
   * Returns how the file with this slash-separated relative name is restored, or empty if no {@code
   * Origin} lists it.
   */
  static Optional<Origin> origin(String name) {
    if (isScratch(name)) {
      return Optional.of(Origin.REBUILT);
    }
    return Stream.of(Origin.values())
        .filter(origin -> origin.names().stream().anyMatch(row -> covers(row, name)))
        .findFirst();
  }

  /**
   * Returns whether a name is in {@code lost+found}, hidden (starts with a dot) or temporary (ends
   * with {@code .new}). Extensions choose their own names, so their files never count as hidden or
   * temporary.
   */
  private static boolean isScratch(String name) {
    List<String> parts = List.of(name.split("/", -1));
    return parts.contains("lost+found")
        || (!name.startsWith(EXTENSIONS)
            && parts.stream().anyMatch(part -> part.startsWith(".") || part.endsWith(".new")));
  }

  private static boolean covers(String row, String name) {
    return row.endsWith("*")
        ? name.startsWith(row.substring(0, row.length() - 1))
        : row.endsWith("/") ? (name + "/").startsWith(row) : name.equals(row);
  }

  /**
   * Returns whether a backup may contain a file with this name. The name must be listed as {@code
   * COPIED}, and must not be able to point outside the home on any file system.
   */
  static boolean mayCopy(String name) {
    return Stream.of(name.split("/", -1))
            .allMatch(part -> part.matches("[\\w.+=@-]{1,200}") && !part.matches("\\.+"))
        && origin(name).equals(Optional.of(Origin.COPIED));
  }

  /** Visits the files to copy, in order, without keeping their names in memory. */
  static void forEachCopied(Path home, Visitor visitor) throws IOException {
    for (String row : Origin.COPIED.names()) {
      String name = row.replaceFirst("/$", "");
      walk(name, home.resolve(name), visitor);
    }
  }

  private static void walk(String name, Path path, Visitor visitor) throws IOException {
    if (Files.isDirectory(path)) {
      forEachIn(
          name + "/",
          path,
          (inner, file) -> {
            if (!inner.equals(EXITS_MARK) && !inner.equals(FETCHED_MARK) && !isScratch(inner)) {
              walk(inner, file, visitor);
            }
          });
    } else if (Files.isRegularFile(path)) {
      visitor.visit(name, path);
    } else if (!Files.notExists(path, LinkOption.NOFOLLOW_LINKS)
        && !Files.isRegularFile(path)
        && !Files.isDirectory(path)) {
      throw new IOException(
          path + " is neither a readable file nor a directory; is its disk mounted?");
    }
  }

  /** Returns the sorted names of the home's files and directories that no {@code Origin} lists. */
  static List<String> unknown(NodeHome home) throws IOException {
    List<String> names = new ArrayList<>();
    forEachIn("", home.path(), (name, _) -> names.add(name));
    if (names.remove("consensus")) {
      forEachIn("consensus/", home.consensus(), (name, _) -> names.add(name));
    }
    return names.stream().filter(name -> origin(name).isEmpty()).sorted().toList();
  }

  private static void forEachIn(String prefix, Path directory, Visitor visitor) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
      for (Path file : files) {
        visitor.visit(prefix + file.getFileName(), file);
      }
    } catch (DirectoryIteratorException e) {
      throw new IOException("cannot list " + directory, e);
    }
  }
}
