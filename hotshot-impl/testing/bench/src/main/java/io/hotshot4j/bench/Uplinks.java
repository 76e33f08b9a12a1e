package io.hotshot4j.bench;

import static io.hotshot4j.bench.MarkdownTable.number;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hotshot-impl/testing/bench/uplinks}: whole frames against pieces in a mesh. */
@Command(
    name = "uplinks",
    description =
        "Measures how long a broadcast in a mesh takes to reach every member, sent whole and in"
            + " pieces, when each member's uplink is limited. Needs root, unshare and tc, and changes"
            + " only a network namespace of its own.")
final class Uplinks extends Program {
  @Option(
      names = "--nodes",
      paramLabel = "N",
      split = ",",
      description = "Committee sizes, 2 to 64.")
  List<Integer> sizes = List.of(4, 10, 31);

  @Option(names = "--mbits", paramLabel = "R", split = ",", description = "Uplinks, in Mbit/s.")
  List<Integer> rates = List.of(1_000, 100);

  @Option(
      names = "--kib",
      paramLabel = "K",
      split = ",",
      description = "Frame sizes, 32 to 4096 KiB.")
  List<Integer> lengths = List.of(256, 1_024, 4_096);

  @Option(names = "--repeat", paramLabel = "K", description = "Broadcasts of each kind.")
  int repeat = 3;

  @Option(names = "--warmup", paramLabel = "S", description = "Warm-up for each committee size.")
  int warmup = 10;

  /** See {@code --help}. */
  public static void main(String[] arguments) {
    new Uplinks().run(arguments);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    sizes.forEach(size -> requireRange("--nodes", size, 2, 64));
    rates.forEach(rate -> requireAtLeast("--mbits", rate, 1));
    lengths.forEach(length -> requireRange("--kib", length, 32, 4_096));
    requireAtLeast("--repeat", repeat, 1);
    require(ShapedMesh.isInEmptyNamespace(), "start this program with its launcher, as root");
    MarkdownTable table = new MarkdownTable();
    for (int size : sizes) {
      try (ShapedMesh mesh = new ShapedMesh(size)) {
        Measurement.progress("warming up " + size + " members");
        for (long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(warmup);
            System.nanoTime() < end; ) {
          mesh.broadcast(false, 256 << 10);
          mesh.broadcast(true, 256 << 10);
        }
        for (int rate : rates) {
          mesh.limit(rate);
          for (int length : lengths) {
            measure(
                mesh,
                table.row().cell("n", size).cell("Mbit/s", rate).cell("KiB", length),
                length << 10);
            Measurement.progress("measured " + length + " KiB at " + rate + " Mbit/s");
          }
        }
      }
    }
    System.out.print(table);
    return 0;
  }

  private void measure(ShapedMesh mesh, MarkdownTable row, int length) throws InterruptedException {
    double[] whole = new double[repeat];
    double[] pieces = new double[repeat];
    for (int i = 0; i < repeat; i++) {
      whole[i] = mesh.broadcast(false, length);
      pieces[i] = mesh.broadcast(true, length);
    }
    double wholeMillis = Spread.of(whole).median();
    double piecesMillis = Spread.of(pieces).median();
    row.cell("whole, ms", number(wholeMillis))
        .cell("pieces, ms", number(piecesMillis))
        .cell("pieces / whole", number(piecesMillis / wholeMillis));
  }
}
