package io.hotshot4j.chaos.process;

import io.hotshot4j.harness.Program;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A small disk, in memory, that one process sees and nobody else. */
final class SmallDisk {
  private static final List<String> OWN_MOUNTS = List.of("unshare", "-r", "-m");
  private static final int MEBIBYTE = 1 << 20;
  private static final int SIZE = 256;

  private final Path directory;

  SmallDisk(Path directory) throws IOException {
    this.directory = Files.createDirectories(directory);
  }

  /** Whether this machine lets an ordinary user have mounts of his own. */
  static boolean isPossible() {
    try {
      return Program.isInstalled("unshare")
          && new ProcessBuilder(with(List.of("mount", "-t", "tmpfs", "none", "/mnt")))
                  .redirectErrorStream(true)
                  .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                  .start()
                  .waitFor()
              == 0;
    } catch (IOException _) {
      return false;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** The command for a process that has the disk at the directory. */
  List<String> command(List<String> command) {
    String mount = "mount -t tmpfs -o size=" + SIZE + "m none \"$0\" && exec \"$@\"";
    return Stream.of(with(List.of("sh", "-c", mount, directory.toString())), command)
        .flatMap(List::stream)
        .toList();
  }

  /** Leaves a tenth of it free: too little to go on for long, and enough to go on for now. */
  void fill(Program owner) {
    Path seen = Path.of("/proc/" + owner.pid().orElseThrow() + "/root" + directory);
    try (OutputStream filler = Files.newOutputStream(seen.resolve("filler"))) {
      long room = seen.toFile().getUsableSpace() - SIZE / 10 * (long) MEBIBYTE;
      for (long written = 0; written < room; written += MEBIBYTE) {
        filler.write(new byte[MEBIBYTE]);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<String> with(List<String> command) {
    return Stream.concat(OWN_MOUNTS.stream(), command.stream()).toList();
  }
}
