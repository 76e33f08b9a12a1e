package io.hotshot4j.runtimesim.internal.host;

import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.runtimesim.kit.SimScheduler;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.runtimesim.net.SimNet;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.support.internal.file.FileTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The machines of one run and their network. Their files are deleted when the run ends. */
public final class SimHosts {
  /** Linux keeps this directory in memory, where a sync costs nothing. */
  private static final String MEMORY = "/dev/shm";

  private static final String PREFIX = "hotshot-simulation-";

  final Universe universe;
  final SimScheduler time;
  final KnownSignatures signatures = new KnownSignatures();
  private final List<SimHost> hosts = new ArrayList<>();
  private final SimNet net;
  private final Path directory;

  interface FileWork {
    void run() throws IOException;
  }

  /** Creates a machine for each key. A key may occur twice, and must not be a secret. */
  public SimHosts(Universe universe, SimScheduler time, Dice dice, List<KeyPair> keys) {
    this.universe = universe;
    this.time = time;
    net =
        new SimNet(
            universe, dice.split(), keys.stream().map(key -> key.publicKey().toPeerId()).toList());
    try {
      Path memory = Path.of(MEMORY);
      directory =
          Files.isWritable(memory)
              ? Files.createTempDirectory(memory, PREFIX)
              : Files.createTempDirectory(PREFIX);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    time.atEnd(() -> FileTrees.delete(directory));
    for (KeyPair key : keys) {
      hosts.add(new SimHost(this, hosts.size(), key, dice.split()));
    }
    hosts.forEach(host -> time.atEnd(host::releaseFiles));
  }

  public SimHost get(int index) {
    return hosts.get(index);
  }

  public SimNet net() {
    return net;
  }

  /** Returns a path that is on no machine, for example for a backup. */
  public Path file(String name) {
    return directory.resolve(name);
  }

  static void unchecked(FileWork work) {
    try {
      work.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static void copy(Path from, Path to) throws IOException {
    FileTrees.delete(to);
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Files.copy(file, to.resolve(from.relativize(file)));
      }
    }
  }
}
