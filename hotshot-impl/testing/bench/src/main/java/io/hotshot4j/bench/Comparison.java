package io.hotshot4j.bench;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The figures of this build, and with {@code --base} those of another checkout beside them. */
final class Comparison {
  @Option(
      names = "--base",
      paramLabel = "CHECKOUT",
      description =
          "Also measure this built checkout of release 8 or later, in interleaved starts.")
  private @Nullable Path base;

  private final Samples samples = new Samples();
  private final Set<String> names = new LinkedHashSet<>();

  /**
   * One version in one round.
   *
   * @param other empty for this build
   */
  record Side(String name, Optional<Checkout> other, Recorder figures) {
    /** Returns what precedes this build's class path in a member's JVM. */
    List<String> jars() {
      return other.map(it -> it.jars() + "/*").stream().toList();
    }
  }

  void check(Program program) {
    program.require(
        base == null || Files.isDirectory(new Checkout(base).jars()),
        "--base " + base + " is not a built checkout; run mvn -DskipTests package there");
  }

  /** Returns the versions to start in a round. Neither always starts after the other. */
  List<Side> sides(int round) {
    Side own = side(round, "new", Optional.empty());
    if (base == null) {
      return List.of(own);
    }
    Side other = side(round, "base", Optional.of(new Checkout(base)));
    return round % 2 == 1 ? List.of(other, own) : List.of(own, other);
  }

  private Side side(int round, String side, Optional<Checkout> other) {
    return new Side(
        side,
        other,
        new Recorder((name, value) -> {
          names.add(name);
          samples.add(round, side + name, value);
        }));
  }

  String table() {
    MarkdownTable table = new MarkdownTable();
    for (String name : names) {
      table
          .row()
          .cell("figure", name)
          .cell("result", MarkdownTable.spread(samples.numbers("new" + name)));
      if (base != null) {
        table
            .cell("base", MarkdownTable.spread(samples.numbers("base" + name)))
            .cell("result / base", samples.ratio("new" + name, "base" + name));
      }
    }
    return table.toString();
  }
}
