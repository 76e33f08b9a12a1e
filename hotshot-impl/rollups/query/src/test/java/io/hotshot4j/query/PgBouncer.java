package io.hotshot4j.query;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotshot4j.testkit.FreePorts;
import java.io.File;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A real PgBouncer in front of a server. Without one, the test is skipped. */
public final class PgBouncer implements AutoCloseable {
  private static final String CONFIGURATION =
      """
      [databases]
      pooled = host=%s port=%d dbname=%s
      [pgbouncer]
      listen_addr = 127.0.0.1
      listen_port = %d
      unix_socket_dir =
      auth_type = trust
      auth_file = %s
      server_round_robin = 1
      %s
      """;

  private final Process process;
  private final String url;

  /** Starts it for one role of the database at a URL. */
  public PgBouncer(Path directory, String direct, String role, String... settings)
      throws IOException, InterruptedException {
    Optional<Path> program =
        Stream.of((System.getenv("PATH") + ":/usr/sbin").split(File.pathSeparator))
            .map(bin -> Path.of(bin, "pgbouncer"))
            .filter(Files::isExecutable)
            .findFirst();
    assumeTrue(program.isPresent(), "there is no PgBouncer on this machine");
    URI server = URI.create(direct.substring("jdbc:".length()));
    int port = FreePorts.next();
    Path users = Files.writeString(directory.resolve("users"), "\"" + role + "\" \"\"\n");
    boolean isRoot = Files.getAttribute(directory, "unix:uid").equals(0);
    directory.toFile().setExecutable(true, false);
    String more = String.join("\n", settings) + (isRoot ? "\nuser = nobody" : "");
    Path file =
        Files.writeString(
            directory.resolve("pgbouncer.ini"),
            CONFIGURATION.formatted(
                server.getHost(),
                server.getPort(),
                server.getPath().substring(1),
                port,
                users,
                more));
    Path log = directory.resolve("log");
    process =
        new ProcessBuilder(program.get().toString(), file.toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    while (!listens(port)) {
      assertTrue(!process.waitFor(10, TimeUnit.MILLISECONDS), Files.readString(log));
    }
    url = "jdbc:postgresql://127.0.0.1:" + port + "/pooled?user=" + role;
  }

  private static boolean listens(int port) {
    try (Socket socket = new Socket("127.0.0.1", port)) {
      return socket.isConnected();
    } catch (IOException _) {
      return false;
    }
  }

  /** Returns the address of the database behind it. */
  public String url() {
    return url;
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
