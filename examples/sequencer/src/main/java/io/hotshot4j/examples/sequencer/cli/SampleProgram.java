package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.examples.sequencer.demo.NodeClient;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;

/**
 * Runs a CDN server and two members in this process until a transaction is decided. The build puts
 * the classes that this run loads into a class data sharing archive, so that the programs start
 * sooner. A single member would not load the classes for peer-to-peer connections and their TLS.
 */
public final class SampleProgram {
  private static final long LONGEST_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final long PAUSE_MILLIS = 50;
  private static final List<String> READ =
      List.of(
          "/v0/status/block-height",
          "/v0/availability/block/1",
          "/v0/availability/leaf/0/2",
          "/metrics");

  private SampleProgram() {}

  /** Runs the program. The argument is an empty directory for the members' state. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    int cdnPort = freePort();
    run(
        CdnServerProgram.commandLine(Map.of()),
        "--port=" + cdnPort,
        "--num-nodes=2",
        "--start-delay=0s");
    NodeClient first = startMember(cdnPort, Path.of(arguments[0], "1"));
    NodeClient second = startMember(cdnPort, Path.of(arguments[0], "2"));
    long end = System.nanoTime() + LONGEST_NANOS;
    if (await(first, "/readyz", end)) {
      String hash = first.submit(1, "sample");
      await(second, "/v0/availability/transaction/hash/" + hash, end);
      READ.forEach(second::get);
    }
    System.exit(0);
  }

  private static NodeClient startMember(int cdnPort, Path state) throws IOException {
    int port = freePort();
    run(
        SequencerProgram.commandLine(Map.of()),
        "--port=" + port,
        "--host=localhost",
        "--cdn-url=tcp://localhost:" + cdnPort,
        "--storage=" + state);
    return new NodeClient(port);
  }

  private static void run(CommandLine program, String... arguments) {
    DaemonThreads.start(program.getCommandName(), () -> program.execute(arguments));
  }

  private static boolean await(NodeClient node, String path, long end) throws InterruptedException {
    while (System.nanoTime() < end) {
      if (node.get(path).filter(answer -> answer.status() == 200).isPresent()) {
        return true;
      }
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    }
    return false;
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}
