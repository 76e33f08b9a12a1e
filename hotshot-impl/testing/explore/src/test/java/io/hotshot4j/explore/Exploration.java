package io.hotshot4j.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.explore.Explorer.StateCheck;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The assertions about explorations that the tests share. */
final class Exploration {
  private static final Path COUNTEREXAMPLES = Path.of("src/test/resources/counterexamples");

  private Exploration() {}

  /** Nothing is wrong, and every state within the bounds was seen. */
  static Report completeAndSound(Bounds bounds) {
    return assertCompleteAndSound(run(bounds, _ -> StateCheck.NONE));
  }

  /** The same, and the network decides again from one in so many combinations of members. */
  static Liveness completeAndLive(Bounds bounds, int oneIn) {
    Explorer explorer = new Explorer(bounds, System.out::println);
    Liveness liveness = new Liveness(explorer, oneIn);
    Report report = explorer.run(liveness);
    System.out.println(report.summary() + "; " + liveness.summary());
    assertCompleteAndSound(report);
    return liveness;
  }

  private static Report assertCompleteAndSound(Report report) {
    assertEquals(Optional.empty(), report.violation(), () -> String.join("\n", report.story()));
    assertTrue(report.complete(), report::summary);
    return report;
  }

  /**
   * Asserts that a mutant violates a property. Replays its stored counterexample, and searches only
   * if that no longer shows the violation.
   */
  static Report violated(Bounds bounds, String what) {
    return violated(bounds, what, _ -> StateCheck.NONE);
  }

  /** The same for a mutant that halts the network. */
  static Report halts(Bounds bounds) {
    return violated(bounds, "a halt", explorer -> new Liveness(explorer, 1));
  }

  private static Report violated(Bounds bounds, String what, Function<Explorer, StateCheck> check) {
    Report replayed = replay(bounds, bounds.mutant(), check);
    if (replayed.violation().filter(found -> found.contains(what)).isPresent()) {
      return replayed;
    }
    Report report = search(bounds, what, check);
    System.out.println("New counterexample for " + file(bounds.mutant()) + ":");
    report.story().forEach(System.out::println);
    return report;
  }

  /** Takes the steps of a mutant's stored counterexample, as far as these bounds allow. */
  static Report replay(Bounds bounds, Mutant of, Function<Explorer, StateCheck> check) {
    Explorer explorer = new Explorer(bounds, System.out::println);
    return explorer.replay(lines(file(of)), check.apply(explorer));
  }

  /** Asserts that a full search finds a violation; its counterexample is a shortest one. */
  static Report search(Bounds bounds, String what) {
    return search(bounds, what, _ -> StateCheck.NONE);
  }

  private static Report search(Bounds bounds, String what, Function<Explorer, StateCheck> check) {
    Report report = run(bounds, check);
    assertTrue(report.violation().orElse("nothing is wrong").contains(what), report::summary);
    return report;
  }

  private static Path file(Mutant mutant) {
    return COUNTEREXAMPLES.resolve(mutant + ".txt");
  }

  private static List<String> lines(Path file) {
    try {
      return Files.exists(file) ? Files.readAllLines(file) : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Report run(Bounds bounds, Function<Explorer, StateCheck> check) {
    Explorer explorer = new Explorer(bounds, System.out::println);
    Report report = explorer.run(check.apply(explorer));
    System.out.println(report.summary());
    return report;
  }
}
