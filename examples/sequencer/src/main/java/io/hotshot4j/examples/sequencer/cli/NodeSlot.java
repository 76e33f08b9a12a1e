package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.DefaultDirectories;
import io.hotshot4j.program.internal.file.Directories;
import io.hotshot4j.support.internal.file.DirectoryLock;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.transport.cdn.CdnAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A numbered, locked data directory for a node that has neither {@code --port} nor {@code
 * --storage}. Nodes that start together get different directories, and a restarted node gets that
 * of a stopped one, with its key. The operating system releases the lock if the process is killed.
 */
record NodeSlot(Path directory, DirectoryLock lock) implements AutoCloseable {
  /**
   * Returns the default directory that holds the numbered data directories of the nodes that use
   * this CDN server. Each network has its own.
   */
  static Path network(CdnAddress server) {
    String host = server.host().toLowerCase(Locale.ROOT);
    boolean isLocal = List.of("127.0.0.1", "::1").contains(host);
    String name = isLocal ? "localhost" : host.replaceAll("[^a-z0-9.-]", "_");
    return DefaultDirectories.named("cdn-" + name + "-" + server.port());
  }

  /**
   * Locks and returns the lowest-numbered data directory under {@code network} that is not in use.
   */
  static NodeSlot claim(Path network) {
    try {
      Directories.createForState(network);
      for (int number = 1; ; number++) {
        String name = "sequencer-" + number;
        Optional<DirectoryLock> lock = DirectoryLock.tryLock(network, "." + name + ".lock");
        if (lock.isPresent()) {
          // A node that names the directory with --storage holds only the directory's own lock.
          if (!NodeHome.of(network.resolve(name)).isInUse()) {
            return new NodeSlot(network.resolve(name), lock.get());
          }
          lock.get().close();
        }
      }
    } catch (IOException | NodeException e) {
      throw new ProgramException(
          "cannot use %s: %s; choose a data directory with --storage"
              .formatted(network, FailureText.describe(e)),
          e);
    }
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
