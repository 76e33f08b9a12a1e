package io.hotshot4j.bench;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.bench.interfaces.Chain;
import io.hotshot4j.bench.interfaces.Cost;
import io.hotshot4j.bench.interfaces.Row;
import io.hotshot4j.bench.load.Workspace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Option;

/** {@code hotshot-impl/testing/bench/interfaces}: what else users and operators call. */
@Command(
    name = "interfaces",
    description = {
      "Times the clients, reads, event streams, catch-up, snapshots, backups and replays on a chain"
          + " of a state machine, and on one of ten times the size. A ratio near 1 shows that the"
          + " cost grows with the work. The last columns give the time in which this machine hashes"
          + " a unit's data, and copies it to a synced file.",
      "CPU time is that of this JVM, which has the members and the Java client, without its"
          + " compilers. For JavaScript, which needs Node.js and npm, it is only the client's."
    })
final class Interfaces extends Program {
  private static final int REFERENCE_BYTES = 64 << 20;

  /** A member writes its changes to the database within this time. */
  private static final long FLUSH_MILLIS = 15_000;

  @Option(
      names = "--rows",
      split = ",",
      paramLabel = "ROW",
      showDefaultValue = Visibility.NEVER,
      description = "Only some of: ${COMPLETION-CANDIDATES}.")
  private List<Row> rows = new ArrayList<>(List.of(Row.values()));

  @Option(
      names = "--size",
      paramLabel = "N",
      description =
          "Calls in the smaller chain, each of which adds an account, a name and an event. A client"
              + " makes N / 250 calls at once, and the large blocks have 0.4 N events of 1 KiB.")
  private int size = 5_000;

  @Option(
      names = "--members",
      paramLabel = "N",
      description = "Running members, who all must sign.")
  private int members = 1;

  @Option(names = "--seconds", paramLabel = "S", description = "Least CPU time of a measurement.")
  private double seconds = 1;

  @Option(names = "--seed", paramLabel = "N", description = "Seed of the calls and the keys read.")
  private long seed = 1;

  /** See {@code --help}. */
  public static void main(String[] arguments) {
    new Interfaces().run(arguments);
  }

  @Override
  public Integer call() throws Exception {
    requireRange("--size", size, 10, 100_000);
    requireRange("--members", members, 1, 3);
    require(seconds > 0, "--seconds must be above 0");
    MarkdownTable table = new MarkdownTable();
    long began = System.currentTimeMillis();
    try (Chain large = new Chain(members, 10 * size, seed);
        Chain small = new Chain(members, size, seed + 1)) {
      Thread.sleep(Math.min(FLUSH_MILLIS, System.currentTimeMillis() - began));
      byte[] data = new byte[REFERENCE_BYTES];
      new Random(seed).nextBytes(data);
      double hashing = hashMicros(data);
      double copying = copyMicros(data);
      for (Row row : EnumSet.copyOf(rows)) {
        // The small chain comes last, so that a JVM that still warms up raises the ratio.
        row.measure(small, seconds);
        Cost tenfold = row.measure(large, seconds);
        Cost usual = row.measure(small, seconds);
        System.err.println(row + ": " + both(usual.cpuMicros(), tenfold.cpuMicros()) + " µs");
        table
            .row()
            .cell("Interface", row.title)
            .cell("Unit", row.unit)
            .cell("CPU µs", both(usual.cpuMicros(), tenfold.cpuMicros()))
            .cell("CPU ratio", MarkdownTable.number(tenfold.cpuMicros() / usual.cpuMicros()))
            .cell("Elapsed µs", both(usual.elapsedMicros(), tenfold.elapsedMicros()))
            .cell(
                "Elapsed ratio",
                MarkdownTable.number(tenfold.elapsedMicros() / usual.elapsedMicros()))
            .cell("SHA-256 µs", MarkdownTable.number(hashing * tenfold.bytes()))
            .cell(
                "Copy µs",
                MarkdownTable.number(row.usesDisk ? copying * tenfold.bytes() : Double.NaN));
      }
    }
    System.out.print(table);
    return 0;
  }

  private static String both(double usual, double tenfold) {
    return MarkdownTable.number(usual) + " / " + MarkdownTable.number(tenfold);
  }

  /** Returns the shortest time for a byte, among the slices of the data. */
  private static double hashMicros(byte[] data) {
    int slice = 64 << 10;
    long least = Long.MAX_VALUE;
    for (int at = 0; at < data.length; at += slice) {
      long began = System.nanoTime();
      var _ = Sha256.hash(Bytes.wrap(data).slice(at, slice));
      least = Math.min(least, System.nanoTime() - began);
    }
    return least / 1e3 / slice;
  }

  /** Returns the time for a byte of a file that is copied and synced. */
  private static double copyMicros(byte[] data) throws IOException {
    try (Workspace workspace = new Workspace()) {
      Path original = workspace.directory(0);
      try (FileChannel file = FileChannel.open(Files.write(original, data), WRITE)) {
        file.force(true);
      }
      long began = System.nanoTime();
      try (FileChannel from = FileChannel.open(original);
          FileChannel to = FileChannel.open(workspace.directory(1), CREATE_NEW, WRITE)) {
        // Not transferTo, with which some file systems share the blocks instead.
        for (ByteBuffer buffer = ByteBuffer.allocateDirect(1 << 20);
            from.read(buffer) > 0;
            buffer.compact()) {
          to.write(buffer.flip());
        }
        to.force(true);
      }
      return (System.nanoTime() - began) / 1e3 / data.length;
    }
  }
}
