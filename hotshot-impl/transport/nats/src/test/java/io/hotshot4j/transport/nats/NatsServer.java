package io.hotshot4j.transport.nats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A nats-server process on a free port of the loopback interface. */
final class NatsServer implements AutoCloseable {
  private static final Pattern CLIENTS = Pattern.compile("client connections on [0-9.]+:(\\d+)");
  private static final Pattern ROUTES = Pattern.compile("route connections on [0-9.]+:(\\d+)");
  private static final Pattern LEAVES = Pattern.compile("leafnode connections on [0-9.]+:(\\d+)");

  private final Process process;
  private final Path directory;
  final int port;

  private NatsServer(int wantedPort, String configuration) throws IOException {
    directory = Files.createTempDirectory("nats");
    Path file = Files.writeString(directory.resolve("nats.conf"), configuration);
    process =
        new ProcessBuilder(
                tool("nats-server"),
                "-c",
                file.toString(),
                "-a",
                "127.0.0.1",
                "-p",
                "" + wantedPort,
                "-D")
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("log").toFile())
            .start();
    Nodes.await("the server", () -> log().contains("Server is ready") || !process.isAlive());
    assertTrue(process.isAlive(), this::log);
    port = find(CLIENTS);
  }

  static NatsServer start(String configuration) {
    return start(-1, configuration);
  }

  static NatsServer start(int port, String configuration) {
    try {
      return new NatsServer(port, configuration);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the path of a program, or skips the test. */
  static String tool(String name) {
    Optional<Path> found =
        Stream.of((System.getenv("PATH") + ":/usr/sbin").split(File.pathSeparator))
            .map(place -> Path.of(place, name))
            .filter(Files::isExecutable)
            .findFirst();
    assumeTrue(found.isPresent(), name + " is not installed");
    return found.orElseThrow().toString();
  }

  String url() {
    return "nats://127.0.0.1:" + port;
  }

  int routePort() {
    Nodes.await("the cluster port", () -> ROUTES.matcher(log()).find());
    return find(ROUTES);
  }

  int leafPort() {
    Nodes.await("the port for leaf nodes", () -> LEAVES.matcher(log()).find());
    return find(LEAVES);
  }

  void reload(String configuration) throws IOException, InterruptedException {
    Files.writeString(directory.resolve("nats.conf"), configuration);
    signal("HUP");
  }

  /** Returns the number of open client connections. */
  long clients() {
    String log = log();
    return log.lines().filter(line -> line.contains("Client connection created")).count()
        - log.lines().filter(line -> line.contains("Client connection closed")).count();
  }

  private int find(Pattern pattern) {
    Matcher matcher = pattern.matcher(log());
    assertTrue(matcher.find(), this::log);
    return Integer.parseInt(matcher.group(1));
  }

  String log() {
    try {
      return Files.readString(directory.resolve("log"), StandardCharsets.ISO_8859_1);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void signal(String name) throws IOException, InterruptedException {
    assertEquals(
        0, new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).start().waitFor());
  }

  void kill() {
    process.destroyForcibly().onExit().join();
  }

  @Override
  public void close() {
    kill();
    try {
      for (String name : List.of("nats.conf", "log", "")) {
        Files.deleteIfExists(directory.resolve(name));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
