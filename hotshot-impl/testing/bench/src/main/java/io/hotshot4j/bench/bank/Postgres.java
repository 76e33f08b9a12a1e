package io.hotshot4j.bench.bank;

import io.hotshot4j.bench.load.Child;
import io.hotshot4j.testkit.FreePorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** A PostgreSQL server on loopback with default settings. Unlike that of the tests, it syncs. */
final class Postgres implements AutoCloseable {
  private final Path programs = programs();
  private final int port = FreePorts.next();
  private final Path directory;
  final Child server;

  Postgres(Path directory) throws IOException, InterruptedException {
    this.directory = directory;
    Child.output(
        directory,
        command("initdb", "--username=bench", "--auth=trust", "--locale=C", "--no-sync"));
    String[] command =
        command(
            "postgres",
            "-p" + port,
            "-h127.0.0.1",
            "-cunix_socket_directories=",
            "-clog_min_messages=fatal");
    server = Child.startWithoutAnswers("postgres", List.of(command));
  }

  /** The server may still be starting. Nodes wait for it. */
  String url() {
    return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=bench";
  }

  /** PostgreSQL does not run as root, so root starts it in a user namespace. */
  private String[] command(String program, String... arguments) throws IOException {
    List<String> command = new ArrayList<>();
    if (Files.getAttribute(directory, "unix:uid").equals(0)) {
      command.addAll(List.of("unshare", "--user", "--map-user=1", "--map-group=1"));
    }
    command.addAll(
        List.of(programs.resolve(program).toString(), "-D" + directory.resolve("postgres")));
    command.addAll(List.of(arguments));
    return command.toArray(String[]::new);
  }

  private static Path programs() throws IOException {
    File[] versions =
        Objects.requireNonNullElse(new File("/usr/lib/postgresql").listFiles(), new File[0]);
    return Stream.concat(
            Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1)),
            Stream.of(versions).sorted(Comparator.reverseOrder()).map(version -> version + "/bin"))
        .map(Path::of)
        .filter(bin -> Files.isExecutable(bin.resolve("initdb")))
        .findFirst()
        .orElseThrow(
            () -> new IOException("initdb must be on the PATH or below /usr/lib/postgresql"));
  }

  @Override
  public void close() throws IOException {
    try (server) {
      Child.output(directory, command("pg_ctl", "stop", "--mode=immediate"));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
