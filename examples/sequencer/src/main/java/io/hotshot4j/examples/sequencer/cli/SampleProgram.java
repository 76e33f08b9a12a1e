package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.examples.sequencer.demo.NodeClient;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;

/**
 * Runs a CDN server and a single member in this process until a transaction is decided. The build
 * archives the classes that this loads, which cuts the programs' start-up time by a third.
 */
public final class SampleProgram {
  private static final long LONGEST_NANOS = TimeUnit.SECONDS.toNanos(30);
  private static final long PAUSE_MILLIS = 50;

  private SampleProgram() {}

  /** Runs the program. The argument is an empty directory for the member's state. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    int cdnPort = freePort();
    int port = freePort();
    run(
        CdnServerProgram.commandLine(Map.of()),
        "--port=" + cdnPort,
        "--num-nodes=1",
        "--start-delay=1s");
    run(
        SequencerProgram.commandLine(Map.of()),
        "--port=" + port,
        "--host=localhost",
        "--cdn-url=tcp://localhost:" + cdnPort,
        "--storage=" + arguments[0]);
    long end = System.nanoTime() + LONGEST_NANOS;
    NodeClient node = new NodeClient(port);
    if (await(node, "/readyz", end)) {
      String hash = node.submit(1, "sample");
      await(node, "/v0/availability/transaction/hash/" + hash, end);
    }
    System.exit(0);
  }

  private static void run(CommandLine program, String... arguments) {
    Thread thread = new Thread(() -> program.execute(arguments), program.getCommandName());
    thread.setDaemon(true);
    thread.start();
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
    try (ServerSocket socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    }
  }
}
