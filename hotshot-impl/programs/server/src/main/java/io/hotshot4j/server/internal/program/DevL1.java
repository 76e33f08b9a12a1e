package io.hotshot4j.server.internal.program;

import com.google.common.util.concurrent.Uninterruptibles;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.types.Mnemonic;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.http.ApiSettings;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The L1 for development: a Foundry anvil process on loopback, which mines a block each second and
 * finalizes it within a few seconds.
 */
record DevL1(Process process, URI url, Path log, boolean isKept) implements AutoCloseable {

  /** Anvil's default. */
  static final long CHAIN_ID = 31_337;

  private static final int SAVING_SECONDS = 20;
  private static final String MNEMONIC = "test ".repeat(11) + "junk";

  static DevL1 start(String program, int port, Path directory, Path chain, boolean isKept) {
    Path log = directory.resolve("anvil.log");
    ProcessBuilder anvil =
        new ProcessBuilder(
            program,
            "--host=" + ApiSettings.LOOPBACK,
            "--port=" + port,
            "--block-time=1",
            "--slots-in-an-epoch=1",
            "--cache-path=" + directory.resolve("anvil"),
            "--silent");

    if (isKept) { // Save only at exit, or a stale file would look current.
      anvil.command().addAll(List.of("--state=" + chain, "--state-interval=31536000"));
    } else if (Files.exists(chain)) {
      anvil.command().add("--load-state=" + chain);
    }
    try {
      Process process = anvil.redirectErrorStream(true).redirectOutput(log.toFile()).start();
      return new DevL1(
          process, URI.create("http://" + ApiSettings.LOOPBACK + ":" + port), log, isKept);
    } catch (IOException e) {
      throw new ProgramException(
          "cannot start "
              + program
              + ": install it with 'npm install --global @foundry-rs/anvil@1.7.1', or name it with --anvil",
          e);
    }
  }

  /** Returns the private key of one of anvil's ten public test accounts. */
  static Bytes secret(int account) {
    return Mnemonic.secret(MNEMONIC, account);
  }

  boolean isListening() {
    try (Socket socket = new Socket(url.getHost(), url.getPort())) {
      return socket.isConnected();
    } catch (IOException _) {
      return false;
    }
  }

  void requireAlive() throws IOException {
    if (!process.isAlive()) {
      throw new IOException(
          "anvil has exited with status %s. %s"
              .formatted(process.exitValue(), Files.readString(log))
              .strip());
    }
  }

  /** Stops anvil and its children, because npm's anvil is a script that starts the server. */
  @Override
  public void close() {
    List<ProcessHandle> children = process.descendants().toList();
    if (isKept) {
      ProcessHandle server = children.isEmpty() ? process.toHandle() : children.getLast();
      server.destroy(); // It saves its chain as it exits.
      awaitExit(server);
    }
    children.forEach(ProcessHandle::destroyForcibly);
    awaitExit(process.destroyForcibly().toHandle());
  }

  /**
   * Polls until a process has ended, or the time that anvil gets to save its chain is over. It
   * avoids {@code onExit}, which depends on the common pool.
   */
  private static void awaitExit(ProcessHandle process) {
    for (int i = 0; i < SAVING_SECONDS * 100 && process.isAlive(); i++) {
      Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(10));
    }
  }
}
