package io.hotshot4j.transport.cdn.internal.server;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.transport.cdn.CdnServer;
import io.hotshot4j.transport.cdn.CdnServerOptions;
import io.hotshot4j.transport.cdn.CdnTimeouts;
import io.hotshot4j.transport.cdn.TestServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/**
 * A CDN server with default limits, but patient, in a JVM of its own, for the members 0 to n - 1.
 */
public final class ServerProcess implements AutoCloseable {
  private static final String PORT = "port ";

  private final Process process;
  private final List<String> output = new CopyOnWriteArrayList<>();

  /** The port it listens on. */
  public final int port;

  /** Starts it with these options of the JVM. */
  public ServerProcess(int members, String... options) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of(options));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(ServerProcess.class.getName(), String.valueOf(members)));
    process = new ProcessBuilder(command).redirectErrorStream(true).start();
    BufferedReader reader =
        new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8));
    String line = reader.readLine();
    while (line != null && !line.startsWith(PORT)) {
      output.add(line);
      line = reader.readLine();
    }
    if (line == null) {
      throw new IOException("the server did not start: " + output);
    }
    port = Integer.parseInt(line.substring(PORT.length()));
    Thread listener = new Thread(() -> reader.lines().forEach(output::add), "server-output");
    listener.setDaemon(true);
    listener.start();
  }

  /** The genesis of the members with the seeds 0 to n - 1. */
  static Genesis genesis(int members) {
    return Genesis.of(
        Committee.ofEqualStake(
            IntStream.range(0, members)
                .mapToObj(i -> Ed25519.insecureKeyPair(i).publicKey())
                .toList()));
  }

  /** What it has written. */
  public List<String> output() {
    return output;
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }

  /**
   * Argument: the number of members. The property tls gives it a key. Runs until its input ends.
   */
  public static void main(String[] arguments) throws IOException {
    int members = Integer.parseInt(arguments[0]);
    Duration timeout = Duration.ofMinutes(10);
    CdnServerOptions options =
        CdnServerOptions.of(0, members)
            .withGenesis(genesis(members))
            .withTimeouts(new CdnTimeouts(timeout, Duration.ofSeconds(1), timeout));
    CdnServer.Builder builder = CdnServer.builder(options, Ed25519.verifier()).admitAnyKey();
    if (Boolean.getBoolean("tls")) {
      builder.key(TestServer.KEY);
    }
    try (CdnServer server = builder.start()) {
      System.out.println(PORT + server.port());
      System.in.readAllBytes();
    }
  }
}
