package io.hotshot4j.bench;

import static io.hotshot4j.bench.MarkdownTable.number;
import static io.hotshot4j.bench.MarkdownTable.spread;

import io.hotshot4j.bench.Settings.StorageKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hotshot-impl/testing/bench/drift}: whether a change has made the engine slower. */
@Command(
    name = "drift",
    description = {
      "Compares the engine's throughput in two versions, in interleaved starts of each version's"
          + " own benchmark: four replica processes, the CDN, 1 KiB and 8,192 in flight. A version"
          + " is a built checkout, or a commit, which is built once below target/drift.",
      "Exit code: 3 if NEW is clearly slower, otherwise 1 if a start failed, otherwise 0."
    })
final class Drift extends Series {
  static final int REGRESSION = 3;

  /** Two builds of nearly the same code can differ by this much in every start. */
  private static final double NEGLIGIBLE = 1.03;

  @Parameters(index = "0", paramLabel = "BASE", description = "The version to compare with.")
  String base = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "NEW",
      description = "The version to test. Default: the working tree, which must be built.")
  @Nullable String tested;

  @Option(
      names = "--storage",
      paramLabel = "KIND",
      split = ",",
      description = "Storage modes to measure: memory, durable.")
  List<StorageKind> storages = List.of(StorageKind.values());

  String maven = "mvn";

  private final Samples samples = new Samples();

  private record Side(String name, List<String> run) {}

  enum Verdict {
    SLOWER,
    FASTER,
    NO_CLEAR_DIFFERENCE,
    TOO_FEW_STARTS;

    static Verdict of(Ratio.Estimate ratio) {
      if (Double.isNaN(ratio.low())) {
        return TOO_FEW_STARTS;
      }
      if (ratio.high() < 1 && ratio.mean() < 1 / NEGLIGIBLE) {
        return SLOWER;
      }
      return ratio.low() > 1 && ratio.mean() > NEGLIGIBLE ? FASTER : NO_CLEAR_DIFFERENCE;
    }
  }

  Drift() {
    repeat = 4;
    warmup = 14;
    seconds = 4;
    graceSeconds = 60;
  }

  /** See {@code --help}. */
  public static void main(String[] arguments) {
    new Drift().run(arguments);
  }

  @Override
  public Integer call() throws InterruptedException {
    checkTiming();
    List<Side> sides = new ArrayList<>();
    try {
      sides.add(new Side("new", (tested == null ? workingTree() : find(tested)).run()));
      sides.add(new Side("base", find(base).run()));
    } catch (IOException e) {
      require(false, String.valueOf(e.getMessage()));
    }
    for (int round = 1; round <= repeat; round++) {
      Collections.reverse(sides); // Neither side always starts after the other.
      for (StorageKind storage : storages) {
        for (Side side : sides) {
          measure(side, storage, round);
        }
      }
    }
    System.out.printf(
        "Base: %s. New: %s. Starts: %d each, with %d s of warm-up.%n%n%s",
        base, tested == null ? "the working tree" : tested, repeat, warmup, table());
    int exitCode = report();
    return storages.stream().anyMatch(each -> Verdict.of(ratio(each).estimate()) == Verdict.SLOWER)
        ? REGRESSION
        : exitCode;
  }

  private Checkout workingTree() throws IOException, InterruptedException {
    Checkout checkout = new Checkout(root);
    Optional<String> changed = checkout.unbuiltSource();
    if (changed.isPresent()) {
      throw new IOException(
          changed.get()
              + " is newer than the build. Run mvn -DskipTests package, or name this directory as"
              + " NEW to measure it as it was built");
    }
    return checkout;
  }

  private Checkout find(String version) throws IOException, InterruptedException {
    Path directory = Path.of(version).toAbsolutePath();
    return Files.isDirectory(directory)
        ? new Checkout(directory)
        : new Checkout(root).build(version, maven);
  }

  private void measure(Side side, StorageKind storage, int round) throws InterruptedException {
    String name = side.name() + ", " + storage;
    attempt(
        name,
        round,
        () -> {
          Figures figures = saturate(side.run(), "--processes --storage " + storage);
          samples.add(round, name, figures.number("txPerSecond"));
          samples.add(round, name + ", CPU", figures.number("cpuSecondsPer10k"));
        });
  }

  private Ratio ratio(StorageKind storage) {
    return samples.ratio("new, " + storage, "base, " + storage);
  }

  private MarkdownTable table() {
    MarkdownTable table = new MarkdownTable();
    for (StorageKind storage : storages) {
      Ratio.Estimate estimate = ratio(storage).estimate();
      table
          .row()
          .cell("storage", storage)
          .cell("base, tx/s", spread(samples.numbers("base, " + storage)))
          .cell("new, tx/s", spread(samples.numbers("new, " + storage)))
          .cell("base, CPU s/10k", spread(samples.numbers("base, " + storage + ", CPU")))
          .cell("new, CPU s/10k", spread(samples.numbers("new, " + storage + ", CPU")))
          .cell("new / base", ratio(storage))
          .cell("95 % interval", number(estimate.low()) + " to " + number(estimate.high()))
          .cell("verdict", Verdict.of(estimate).name().toLowerCase(Locale.ROOT).replace('_', ' '));
    }
    return table;
  }
}
