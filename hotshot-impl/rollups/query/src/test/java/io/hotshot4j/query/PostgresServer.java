package io.hotshot4j.query;

import static java.nio.file.StandardOpenOption.APPEND;

import io.hotshot4j.testkit.FreePorts;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;

/**
 * A PostgreSQL server with a temporary directory, for tests that need a real one. Where it cannot
 * be had they are skipped and say so. The variable {@code HOTSHOT4J_TEST_POSTGRESQL} may name one
 * that runs already, as {@code jdbc:postgresql://HOST/DATABASE?user=NAME}; its schemas are made
 * anew.
 */
public final class PostgresServer implements AutoCloseable {
  private static final String USER = "hotshot";

  /** A role that has to say its password; whoever needs it makes it. */
  public static final String GUARDED = "guarded";

  private static final String GIVEN = "HOTSHOT4J_TEST_POSTGRESQL";

  /** Started with the first test that needs it, ended with the process. */
  private static final class Shared {
    static final Optional<PostgresServer> SERVER = start();

    private static Optional<PostgresServer> start() {
      String given = System.getenv().getOrDefault(GIVEN, "");
      if (!given.isEmpty()) {
        return Optional.of(new PostgresServer(given, List.of(), Path.of("")));
      }
      Optional<PostgresServer> server = PostgresServer.start();
      server.ifPresent(
          running -> Runtime.getRuntime().addShutdownHook(new Thread(running::close, "postgres")));
      return server;
    }
  }

  private final String url;
  private final List<String> command;
  private final Path directory;
  private @Nullable Process process;

  private PostgresServer(String url, List<String> command, Path directory) {
    this.url = url;
    this.command = command;
    this.directory = directory;
  }

  /** The one of this process; without it the test that asks is skipped. */
  public static PostgresServer shared() {
    Assumptions.assumeTrue(Shared.SERVER.isPresent(), "there is no PostgreSQL on this machine");
    return Shared.SERVER.orElseThrow();
  }

  /** Starts a server for one test, which closes it; without PostgreSQL the test is skipped. */
  public static PostgresServer own() {
    Optional<PostgresServer> server = start();
    Assumptions.assumeTrue(server.isPresent(), "there is no PostgreSQL on this machine");
    return server.orElseThrow();
  }

