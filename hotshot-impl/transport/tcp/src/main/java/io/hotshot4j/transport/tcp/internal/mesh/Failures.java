package io.hotshot4j.transport.tcp.internal.mesh;

import io.hotshot4j.transport.tcp.internal.address.Endpoint;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Summarizes why connections fail, in an order that does not change between attempts. */
final class Failures {
  private static final int MOST_LINES = 3;

  /** A peer that keeps dialing is refused again within this time. */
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

  /** A node that dials nobody learns only this way what is wrong. */
  void onRefused(String remote, String why, long now) {
    String host = remote.replaceAll("^.*/|:\\d+$", "");
    inbound = Optional.of("no connection with a peer that dialed from " + host + ": " + why);
    inboundNanos = now;
  }

  void onAdmitted() {
    inbound = Optional.empty();
  }

  /** A refusal comes first, because it shows that the peer runs and says what to change. */
  List<String> lines(Stream<Failure> dialed, long now) {
    List<Failure> sorted =
        dialed
            .sorted(
                Comparator.comparing((Failure each) -> !each.isRefusal())
                    .thenComparing(Failure::toString))
            .toList();
    boolean isExplained = !sorted.isEmpty() && sorted.get(0).isRefusal();
    return Stream.concat(
            inbound.filter(any -> !isExplained && now - inboundNanos < INBOUND_NANOS).stream(),
            sorted.stream().map(Failure::toString))
        .distinct()
        .limit(MOST_LINES)
        .toList();
  }
}
