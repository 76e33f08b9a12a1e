package io.hotshot4j.transport.tcp.internal.mesh;

import io.hotshot4j.support.internal.text.SettingName;
import io.hotshot4j.transport.tcp.internal.address.Endpoint;
import io.hotshot4j.transport.tcp.internal.address.MeshAdviceNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Summarizes why connections fail, in an order that does not change between attempts. */
final class DialFailureSummary {
  private static final int MAX_LINES = 3;

  /**
   * How long a refused inbound connection is reported. A peer that keeps dialing is refused again
   * within this time.
   */
  private static final long INBOUND_NANOS = 15_000_000_000L;

  private Optional<String> inbound = Optional.empty();
  private long inboundNanos;

  /** The outcome of the latest attempt at an address. */
  record Failure(Endpoint at, String why, boolean isRefusal) {
    @Override
    public String toString() {
      return "cannot connect to the peer at " + at + ": " + why;
    }
  }

  /**
   * Records a refused inbound connection, which is the only diagnostic for a node that dials
   * nobody.
   */
  void onRefused(String remote, String why, long now) {
    String host = remote.replaceAll("^.*/|:\\d+$", "");
    inbound = Optional.of("no connection with a peer that dialed from " + host + ": " + why);
    inboundNanos = now;
  }

  void onAdmitted() {
    inbound = Optional.empty();
  }

  /**
   * Returns up to three lines that describe the failures. Refusals come first, because they show
   * that the peer is running and say what to change.
   */
  List<String> lines(Stream<Failure> dialed, long now) {
    List<String> refused = new ArrayList<>();
    List<String> unreachable = new ArrayList<>();
    dialed.forEach(each -> (each.isRefusal() ? refused : unreachable).add(each.toString()));
    if (refused.isEmpty() && now - inboundNanos < INBOUND_NANOS) {
      inbound.ifPresent(refused::add);
    }
    return Stream.concat(
            advised(refused, DialFailureSummary::ifRefused),
            advised(unreachable, _ -> ifUnreachable()))
        .limit(MAX_LINES)
        .toList();
  }

  /** Sorts lines of one kind, and adds advice to the first. */
  private static Stream<String> advised(List<String> lines, UnaryOperator<String> advice) {
    TreeSet<String> sorted = new TreeSet<>(lines);
    return sorted.stream()
        .map(line -> line.equals(sorted.first()) ? line + advice.apply(line) : line);
  }

  private static String ifUnreachable() {
    return " (start that node, or check %s, the firewall and its %s, %s and %s)"
        .formatted(
            MeshAdviceNames.PEERS,
            MeshAdviceNames.PEER_HOST,
            MeshAdviceNames.PEER_PORT,
            MeshAdviceNames.PEER_ADDRESS);
  }

  /**
   * Returns the advice to append to a refusal, or an empty string. It never advises discarding
   * data, because a peer's claim does not prove which end is wrong.
   */
  private static String ifRefused(String line) {
    if (line.endsWith(RefusalReasons.OTHER_GENESIS)) {
      return " (check the address, and compare %s on both nodes)"
          .formatted(MeshAdviceNames.GENESIS);
    }
    return line.endsWith(RefusalReasons.ONLY_MEMBERS) || line.endsWith(RefusalReasons.NO_PLACE)
        ? " (check %s of the node that dials: a non-member needs %s on the other node, until a change names it)"
            .formatted(MeshAdviceNames.KEY, SettingName.PEER_OBSERVERS)
        : "";
  }
}
