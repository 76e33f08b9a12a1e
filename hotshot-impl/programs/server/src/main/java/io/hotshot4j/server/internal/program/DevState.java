package io.hotshot4j.server.internal.program;

import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Programs;
import io.hotshot4j.support.internal.file.DurableFiles;
import io.hotshot4j.support.internal.file.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The directory in which the {@code dev} command keeps the genesis, each member's data directory
 * and a rollup's L1 chain.
 */
record DevState(Path directory, boolean hasL1) {
  Path home(int member) {
    return directory.resolve("node" + member);
  }

  Path genesis() {
    return directory.resolve("genesis.json");
  }

  Path chain() {
    return directory.resolve("l1.json");
  }

  /**
   * Returns the file that is written at the end of a first start. A rollup's holds the bridge
   * contract's address, and is written again at each later start.
   */
  Path readyMark() {
    return directory.resolve(hasL1 ? "bridge" : "ready");
  }

  /**
   * Returns whether the directory has a stopped network, or false if it is empty or was missing.
   */
  boolean open() throws IOException {
    DurableFiles.createDirectories(directory);
    if (Files.exists(readyMark())) {
      PrivateFiles.restrictDirectory(directory);
      Programs.expecting(NodeHome.of(home(1))::lock, NodeException.class).close();
      if (hasL1
          && (Files.notExists(chain())
              || Files.getLastModifiedTime(chain())
                      .compareTo(Files.getLastModifiedTime(readyMark()))
                  < 0)) {
        throw new ProgramException(
            "anvil has not saved its chain in "
                + directory
                + ". If it still runs, stop it with a plain kill; otherwise delete the directory");
      }
      return true;
    }
    try (Stream<Path> files = Files.list(directory)) {
      if (files.findAny().isPresent()) {
        throw new ProgramException(
            "--state: "
                + directory
                + " is neither empty nor the state of a "
                + (hasL1 ? "rollup" : "network without L1")
                + " that has become ready; empty it, or name another directory");
      }
    }
    PrivateFiles.restrictDirectory(directory);
    return false;
  }

  /** Returns a copy whose last member lacks its database, and so executes every block again. */
  DevState copyForRehearsal(Path target, int members) throws IOException {
    Path source = directory.toRealPath();
    DevState copy = new DevState(target, hasL1);
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file : files.toList()) {
        Path next = target.resolve(source.relativize(file));
        if (!next.toString()
            .startsWith(copy.home(members).resolve(RollupNode.DATABASE).toString())) {
          Files.copy(file, next);
        }
      }
    }
    return copy;
  }
}
