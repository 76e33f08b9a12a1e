package io.hotshot4j.program.internal.members;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.ChangeException;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.program.internal.cli.ProgramNames;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/** Formats membership changes and committees as text for operators. */
public final class ChangeText {
  private ChangeText() {}

  /**
   * Returns lines that describe everything that a member signs by approving a membership change,
   * and nothing else.
   */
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
            ? "next:     the same members, which cancels every change with a lower number"
            : "next:     " + change.next().committee());
    change.limits().ifPresent(raised -> lines.add("limits:   raised to " + raised));
    lines.addAll(difference(change.current(), change.next()));
    return lines;
  }

  /**
   * Returns a sentence that says how much stake has approved the membership change in a file, and
   * whether that is a quorum.
   */
  public static String approvals(Change change, Path file) {
    long missing = change.current().quorum() - change.approvedStake();
    return "the approvals in %s have stake %d of %d: %s"
        .formatted(
            file,
            change.approvedStake(),
            change.current().totalStake(),
            missing > 0 ? "the change needs " + missing + " more" : "enough to submit it");
  }

  /**
   * Returns a line for each member of the current or next committee, which says whether it is
   * added, kept or removed, or its stake changes.
   */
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

  /** Formats a member's public key, stake and Ethereum address as one line. */
  public static String seat(Seat seat) {
    return "%s  stake %d  %s"
        .formatted(
            seat.key(),
            seat.member().stake(),
            seat.address()
                .map(found -> new EthereumAddress(found).toString())
                .orElse("no Ethereum address"));
  }

  /** Returns a time in UTC, to the second. */
  public static String time(long millis) {
    return Instant.ofEpochSecond(millis / 1000).toString();
  }

  /**
   * Returns the advice to append to the error message of a refused membership change, given its
   * {@link ChangeException#code}; "" if there is none.
   */
  public static String advice(String code, ProgramNames names) {
    return switch (code) {
      case "too_few_approvals" -> ". Run " + names.command("members approve") + " with them";
      case "replayed" -> "; see " + names.command("members status");
      default -> "";
    };
  }
}
