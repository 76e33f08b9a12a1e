package io.hotshot4j.chaos.process;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** Prints the figures of a scenario, and collects those that exceed their limits. */
public final class Figures {
  private final Consumer<String> out;
  private final List<String> faults = new ArrayList<>();

  public Figures(Consumer<String> out) {
    this.out = out;
  }

  void line(String text) {
    out.accept(text);
  }

  /** Reports a time that must not exceed a limit. */
  void time(String what, String measure, Duration time, Duration limit, String remark) {
    String figure = String.format(Locale.ROOT, "%s %.2f s", measure, time.toMillis() / 1000.0);
    line("%-38s %s; %s".formatted(what + ":", figure, remark));
    if (time.compareTo(limit) > 0) {
      fault(what + ": " + figure + ", and the limit is " + Row.seconds(limit));
    }
  }

  void fault(String text) {
    faults.add(text);
  }

  public List<String> faults() {
    return List.copyOf(faults);
  }
}
