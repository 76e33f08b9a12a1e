package io.hotshot4j.examples.sequencer.live;

import io.hotshot4j.api.types.PublicKey;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The names that the status web page shows for members. They belong to keys, because a member's
 * index depends on the order in which the members joined, and changes with the epoch.
 */
public record MemberNames(Map<PublicKey, String> names) {
  /** No names, so that the page shows each member's index. */
  public static final MemberNames NONE = new MemberNames(Map.of());

  private static final Pattern NAME = Pattern.compile("[^,=\\p{Cc}]{1,32}");

  /** Checks that each name is valid and belongs to one key. */
  public MemberNames {
    names = Map.copyOf(names);
    for (String name : names.values()) {
      if (!NAME.matcher(name).matches()) {
        throw new IllegalArgumentException(
            "the name '"
                + name
                + "' must have 1 to 32 printable characters other than ',' and '='");
      }
    }
    if (names.values().stream().distinct().count() < names.size()) {
      throw new IllegalArgumentException("two keys have the same name; give each its own");
    }
  }

  /** Parses the format of {@link #toString}. */
  public static MemberNames parse(String text) {
    Map<PublicKey, String> names = new HashMap<>();
    for (String entry : text.split(",", -1)) {
      String[] parts = entry.split("=", 2);
      if (parts.length < 2) {
        throw new IllegalArgumentException("'" + entry + "' must have the form KEY=NAME");
      }
      PublicKey key = PublicKey.parse(parts[0].strip());
      if (names.put(key, parts[1].strip()) != null) {
        throw new IllegalArgumentException("the key " + key + " has two names; remove one");
      }
    }
    return new MemberNames(names);
  }

  /** Returns the name of a key, if it has one. */
  public Optional<String> of(PublicKey key) {
    return Optional.ofNullable(names.get(key));
  }

  /** Returns {@code KEY=NAME} for each member, separated by commas. */
  @Override
  public String toString() {
    return names.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .map(entry -> entry.getKey() + "=" + entry.getValue())
        .collect(Collectors.joining(","));
  }
}
