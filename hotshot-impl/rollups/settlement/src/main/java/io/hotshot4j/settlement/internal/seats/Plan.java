package io.hotshot4j.settlement.internal.seats;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.node.members.Seat;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The next change of members on the way to the validators in a stake table snapshot. It is a pure
 * function of the current members, the snapshot and the keys whose nodes are ready.
 *
 * @param next empty if no change is needed or allowed
 * @param reason why there is none, as a clause for operators
 */
record Plan(Optional<Roster> next, String reason) {
  static final int MIN_SEATS = 4;

  /**
   * The highest total stake of a planned committee: the limit for any committee, less a margin for
   * rounding. No stake table reaches it.
   */
  private static final long LARGEST_TOTAL = Long.MAX_VALUE / 2 - (1 << 16);

  /**
   * The least total stake that the target committee contributes to an intermediate committee.
   * Stakes are scaled up to it, so that rounding errors cannot outweigh that contribution.
   */
  private static final long FINE_TOTAL = 1_000_000_000_000L;

  /**
   * The largest n for which a change may move the stakes 1/n of the way to the target committee.
   * Times {@link #FINE_TOTAL}, it is still below {@link #LARGEST_TOTAL}.
   */
  private static final long MAX_PARTS = 1 << 22;

  static Plan of(Genesis genesis, Roster current, SealAtPosition seal, Set<PublicKey> ready) {
    Committee founders = genesis.committee();
    Committee now = current.committee();
    if (weight(now, ready::contains) < now.quorum()) {
      return none("the current members that are ready are not a quorum");
    }
    Map<PublicKey, Seat> seats = eligible(current, seal, ready);
    Map<PublicKey, Long> target = target(now, seats.values(), ready);
    if (target.equals(stakes(now))) {
      return none("the members have the stakes that they can have");
    }
    Set<PublicKey> sealed = seal.keys();
    boolean hasFounders =
        now.equals(founders)
            || now.members().stream()
                .map(Member::key)
                .anyMatch(key -> founders.indexOf(key).isPresent() && !sealed.contains(key));
    List<Long> counted =
        seats.values().stream()
            .filter(seat -> !hasFounders || ready.contains(seat.key()))
            .map(seat -> seat.member().stake())
            .toList();
    int least = Math.max(MIN_SEATS, genesis.availability().committeeSize());
    if (counted.size() < least) {
      return none("%d seats count, and at least %d must".formatted(counted.size(), least));
    }
    BigInteger gwei = sum(counted).min(price(target, seats.values()));
    if (gwei.compareTo(big(seal.floor())) < 0) {
      return none(
          "the seats that count have %d gwei, which is below the floor of %d"
              .formatted(gwei, seal.floor()));
    }
    Map<PublicKey, Seat> all = new LinkedHashMap<>();
    current.seats().forEach(seat -> all.put(seat.key(), seat));
    all.putAll(seats);
    for (long parts = 1; parts <= MAX_PARTS; parts = parts < 4 ? parts + 1 : parts * 2) {
      Map<PublicKey, Long> stakes =
          parts == 1 ? target : between(stakes(now), target, parts, ready);
      Roster next = roster(all.values(), stakes);
      if (isSafe(now, next.committee(), ready)) {
        return new Plan(Optional.of(next), "");
      }
    }
    return none("the current members that are ready are too narrow a quorum for any step");
  }

  static Plan none(String reason) {
    return new Plan(Optional.empty(), reason);
  }

  /**
   * Returns the entries of a stake table snapshot whose keys are ready or are already members. An
   * entry whose Ethereum address another current member uses is left out.
   */
  private static Map<PublicKey, Seat> eligible(
      Roster current, SealAtPosition seal, Set<PublicKey> ready) {
    Map<Bytes, PublicKey> owners = new HashMap<>();
    current.seats().forEach(seat -> seat.address().ifPresent(it -> owners.put(it, seat.key())));
    Map<PublicKey, Seat> seats = new LinkedHashMap<>();
    for (Seat seat : seal.seats()) {
      PublicKey key = seat.key();
      if ((ready.contains(key) || current.committee().indexOf(key).isPresent())
          && seat.address().map(owners::get).orElse(key).equals(key)) {
        seats.put(key, seat);
      }
    }
    return seats;
  }

  /**
   * Returns the stakes to move towards: those of {@code seats}, except that a member whose node is
   * not ready has at most its current share of the total. All stakes are doubled repeatedly while
   * one would round to zero.
   */
  private static Map<PublicKey, Long> target(
      Committee now, Collection<Seat> seats, Set<PublicKey> ready) {
    Map<PublicKey, Long> table = new LinkedHashMap<>();
    seats.forEach(seat -> table.put(seat.key(), seat.member().stake()));
    if (table.keySet().stream().noneMatch(ready::contains)) {
      return Map.of();
    }
    Map<PublicKey, Long> target = capped(now, table, ready);
    while (target.containsValue(0L) && sum(target.values()).longValue() <= LARGEST_TOTAL / 4) {
      table.replaceAll((_, stake) -> Math.min(LARGEST_TOTAL, stake * 2));
      target = capped(now, table, ready);
    }
    target.replaceAll((_, stake) -> Math.max(1, stake));
    return target;
  }

