package io.hotshot4j.sim.twins;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A Twins scenario. Seats are numbered members first, then the second seats of the twins.
 *
 * @param members the size of the committee
 * @param twins the number of members that have a twin, starting with member 0
 * @param turns the scripted views, starting at view 1
 */
public record TwinsScenario(int members, int twins, List<Turn> turns) {
  /** Copies the list. */
  public TwinsScenario {
    turns = List.copyOf(turns);
    if (members < 4 || members + twins > 62 || twins < 0 || twins > members) {
      throw new IllegalArgumentException(
          twins
              + " twins of "
              + members
              + " members; need 4 or more members, at most one twin each, and at most 62 seats");
    }
  }

  /** Parses the format of {@link #toString}. */
  public static TwinsScenario parse(String text) {
    List<String> lines = text.lines().filter(line -> !line.isBlank()).toList();
    String[] sizes = lines.isEmpty() ? new String[0] : lines.getFirst().trim().split("[ =]", -1);
    if (sizes.length != 4 || !sizes[0].equals("members") || !sizes[2].equals("twins")) {
      throw new IllegalArgumentException("a scenario must begin with members=N twins=N");
    }
    return new TwinsScenario(
        Integer.parseInt(sizes[1]),
        Integer.parseInt(sizes[3]),
        lines.stream().skip(1).map(Turn::parse).toList());
  }

  @Override
  public String toString() {
    return "members=%s twins=%s\n%s"
        .formatted(
            members, twins, turns.stream().map(turn -> turn + "\n").collect(Collectors.joining()));
  }
}
