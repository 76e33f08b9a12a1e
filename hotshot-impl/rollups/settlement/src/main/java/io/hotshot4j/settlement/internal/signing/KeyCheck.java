package io.hotshot4j.settlement.internal.signing;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.settlement.internal.signing.Message.WrongKey;
import io.hotshot4j.support.internal.text.SettingName;
import io.hotshot4j.transport.PeerId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects members whose Ethereum key does not match the address that the current or the pending
 * next committee lists for them. Each node checks its own key and reports a mismatch to its peers.
 * A silent peer is thus never suspected, and a member can accuse only itself. One thread calls
 * {@link #tick}, and any may read.
 */
public final class KeyCheck {
  public static final SettingName UNCERTIFIED_END =
      new SettingName("UNCERTIFIED_END", "Settlement.allowUncertifiedEnd");

  private static final Logger LOG = LoggerFactory.getLogger(KeyCheck.class);
  private static final int REPEAT_TICKS = 8;
  private static final int EXPIRY_TICKS = 4 * REPEAT_TICKS;

  private record Report(EthereumAddress address, long tick) {}

  private final PublicKey self;
  private final EthereumAddress own;
  private final Supplier<List<Roster>> rosters;
  private final Map<PeerId, Report> reports = new ConcurrentHashMap<>();
  private Optional<String> logged = Optional.empty();
  private long ticks;

  /**
   * Creates the check; {@code rosters} gives the current members, and then the next ones if a
   * change is pending.
   */
  public KeyCheck(PublicKey self, EthereumAddress own, Supplier<List<Roster>> rosters) {
    this.self = self;
    this.own = own;
    this.rosters = rosters;
  }

  /**
   * Returns a message if this node's Ethereum key does not match its listed address or, failing
   * that, if another member's does not.
   */
  public Optional<String> problem() {
    return ownProblem().or(() -> reports.isEmpty() ? Optional.empty() : firstProblem(seats()));
  }

  private Optional<String> ownProblem() {
    return firstProblem(seats().filter(seat -> seat.key().equals(self)));
  }

  private Optional<String> firstProblem(Stream<Seat> seats) {
    return seats.flatMap(seat -> problemOf(seat).stream()).findFirst();
  }

  private Stream<Seat> seats() {
    return rosters.get().stream().flatMap(roster -> roster.seats().stream());
  }

  /**
   * Returns the problem and its remedy if a member's node is known to use an Ethereum key that does
   * not match the address in its entry.
   */
  public Optional<String> problemOf(Seat seat) {
    boolean isOwn = seat.key().equals(self);
    Optional<EthereumAddress> used =
        isOwn
            ? Optional.of(own)
            : Optional.ofNullable(reports.get(seat.key().toPeerId())).map(Report::address);
    Optional<EthereumAddress> seated = seat.address().map(EthereumAddress::new);
    if (used.isEmpty() || seated.isEmpty() || used.equals(seated)) {
      return Optional.empty();
    }
    return Optional.of(
        ("%s has a wrong Ethereum key, and signs nothing for L1: its seat has the address %s, but"
                + " its key has %s. Restart it with the key from which the seat was made, or replace"
                + " the member while the others are a quorum")
            .formatted(isOwn ? "this node" : "member " + seat.key(), seated.get(), used.get()));
  }

  /**
   * Returns the members of a committee that cannot sign for L1, each with the reason. Empty if the
   * members with addresses are not a quorum, because no contract can follow that committee anyway.
   */
  public Map<PublicKey, String> unable(Committee committee) {
    List<Roster> known = rosters.get();
    Map<PublicKey, String> unable = new LinkedHashMap<>();
    if (known.isEmpty()) {
      return unable;
    }
    boolean isCurrent = known.getFirst().committee().equals(committee);
    Roster roster = known.get(isCurrent ? 0 : known.size() - 1);
    long addressed = 0;
    for (Seat seat : roster.seats()) {
      if (seat.address().isPresent()) {
        addressed += seat.member().stake();
        problemOf(seat).ifPresent(why -> unable.put(seat.key(), why));
      } else if (isCurrent) {
        unable.put(seat.key(), "member " + seat.key() + " has no Ethereum address");
      }
    }
    unable.replaceAll((_, why) ->
        why
            + ". Start any member that is down. To go ahead although contracts may then never"
            + " follow the chain again, allow an uncertified end ("
            + UNCERTIFIED_END
            + ") on all current and next members");
    return addressed < roster.committee().quorum() ? Map.of() : unable;
  }

  void tick(List<PeerMessageQueue.Received> messages, Epoch epoch, Peers peers) {
    for (PeerMessageQueue.Received received : messages) {
      if (received.message() instanceof WrongKey report
          && seats().anyMatch(seat -> seat.key().toPeerId().equals(received.from()))) {
        reports.put(received.from(), new Report(report.address(), ticks));
      }
    }
    reports.values().removeIf(report -> ticks - report.tick() >= EXPIRY_TICKS);
    if (ticks++ % REPEAT_TICKS == 0) {
      Optional<String> problem = ownProblem();
      problem.ifPresent(_ -> peers.broadcast(new WrongKey(epoch, own)));
      if (!problem.equals(logged)) {
        problem.ifPresent(why -> LOG.error("{}", why));
        logged = problem;
      }
    }
  }
}
