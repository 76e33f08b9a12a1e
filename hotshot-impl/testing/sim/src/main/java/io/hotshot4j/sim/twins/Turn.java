package io.hotshot4j.sim.twins;

import io.hotshot4j.sim.rounds.Round;
import java.util.HashMap;
import java.util.Map;

/**
 * One scripted view of a scenario.
 *
 * @param leader the index of the view's leader; if it has a twin, both seats lead
 * @param round the faults during the view
 * @param restart the seat that restarts before the view times out, or -1 for none
 */
public record Turn(int leader, Round round, int restart) {
  /** Returns a turn whose only fault is a partition. */
  public static Turn of(int leader, long farSide) {
    return new Turn(leader, Round.split(farSide), -1);
  }

  static Turn parse(String line) {
    Map<String, Long> values = new HashMap<>();
    for (String word : line.trim().split(" ", -1)) {
      String[] parts = word.split("=", 2);
      if (parts.length != 2) {
        throw new IllegalArgumentException("expected name=number in a turn, not " + word);
      }
      values.put(parts[0], Long.parseLong(parts[1]));
    }
    return new Turn(
        (int) value(values, "leader"),
        new Round(
            value(values, "far"),
            value(values, "muted"),
            value(values, "hasty"),
            value(values, "timeoutsLost") == 1,
            value(values, "stale") == 1,
            value(values, "order")),
        (int) value(values, "restart"));
  }

  private static long value(Map<String, Long> values, String name) {
    Long value = values.get(name);
    if (value == null) {
      throw new IllegalArgumentException("a turn needs " + name + "=");
    }
    return value;
  }

  @Override
  public String toString() {
    return "leader=%s far=%s muted=%s hasty=%s timeoutsLost=%s stale=%s order=%s restart=%s"
        .formatted(
            leader,
            round.farSide(),
            round.muted(),
            round.hasty(),
            round.timeoutsLost() ? 1 : 0,
            round.stale() ? 1 : 0,
            round.order(),
            restart);
  }
}