  /**
   * Returns what all voting power in {@code target} would cost, in gwei, at the lowest rate that
   * any validator has paid for its share. No share is more than the validator's stake in the
   * contract divided by this, however it was rounded.
   */
  private static BigInteger price(Map<PublicKey, Long> target, Collection<Seat> seats) {
    BigInteger total = sum(target.values());
    return seats.stream()
        .map(seat ->
            big(seat.member().stake())
                .multiply(total)
                .divide(big(target.getOrDefault(seat.key(), 1L))))
        .min(BigInteger::compareTo)
        .orElse(BigInteger.ZERO);
  }

  /**
   * Returns the stakes in {@code table}, with each member whose node is not ready capped at its
   * current share of the total. Lowering one stake raises the other shares, so this repeats until
   * none is too high.
   */
  private static Map<PublicKey, Long> capped(
      Committee now, Map<PublicKey, Long> table, Set<PublicKey> ready) {
    Map<PublicKey, Long> before = stakes(now);
    Map<PublicKey, Long> stakes = new LinkedHashMap<>(table);
    while (true) {
      BigInteger total = sum(stakes.values());
      stakes.replaceAll((key, stake) ->
          ready.contains(key)
              ? stake
              : total
                  .multiply(big(before.getOrDefault(key, 0L)))
                  .divide(big(now.totalStake()))
                  .min(big(stake))
                  .longValueExact());
      if (sum(stakes.values()).equals(total)) {
        return stakes;
      }
    }
  }

  /**
   * Returns intermediate stakes, in which each member's share has moved {@code 1/parts} of the way
   * from the start to the target.
   */
  private static Map<PublicKey, Long> between(
      Map<PublicKey, Long> start, Map<PublicKey, Long> target, long parts, Set<PublicKey> ready) {
    BigInteger from = sum(start.values());
    BigInteger to = sum(target.values());
    BigInteger total = from.max(to).max(big(FINE_TOTAL * parts)).min(big(LARGEST_TOTAL));
    Map<PublicKey, BigInteger> weights = new LinkedHashMap<>();
    start.forEach(
        (key, stake) -> weights.put(key, big(stake).multiply(to).multiply(big(parts - 1))));
    target.forEach((key, stake) -> weights.merge(key, big(stake).multiply(from), BigInteger::add));
    BigInteger whole = from.multiply(to).multiply(big(parts));
    Map<PublicKey, Long> stakes = new LinkedHashMap<>();
    weights.forEach(
        (key, it) -> stakes.put(key, Math.max(1, it.multiply(total).divide(whole).longValue())));
    // Give the rounding remainder to a ready member: a lower total could raise the share of one
    // that is not ready.
    long rest = Math.max(0, total.subtract(sum(stakes.values())).longValue());
    target.keySet().stream()
        .filter(ready::contains)
        .findFirst()
        .ifPresent(key -> stakes.merge(key, rest, Long::sum));
    return stakes;
  }

  /**
   * Returns whether less than a third of the stake moves, and the next committee would have a
   * quorum even if all its newcomers stopped.
   */
  private static boolean isSafe(Committee now, Committee next, Set<PublicKey> ready) {
    BigInteger moved = gains(now, next).values().stream().reduce(BigInteger.ZERO, BigInteger::add);
    BigInteger whole = big(now.totalStake()).multiply(big(next.totalStake()));
    return moved.multiply(big(3)).compareTo(whole) < 0
        && weight(next, key -> ready.contains(key) && now.indexOf(key).isPresent())
            >= next.quorum();
  }

  /**
   * Returns the keys whose share of the total stake is higher in {@code next}, each with the
   * increase multiplied by the total stakes of both committees.
   */
  static Map<PublicKey, BigInteger> gains(Committee now, Committee next) {
    Map<PublicKey, Long> before = stakes(now);
    Map<PublicKey, BigInteger> gains = new HashMap<>();
    for (Member member : next.members()) {
      BigInteger had = big(before.getOrDefault(member.key(), 0L)).multiply(big(next.totalStake()));
      gains.put(member.key(), big(member.stake()).multiply(big(now.totalStake())).subtract(had));
    }
    gains.values().removeIf(gain -> gain.signum() <= 0);
    return gains;
  }

  private static Roster roster(Collection<Seat> order, Map<PublicKey, Long> stakes) {
    List<Seat> seats = new ArrayList<>();
    for (Seat seat : order) {
      Long stake = stakes.get(seat.key());
      if (stake != null) {
        seats.add(new Seat(new Member(seat.key(), stake), seat.ethereum()));
      }
    }
    return new Roster(seats);
  }

  static Map<PublicKey, Long> stakes(Committee committee) {
    Map<PublicKey, Long> stakes = new LinkedHashMap<>();
    committee.members().forEach(member -> stakes.put(member.key(), member.stake()));
    return stakes;
  }

  private static long weight(Committee committee, Predicate<PublicKey> counts) {
    return committee.members().stream()
        .filter(member -> counts.test(member.key()))
        .mapToLong(Member::stake)
        .sum();
  }

  private static BigInteger sum(Collection<Long> stakes) {
    return stakes.stream().map(Plan::big).reduce(BigInteger.ZERO, BigInteger::add);
  }

  private static BigInteger big(long value) {
    return BigInteger.valueOf(value);
  }
}
