package io.hotshot4j.bench;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/**
 * Values by name and round. In a file, each is a line of round, name and value, separated by tabs.
 * Round 0 holds what describes the whole run.
 */
final class Samples {
  private final Map<String, SortedMap<Integer, String>> values = new HashMap<>();

  /** Reads lines, except for a last one that was cut off. */
  static Samples parse(String text) {
    Samples samples = new Samples();
    for (String line : wholeLines(text).lines().toList()) {
      String[] fields = line.split("\t", -1);
      if (fields.length != 3 || !fields[0].matches("\\d{1,9}")) {
        throw new IllegalArgumentException("expected round, name and value, but found: " + line);
      }
      samples.add(Integer.parseInt(fields[0]), fields[1], fields[2]);
    }
    return samples;
  }

  static String wholeLines(String text) {
    return text.substring(0, text.lastIndexOf('\n') + 1);
  }

  /** Adds a value, and returns its line. */
  String add(int round, String name, Object value) {
    String text = textOf(value);
    values.computeIfAbsent(name, _ -> new TreeMap<>()).put(round, text);
    return round + "\t" + name + "\t" + text + "\n";
  }

  /** Returns a value as it is stored. */
  static String textOf(Object value) {
    return value.toString().replaceAll("\\s+", " ");
  }

  Optional<Double> number(int round, String name) {
    return Optional.ofNullable(byRound(name).get(round)).map(Double::valueOf);
  }

  /** Returns the first value of this name, or a dash. */
  String text(String name) {
    return byRound(name).values().stream().findFirst().orElse("–");
  }

  List<Double> numbers(String name) {
    return numbers(name, _ -> true);
  }

  /** Returns the values of the rounds that pass a test. */
  List<Double> numbers(String name, IntPredicate round) {
    return byRound(name).entrySet().stream()
        .filter(entry -> round.test(entry.getKey()))
        .map(entry -> Double.valueOf(entry.getValue()))
        .toList();
  }

  Spread spread(String name) {
    return Spread.of(numbers(name));
  }

  Ratio ratio(String name, String base) {
    List<Double> pairs = new ArrayList<>();
    byRound(name)
        .forEach((round, value) -> {
          String other = byRound(base).get(round);
          if (other != null) {
            pairs.add(Double.parseDouble(value) / Double.parseDouble(other));
          }
        });
    return new Ratio(spread(name).median() / spread(base).median(), pairs);
  }

  private SortedMap<Integer, String> byRound(String name) {
    return values.getOrDefault(name, new TreeMap<>());
  }
}
