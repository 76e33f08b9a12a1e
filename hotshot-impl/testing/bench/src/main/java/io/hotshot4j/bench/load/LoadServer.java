package io.hotshot4j.bench.load;

import io.hotshot4j.support.internal.thread.DaemonThreads;
import java.io.EOFException;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;

/** Where a replica in a process of its own takes load: says its port, then serves one generator. */
public final class LoadServer implements AutoCloseable {
  private static final int TIMEOUT_MILLIS = 300_000;

  private final ServerSocket server;
  private final PrintStream announcements;

  /** Binds a free port. Nothing else that is printed reaches the launcher after this. */
  public LoadServer() throws IOException {
    server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    server.setSoTimeout(TIMEOUT_MILLIS);
    announcements =
        new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
    System.setOut(System.err);
  }

  /** Announces the port and serves until the generator hangs up. */
  public void serve(Loaded replica, Outbox outbox, int length) throws IOException {
    announcements.println(server.getLocalPort());
    try (Wire wire = new Wire(server.accept())) {
      DaemonThreads.start("bench-writer", () -> outbox.drainTo(wire));
      while (true) {
        switch (wire.readKind()) {
          case Wire.SUBMIT -> replica.submit(wire.readTransactions(length), length);
          case Wire.ASK_COUNTERS -> {
            wire.readLongs();
            wire.writeLongs(Wire.COUNTERS, replica.counters().fields());
          }
          case Wire.ASK_ROLE -> {
            wire.readLongs();
            wire.writeLongs(Wire.ROLE, replica.takesLoad() ? 1 : 0);
          }
          case Wire.ASK_NUMBER ->
              wire.writeLongs(Wire.NUMBER, replica.number((int) wire.readLongs()[0]));
          default -> throw new IOException("unknown request from the load generator");
        }
      }
    } catch (EOFException _) {
      // The generator is done.
    }
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
