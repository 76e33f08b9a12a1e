package io.hotshot4j.examples.sequencer.members;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/** Describes changes and committees for operators. */
public final class ChangeText {
  private static final int MOST_KEYS = 10;

  private ChangeText() {}

  /** Returns everything that an approval covers, and nothing else. */
  public static List<String> describe(Change change) {
    List<String> lines = new ArrayList<>();
    lines.add("change:   number %d, hash %s".formatted(change.number(), change.hash()));
    lines.add(
        "network:  chain %d, genesis %s"
            .formatted(change.domain().chainId(), change.domain().genesis()));
    lines.add(
        "ends:     epoch %s (%s, protocol version %d)"
            .formatted(change.epoch(), change.current(), change.domain().protocolVersion()));
    lines.add("expires:  " + change.expires());
    lines.add(
        change.isWithdrawal()
            ? "next:     the same members, which withdraws the change that is due"
            : "next:     " + change.next().committee());
    lines.addAll(difference(change.current(), change.next()));
    return lines;
  }

  /** Returns a line for each current and each next member. */
  public static List<String> difference(Committee current, Roster next) {
    List<String> lines = new ArrayList<>();
    for (Seat seat : next.seats()) {
      OptionalInt index = current.indexOf(seat.key());
      long before = index.isEmpty() ? 0 : current.member(index.getAsInt()).stake();
      long stake = seat.member().stake();
      String verb = before == 0 ? "add" : before == stake ? "keep" : "change";
      lines.add(
          "  %-7s %s%s"
              .formatted(
                  verb, seat(seat), verb.equals("change") ? "  (stake was " + before + ")" : ""));
    }
    for (Member member : current.members()) {
      if (next.committee().indexOf(member.key()).isEmpty()) {
        lines.add("  %-7s %s  stake %d".formatted("remove", member.key(), member.stake()));
      }
    }
    return lines;
  }

  /** Returns a member's key, stake and address. */
  public static String seat(Seat seat) {
    return "%s  stake %d  %s"
        .formatted(
            seat.key(),
            seat.member().stake(),
            seat.address().map(found -> found.address().toString()).orElse("no Ethereum address"));
  }

  /** Returns the first few of some keys. */
  public static String some(List<?> keys) {
    String first =
        keys.stream().limit(MOST_KEYS).map(Object::toString).collect(Collectors.joining(", "));
    return keys.size() > MOST_KEYS ? first + " and " + (keys.size() - MOST_KEYS) + " more" : first;
  }

  /** Returns how many members may fail, whichever they are, while the others remain a quorum. */
  public static int toleratedFaults(Committee committee) {
    long spare = committee.totalStake() - committee.quorum();
    long[] stakes = committee.members().stream().mapToLong(Member::stake).sorted().toArray();
    int faults = 0;
    for (int i = stakes.length - 1; i >= 0 && stakes[i] <= spare; i--) {
      spare -= stakes[i];
      faults++;
    }
    return faults;
  }
}
