package io.hotshot4j.support.internal.file;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * Installs, with npm, the packages of the {@code package-lock.json} resource next to {@code owner}
 * into a directory.
 */
public record NpmPackageInstaller(Path directory, Path npm, Class<?> owner) {
  private static final String LOCK = "package-lock.json";

  /** Returns the directory of the installed packages. */
  public Path modules() {
    return directory.resolve("node_modules");
  }

  /**
   * Installs the packages, unless this or another process has already done so.
   *
   * @param all whether to include the development dependencies
   */
  public void install(boolean all) throws IOException, InterruptedException {
    synchronized (NpmPackageInstaller.class) {
      Files.createDirectories(directory);

      try (FileChannel channel =
              FileChannel.open(
                  directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
          FileLock lock = channel.lock()) {
        installLocked(lock, all);
      }
    }
  }

  private void installLocked(FileLock held, boolean all) throws IOException, InterruptedException {
    if (!held.isValid()) {
      throw new IOException(directory + " cannot be locked");
    }
    // This marker file is written last, so it shows that an installation has completed.
    Path mark = directory.resolve("installed");
    String wanted = resource(LOCK);
    String present = Files.exists(mark) ? Files.readString(mark) : "";
    if (present.equals("all\n" + wanted) || !all && present.equals("programs\n" + wanted)) {
      return;
    }
    Files.deleteIfExists(mark);
    Files.writeString(directory.resolve(LOCK), wanted);
    Files.writeString(directory.resolve("package.json"), resource("package.json"));
    run(all);
    Files.writeString(mark, (all ? "all\n" : "programs\n") + wanted);
  }

  private void run(boolean all) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(npm.toString(), "ci"));
    if (!all) {
      command.add("--omit=dev");
    }
    command.addAll(List.of("--ignore-scripts", "--no-audit", "--no-fund", "--prefer-offline"));
    Path log = directory.resolve("npm.log");
    Process process =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      process.getOutputStream().close();
      if (process.waitFor() != 0) {
        String said = new String(Files.readAllBytes(log), StandardCharsets.UTF_8).strip();
        throw new IOException(
            "npm could not install the packages of " + directory.resolve(LOCK) + ":\n" + said);
      }
    } finally {
      process.destroy();
    }
  }

  private String resource(String name) throws IOException {
    try (InputStream in = owner.getResourceAsStream(name)) {
      if (in == null) {
        throw new IOException(name + " is missing next to " + owner);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