  private static Optional<PostgresServer> start() {
    Optional<Path> programs = programs();
    if (programs.isEmpty()) {
      return missing("neither initdb on the PATH nor pg_config nor /usr/lib/postgresql");
    }
    try {
      Path directory = Files.createTempDirectory("hotshot4j-postgres");
      Optional<List<String>> user = unprivileged(directory);
      if (user.isEmpty()) {
        return missing("it does not run as root, and root can become nobody else here");
      }
      Path data = directory.resolve("data");
      List<String> init = new ArrayList<>(user.get());
      init.addAll(
          List.of(
              programs.get().resolve("initdb").toString(),
              "--pgdata=" + data,
              "--username=" + USER,
              "--auth=trust",
              "--encoding=UTF8",
              "--locale=C",
              "--no-sync"));
      Path log = directory.resolve("initdb.log");
      if (run(init, log) != 0) {
        return missing(Files.readString(log));
      }
      Path access = data.resolve("pg_hba.conf");
      String rules = "host all " + GUARDED + " 127.0.0.1/32 scram-sha-256\n";
      Files.writeString(access, rules + Files.readString(access));
      // Not on the command line, so that a test can turn it on.
      Files.writeString(data.resolve("postgresql.conf"), "fsync = off\n", APPEND);
      return Optional.of(serve(user.get(), programs.get(), directory));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static PostgresServer serve(List<String> user, Path programs, Path directory)
      throws IOException {
    int port = FreePorts.next();
    List<String> command = new ArrayList<>(user);
    command.addAll(
        List.of(
            programs.resolve("postgres").toString(),
            "-D" + directory.resolve("data"),
            "-p" + port,
            "-clisten_addresses=127.0.0.1",
            "-cunix_socket_directories="));
    String url = "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=" + USER;
    PostgresServer server = new PostgresServer(url, command, directory);
    server.begin();
    return server;
  }

  /** Starts a streaming replica, which lags once its link to this server is cut. */
  public PostgresServer replica(Relay link) {
    try {
      Path copy = Files.createTempDirectory("hotshot4j-postgres");
      List<String> user = unprivileged(copy).orElseThrow();
      Path programs = programs().orElseThrow();
      List<String> backup = new ArrayList<>(user);
      backup.addAll(
          List.of(
              programs.resolve("postgres").toRealPath().resolveSibling("pg_basebackup").toString(),
              "--dbname=" + link.instead(url).substring("jdbc:".length()),
              "--pgdata=" + copy.resolve("data"),
              "--checkpoint=fast",
              "--write-recovery-conf",
              "--no-sync"));
      Path log = copy.resolve("backup.log");
      if (run(backup, log) != 0) {
        throw new AssertionError(Files.readString(log));
      }
      return serve(user, programs, copy);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Offers TLS with a certificate and its key, from PEM files. */
  public void offerTls(Path certificate, Path key) throws IOException {
    Files.copy(certificate, directory.resolve("data/server.crt"));
    // The server refuses a key that another user owns.
    Path copy = Files.copy(key, directory.resolve("data/server.key"));
    Files.setOwner(copy, Files.getOwner(directory));
    set("ssl", true);
  }

  /** Changes a setting of the whole server, and waits until it applies. */
  public void set(String name, boolean isOn) {
    execute("ALTER SYSTEM SET " + name + " = " + isOn);
    while (number("SELECT current_setting('" + name + "')::boolean::int") != (isOn ? 1 : 0)) {
      execute("SELECT pg_reload_conf()");
    }
  }

  /** Makes a replica the primary. */
  public void promote() {
    execute("SELECT pg_promote()");
  }

  /** Kill -9 of all its processes. */
  public void kill() {
    if (process != null) {
      List<ProcessHandle> backends = process.descendants().toList();
      process.destroyForcibly().onExit().join();
      backends.forEach(ProcessHandle::destroyForcibly);
    }
  }

  /** Returns HOST:PORT. */
  public String host() {
    return URI.create(url.substring("jdbc:".length())).getAuthority();
  }

  /** Returns the result of a query for one number. */
  public long number(String sql) {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      rows.next();
      return rows.getLong(1);
    } catch (SQLException e) {
      throw new AssertionError(sql, e);
    }
  }

  private static Optional<PostgresServer> missing(String why) {
    System.err.println("tests with PostgreSQL are skipped: " + why.strip());
    return Optional.empty();
  }

  private void begin() throws IOException {
    Path log = directory.resolve("server.log");
    Process started =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
    process = started;
    try {
      while (!answers()) {
        if (started.waitFor(20, TimeUnit.MILLISECONDS)) {
          throw new AssertionError(Files.readString(log));
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError(e);
    }
  }

  private boolean answers() {
    try (Connection connection = DriverManager.getConnection(url)) {
      return connection.isValid(1);
    } catch (SQLException _) {
      return false;
    }
  }

  /**
   * Kill -9 of the process that serves one connection: the server ends all others and recovers from
   * its log, as after a crash of the machine.
   */
  public void crash() {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT pg_backend_pid()")) {
      rows.next();
      ProcessHandle backend = ProcessHandle.of(rows.getLong(1)).orElseThrow();
      backend.destroyForcibly();
      backend.onExit().join();
    } catch (SQLException _) {
      // The connection ends with its process.
    }
  }

  /** The address of a schema, made if missing. */
  public String schema(String name) {
    execute("CREATE SCHEMA IF NOT EXISTS " + name);
    return url + "&currentSchema=" + name;
  }

  /** A line to it that can be cut. */
  public Relay relay() {
    URI address = URI.create(url.substring("jdbc:".length()));
    return new Relay(new InetSocketAddress(address.getHost(), address.getPort()));
  }

  /** Has a statement executed by its owner. */
  public void execute(String sql) {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    } catch (SQLException e) {
      throw new AssertionError(sql, e);
    }
  }

  @Override
  public void close() {
    kill();
    try (Stream<Path> files = Files.walk(directory)) {
      files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
    } catch (IOException | UncheckedIOException _) {
      // A process of the server may still be ending; the directory is temporary.
    }
  }

  private static Optional<Path> programs() {
    Stream<Path> onPath =
        Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator)).map(Path::of);
    return Stream.of(onPath, configured().stream(), installed().stream())
        .flatMap(each -> each)
        .filter(bin -> Files.isExecutable(bin.resolve("initdb")))
        .filter(bin -> Files.isExecutable(bin.resolve("postgres")))
        .findFirst();
  }

  private static Optional<Path> configured() {
    try {
      Process config = new ProcessBuilder("pg_config", "--bindir").start();
      String said = new String(config.getInputStream().readAllBytes());
      return said.isBlank() ? Optional.empty() : Optional.of(Path.of(said.strip()));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /** Where Debian has them: the newest first. */
  private static List<Path> installed() {
    Path root = Path.of("/usr/lib/postgresql");
    if (!Files.isDirectory(root)) {
      return List.of();
    }
    try (Stream<Path> versions = Files.list(root)) {
      return versions.sorted(Comparator.reverseOrder()).map(each -> each.resolve("bin")).toList();
    } catch (IOException _) {
      return List.of();
    }
  }

  /** What to put in front of a command so that root does not run it; the directory is theirs. */
  private static Optional<List<String>> unprivileged(Path directory) throws IOException {
    if (!Files.getAttribute(directory, "unix:uid").equals(0)) {
      return Optional.of(List.of());
    }
    List<String> mapped = List.of("unshare", "--user", "--map-user=1", "--map-group=1");
    if (works(mapped, directory)) {
      return Optional.of(mapped);
    }
    List<String> other = List.of("setpriv", "--reuid=1", "--regid=1", "--clear-groups");
    if (works(other, directory)) {
      Files.setAttribute(directory, "unix:uid", 1);
      return Optional.of(other);
    }
    return Optional.empty();
  }

  private static boolean works(List<String> prefix, Path directory) {
    List<String> command = new ArrayList<>(prefix);
    command.add("true");
    try {
      return run(command, directory.resolve("user.log")) == 0;
    } catch (IOException _) {
      return false;
    }
  }

  private static int run(List<String> command, Path log) throws IOException {
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(log.toFile())
        .start()
        .onExit()
        .join()
        .exitValue();
  }
}
