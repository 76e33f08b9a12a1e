package io.hotshot4j.chaos.process;

import java.util.Locale;
import java.util.Optional;

/** A scenario, step or attack that a command line can name. */
public interface Choice {
  /** Returns the name of its enum constant. */
  String name();

  /** Returns its line in the help. */
  String description();

  /** Returns its name on a command line. */
  default String code() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns what this machine lacks for it. */
  default Optional<String> obstacle() {
    return Optional.empty();
  }
}
