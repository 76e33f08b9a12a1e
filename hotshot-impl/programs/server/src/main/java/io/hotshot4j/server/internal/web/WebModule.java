package io.hotshot4j.server.internal.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.hotshot4j.support.internal.file.NpmPackageInstaller;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Bundles the JavaScript client with viem, so that a page loads nothing from other hosts. */
public final class WebModule {
  private static final List<String> SOURCES =
      List.of(
          "hotshot.js",
          "abi.js",
          "accounts.js",
          "bridge.js",
          "bytes.js",
          "calls.js",
          "doubts.js",
          "errors.js",
          "exit-proofs.js",
          "funds.js",
          "journal.js",
          "nodes.js",
          "outcomes.js",
          "payments.js",
          "payouts.js",
          "proofs.js",
          "reads.js",
          "recipients.js",
          "requests.js",
          "sender.js",
          "storage.js",
          "time.js",
          "transactions.js",
          "typed.js",
          "wallet.js");

  private WebModule() {}

  /**
   * Writes the client and its dependencies as one ES module.
   *
   * @param tools a directory for the sources and the pinned npm packages; created if missing
   * @throws IOException if that fails; the message says what is missing
   */
  public static void bundle(Path tools, Path file) throws IOException, InterruptedException {
    NpmPackageInstaller packages =
        new NpmPackageInstaller(tools.toAbsolutePath(), Path.of("npm"), WebModule.class);
    try {
      packages.install(false);
    } catch (IOException e) {
      throw new IOException(
          "cannot install viem, which needs Node.js 26 or later with npm: " + e.getMessage(), e);
    }
    for (String name : SOURCES) {
      try (InputStream source = requireNonNull(WebModule.class.getResourceAsStream(name), name)) {
        Files.write(tools.resolve(name), source.readAllBytes());
      }
    }
    Process esbuild =
        new ProcessBuilder(
                packages.modules().resolve(".bin/esbuild").toString(),
                "hotshot.js",
                "--bundle",
                "--format=esm",
                "--minify",
                "--outfile=" + file.toAbsolutePath())
            .directory(tools.toFile())
            .redirectErrorStream(true)
            .start();
    try (InputStream output = esbuild.getInputStream()) {
      String log = new String(output.readAllBytes(), UTF_8);
      if (esbuild.waitFor() != 0) {
        throw new IOException("cannot write " + file + ": " + log.strip());
      }
    } finally {
      esbuild.destroy();
    }
  }
}
