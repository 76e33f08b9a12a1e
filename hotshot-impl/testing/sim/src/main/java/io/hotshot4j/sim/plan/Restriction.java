package io.hotshot4j.sim.plan;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Suppresses some of a seed's faults. Shrinking a failing run means finding a restriction that
 * leaves few faults and still fails.
 *
 * @param off the kinds that are disabled entirely
 * @param kept for each listed kind, the occurrences that are injected, numbered from 1; other kinds
 *     are not restricted, except that {@link FaultKind#EPOCH_END}, {@link
 *     FaultKind#VERSION_2_GENESIS} and {@link FaultKind#SMALL_LIMITS} occur only if they are listed
 */
public record Restriction(Set<FaultKind> off, Map<FaultKind, Set<Long>> kept) {
  /** The restriction that suppresses nothing. */
  public static final Restriction NONE = new Restriction(Set.of(), Map.of());

  /** Copies the sets. */
  public Restriction {
    off = off.isEmpty() ? Set.of() : Set.copyOf(off);
    Map<FaultKind, Set<Long>> copy = new EnumMap<>(FaultKind.class);
    kept.forEach((kind, ordinals) -> copy.put(kind, Set.copyOf(ordinals)));
    kept = Map.copyOf(copy);
  }

  /** Returns the numbers of the changes of members that take place, in ascending order. */
  List<Long> changes() {
    return off.contains(FaultKind.EPOCH_END)
        ? List.of()
        : kept.getOrDefault(FaultKind.EPOCH_END, Set.of()).stream().sorted().toList();
  }

  /** Returns whether a kind that occurs only on request is listed. */
  boolean requests(FaultKind kind) {
    return !off.contains(kind) && !kept.getOrDefault(kind, Set.of()).isEmpty();
  }

  boolean allows(FaultKind kind, long ordinal) {
    Set<Long> ordinals = kept.get(kind);
    return ordinals == null || ordinals.contains(ordinal);
  }

  /** Returns a copy that also disables the given kind. */
  public Restriction without(FaultKind kind) {
    EnumSet<FaultKind> more = EnumSet.of(kind);
    more.addAll(off);
    return new Restriction(more, kept);
  }

  /** Returns a copy that injects only the given occurrences of a kind. */
  public Restriction keeping(FaultKind kind, Set<Long> ordinals) {
    Map<FaultKind, Set<Long>> more = new EnumMap<>(FaultKind.class);
    more.putAll(kept);
    more.put(kind, ordinals);
    return new Restriction(off, more);
  }

  /** Returns a string such as {@code -LOSS,CRASH=1;5}, or the empty string for {@link #NONE}. */
  @Override
  public String toString() {
    TreeSet<String> words = new TreeSet<>();
    off.forEach(kind -> words.add("-" + kind));
    kept.forEach((kind, ordinals) ->
        words.add(
            kind
                + "="
                + String.join(
                    ";", new TreeSet<>(ordinals).stream().map(String::valueOf).toList())));
    return String.join(",", words);
  }

  /**
   * Parses the format of {@link #toString}.
   *
   * @throws IllegalArgumentException if a kind or a number is invalid
   */
  public static Restriction parse(String text) {
    Restriction restriction = NONE;
    for (String word : text.isBlank() ? new String[0] : text.strip().split(",", -1)) {
      if (word.startsWith("-")) {
        restriction = restriction.without(FaultKind.valueOf(word.substring(1)));
      } else {
        int equals = word.indexOf('=');
        if (equals < 0) {
          throw new IllegalArgumentException("expected -KIND or KIND=1;2;3, not " + word);
        }
        Set<Long> ordinals = new TreeSet<>();
        for (String number : word.substring(equals + 1).split(";", -1)) {
          if (!number.isEmpty()) {
            ordinals.add(Long.valueOf(number));
          }
        }
        restriction = restriction.keeping(FaultKind.valueOf(word.substring(0, equals)), ordinals);
      }
    }
    return restriction;
  }
}
