package io.hotshot4j.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** What the tests of this package ask of an exploration. */
final class Exploration {
  private static final Path COUNTEREXAMPLES = Path.of("src/test/resources/counterexamples");

  private Exploration() {}

  /** Nothing is wrong, and every state within the bounds was seen. */
  static Report completeAndSound(Bounds bounds) {
    Report report = run(bounds);
    assertEquals(Optional.empty(), report.violation(), () -> String.join("\n", report.story()));
    assertTrue(report.complete(), report::summary);
    return report;
  }

  /**
   * Asserts that a mutant violates a property. Replays its stored counterexample, and searches only
   * if that no longer shows the violation.
   */
  static Report violated(Bounds bounds, String what) {
    Path file = COUNTEREXAMPLES.resolve(bounds.mutant() + ".txt");
    Report replayed = new Explorer(bounds, System.out::println).replay(lines(file));
    if (replayed.violation().filter(found -> found.contains(what)).isPresent()) {
      return replayed;
    }
    Report report = search(bounds, what);
    System.out.println("New counterexample for " + file + ":");
    report.story().forEach(System.out::println);
    return report;
  }

  /** Asserts that a full search finds a violation; its counterexample is a shortest one. */
  static Report search(Bounds bounds, String what) {
    Report report = run(bounds);
    assertTrue(report.violation().orElse("nothing is wrong").contains(what), report::summary);
    return report;
  }

  private static List<String> lines(Path file) {
    try {
      return Files.exists(file) ? Files.readAllLines(file) : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Report run(Bounds bounds) {
    Report report = new Explorer(bounds, System.out::println).run();
    System.out.println(report.summary());
    return report;
  }
}
