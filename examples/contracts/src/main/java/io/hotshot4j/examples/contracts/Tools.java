package io.hotshot4j.examples.contracts;

import io.hotshot4j.support.internal.file.NpmPackageInstaller;
import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Programs that are not part of the JVM: an EVM node, installed with npm from the lock file of this
 * module, so that everybody has the same one.
 */
public final class Tools {
  private Tools() {}

  /**
   * The program {@code anvil}. It is taken from the cache directory, installed there first if it is
   * missing, or else found on the PATH.
   *
   * @param cache a directory for nothing else; made if missing
   * @throws IOException if there is none to be had; the message says what to install
   */
  public static Path anvil(Path cache) throws IOException, InterruptedException {
    return anvil(cache, searchPath());
  }

  static Path anvil(Path cache, String searchPath) throws IOException, InterruptedException {
    Optional<Path> npm = onPath("npm", searchPath);
    Optional<Path> own = onPath("anvil", searchPath);
    if (npm.isPresent()) {
      NpmPackageInstaller packages = new NpmPackageInstaller(cache, npm.get(), Tools.class);
      packages.install(false);
      Optional<Path> installed = program(packages.modules(), "anvil");
      if (installed.isPresent()) {
        return installed.get();
      }
    }
    return own.orElseThrow(() ->
        new IOException(
            npm.isPresent()
                ? "npm installs anvil only with Node.js 26 or later on Linux and macOS; update"
                    + " Node.js, or install Foundry, so that anvil is on the PATH"
                : "npm and anvil are not on the PATH; install Node.js 26 or later with npm,"
                    + " or Foundry"));
  }

  /**
   * A directory in which scripts of Node.js find the wallet library viem.
   *
   * @param cache as for {@link #anvil}
   * @param all whether they are to find ethers and the compiler, too
   * @throws IOException if it cannot be installed; the message says what is missing
   */
  public static Path wallets(Path cache, boolean all) throws IOException, InterruptedException {
    return packages(cache, Tools.class, all);
  }

  /**
   * Installs the packages of {@code package.json} and {@code package-lock.json}, which are
   * resources next to {@code owner}, and returns the directory in which scripts find them.
   *
   * @param cache a directory for nothing else; made if missing
   * @param all whether to include the development dependencies
   * @throws IOException if they cannot be installed; the message says what is missing
   */
  public static Path packages(Path cache, Class<?> owner, boolean all)
      throws IOException, InterruptedException {
    Path npm =
        onPath("npm", searchPath())
            .orElseThrow(() ->
                new IOException("npm is not on the PATH; install Node.js 26 or later with npm"));
    new NpmPackageInstaller(cache, npm, owner).install(all);
    return cache.toAbsolutePath();
  }

  /** A program of Foundry among installed packages, whatever the platform. */
  static Optional<Path> program(Path modules, String name) throws IOException {
    Path foundry = modules.resolve("@foundry-rs");
    if (!Files.isDirectory(foundry)) {
      return Optional.empty();
    }
    try (DirectoryStream<Path> packages = Files.newDirectoryStream(foundry, name + "-*")) {
      for (Path each : packages) {
        Path program = each.resolve("bin").resolve(name);
        if (Files.isExecutable(program)) {
          return Optional.of(program.toAbsolutePath());
        }
      }
    }
    return Optional.empty();
  }

  static Optional<Path> onPath(String program, String searchPath) {
    for (String directory : searchPath.split(File.pathSeparator)) {
      Path file = Path.of(directory.isEmpty() ? "." : directory, program);
      if (Files.isRegularFile(file) && Files.isExecutable(file)) {
        return Optional.of(file.toAbsolutePath());
      }
    }
    return Optional.empty();
  }

  static String searchPath() {
    String path = System.getenv("PATH");
    return path == null ? "" : path;
  }
}
