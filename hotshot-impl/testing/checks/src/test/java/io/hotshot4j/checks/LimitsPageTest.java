package io.hotshot4j.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * In each row of the limits page, the numbers in the second column equal the constants in the
 * third. Constants are read from the sources, because the examples are not on this class path.
 */
class LimitsPageTest {
  private static final Pattern QUANTITY = Pattern.compile("(\\d+(?:,\\d{3})*)( [KMG]iB|)");
  private static final Map<String, Integer> SHIFTS = Map.of(" KiB", 10, " MiB", 20, " GiB", 30);
  private static final Pattern CALL =
      Pattern.compile("(?:new \\w+|Duration\\.ofSeconds)\\((.*)\\)");
  private static final Pattern OPERATION = Pattern.compile("(\\S+) (<<|\\*|/) (\\S+)");
  private static final Map<Path, String> SOURCES = SourceTree.mainSources();

  private final String page = SourceTree.text(SourceTree.root().resolve("doc/reference/limits.md"));

  @Test
  void everyRowMatchesItsConstants() {
    assertEquals(List.of(), wrongRows(page));
  }

  @Test
  void aWrongNumberUnitOrNameIsFound() {
    assertEquals(1, wrongRows(page.replace("| 4,096 members", "| 4,095 members")).size());
    assertEquals(1, wrongRows(page.replace("MiB by default", "KiB by default")).size());
    assertThrows(AssertionError.class, () -> wrongRows(page.replace("MAX_MEMBERS", "RENAMED")));
  }

  @Test
  void connectionsAreTheSumOfTheQuotas() {
    long waiters = values("Waiters", "MAX_WAITERS").getFirst();
    List<Long> sums = List.of(otherConnections(0) + waiters, otherConnections(1) + waiters / 2);
    Matcher stated = Pattern.compile("adds up to [^.]*").matcher(page);
    assertTrue(stated.find());
    assertEquals(sums, quantities(stated.group()));
  }

  private static long otherConnections(int index) {
    return Stream.of("POSTS", "READS", "SPARE", "Streams.QUOTA")
            .mapToLong(quota -> values("HttpBounds", quota).get(index))
            .sum()
        + 3 * values("RequestBounds", "OF_PROBE").get(index)
        + values("LivePage", "MAX_WATCHERS").getFirst();
  }

  private static List<String> wrongRows(String text) {
    return text.lines()
        .filter(line -> line.startsWith("| ") && !line.endsWith("| Constants |"))
        .flatMap(row -> {
          String[] cells = row.replace("`", "").split(" ?\\| ?", -1);
          List<Long> actual = values("", cells[3]);
          return actual.equals(quantities(cells[2]))
              ? Stream.empty()
              : Stream.of(row + " but the code has " + actual);
        })
        .toList();
  }

  private static List<Long> quantities(String text) {
    return QUANTITY
        .matcher(text)
        .results()
        .map(n -> Long.parseLong(n.group(1).replace(",", "")) << SHIFTS.getOrDefault(n.group(2), 0))
        .toList();
  }

  /** Evaluates an expression within a class. A constructor call yields its arguments. */
  private static List<Long> values(String type, String expression) {
    Matcher call = CALL.matcher(expression);
    if (call.matches()) {
      return values(type, call.group(1));
    }
    if (expression.contains(", ")) {
      return Stream.of(expression.split(", ", -1)).flatMap(e -> values(type, e).stream()).toList();
    }
    Matcher operation = OPERATION.matcher(expression);
    if (operation.matches()) {
      long left = values(type, operation.group(1)).getFirst();
      long right = values(type, operation.group(3)).getFirst();
      return switch (operation.group(2)) {
        case "<<" -> List.of(left << right);
        case "*" -> List.of(left * right);
        default -> List.of(left / right);
      };
    }
    if (expression.matches("[\\d_]+L?")) {
      return List.of(Long.parseLong(expression.replaceAll("[_L]", "")));
    }
    int dot = expression.indexOf('.');
    String owner = dot < 0 ? type : expression.substring(0, dot);
    return values(owner, initializer(owner, expression.substring(dot + 1)));
  }

  private static String initializer(String type, String name) {
    Pattern declaration = Pattern.compile(" " + Pattern.quote(name) + " =\\s+([^;]*);");
    List<String> found =
        SOURCES.entrySet().stream()
            .filter(source -> source.getKey().endsWith(type + ".java"))
            .flatMap(source -> declaration.matcher(source.getValue()).results())
            .map(match -> match.group(1))
            .toList();
    assertEquals(1, found.size(), "declarations of " + type + "." + name);
    return found.getFirst();
  }
}
