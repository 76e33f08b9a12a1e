package io.hotshot4j.settlement.internal.seats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Availability;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.settlement.internal.l1.Registration;
import io.hotshot4j.settlement.internal.l1.StakeTableContract;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PlanTest {
  private static final long ETHER = 1_000_000_000L;
  private static final Roster FOUNDERS = roster(0, 1, 1, 1, 1);

  private static PublicKey key(int index) {
    return new PublicKey(
        new CanonicalWriter(32).i32(index).raw(Bytes.wrap(new byte[28])).toBytes());
  }

  private static Roster roster(int first, long... stakes) {
    return new Roster(
        IntStream.range(0, stakes.length)
            .mapToObj(i -> Seat.of(new Member(key(first + i), stakes[i])))
            .toList());
  }

  private static SealAtPosition seal(long floor, Roster table) {
    return new SealAtPosition(1, table.seats(), floor, Instant.EPOCH, Instant.EPOCH);
  }

  private static Set<PublicKey> allBut(Integer... down) {
    return IntStream.range(0, 200)
        .filter(index -> !List.of(down).contains(index))
        .mapToObj(PlanTest::key)
        .collect(Collectors.toSet());
  }

  private static Plan plan(Roster current, SealAtPosition seal, Set<PublicKey> ready) {
    return Plan.of(Genesis.of(FOUNDERS.committee()), current, seal, ready);
  }

  /** Follows the plan to its end, checks every step, and returns the rosters from the first on. */
  private static List<Roster> walk(Roster first, SealAtPosition seal, Set<PublicKey> ready) {
    List<Roster> steps = new ArrayList<>(List.of(first));
    for (Plan plan = plan(first, seal, ready); plan.next().isPresent(); ) {
      Roster next = plan.next().get();
      check(last(steps).committee(), next.committee(), seal, ready);
      steps.add(next);
      assertTrue(steps.size() <= 1 + 6, "at most 6 steps");
      plan = plan(next, seal, ready);
    }
    return steps;
  }

  private static Roster last(List<Roster> steps) {
    return steps.getLast();
  }

  private static BigDecimal share(Committee committee, PublicKey key) {
    return BigDecimal.valueOf(Plan.stakes(committee).getOrDefault(key, 0L))
        .divide(BigDecimal.valueOf(committee.totalStake()), new MathContext(60));
  }

  private static void check(
      Committee now, Committee next, SealAtPosition seal, Set<PublicKey> ready) {
    assertNotEquals(now, next);
    BigDecimal lost = BigDecimal.ZERO;
    for (Member member : now.members()) {
      BigDecimal loss = share(now, member.key()).subtract(share(next, member.key()));
      lost = lost.add(loss.max(BigDecimal.ZERO));
      assertTrue(ready.contains(member.key()) || loss.doubleValue() > -1e-17, "no gain when down");
      assertTrue(!seal.keys().contains(member.key()) || next.indexOf(member.key()).isPresent());
    }
    assertTrue(lost.multiply(BigDecimal.valueOf(3)).compareTo(BigDecimal.ONE) < 0, "a third");
    long staying = 0;
    for (Member member : next.members()) {
      boolean sits = now.indexOf(member.key()).isPresent();
      assertTrue(sits || (ready.contains(member.key()) && seal.keys().contains(member.key())));
      staying += sits && ready.contains(member.key()) ? member.stake() : 0;
    }
    assertTrue(staying >= next.quorum(), "a quorum without the newcomers");
  }

  private static Roster random(Random random, int first, int count, int bits) {
    int top = 1 + random.nextInt(bits);
    boolean isEven = random.nextBoolean();
    return roster(
        first,
        IntStream.range(0, count)
            .mapToLong(_ -> 1 + random.nextLong(1L << (isEven ? top : random.nextInt(top))))
            .toArray());
  }

  @Test
  @Tag("slow")
  void anyTableIsReachedInFewSafeSteps() {
    long base = Long.getLong("seed", 54);
    System.out.println("seed " + base);
    for (long seed = base; seed < base + Integer.getInteger("cases", 500); seed++) {
      Random random = new Random(seed * 0x9E3779B97F4A7C15L);
      int most = seed % 50 == 0 ? 90 : 8;
      Roster current = random(random, 10, 1 + random.nextInt(most), 55);
      Roster table = random(random, 10 + random.nextInt(10), 4 + random.nextInt(most), 55);
      Set<PublicKey> ready = allBut();
      if (random.nextBoolean()) {
        ready.removeAll(random.ints(most / 3, 10, 10 + 2 * most).mapToObj(PlanTest::key).toList());
      }
      try {
        checkEnd(current, table, ready);
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("seed " + seed + ": " + e, e);
      }
    }
  }

  private static void checkEnd(Roster current, Roster table, Set<PublicKey> ready) {
    SealAtPosition seal = seal(1, table);
    List<Roster> steps = walk(current, seal, ready);
    Committee end = last(steps).committee();
    Map<PublicKey, Long> wanted = Plan.stakes(table.committee());
    wanted.keySet().removeIf(key -> !ready.contains(key) && end.indexOf(key).isEmpty());
    long running =
        current.committee().members().stream()
            .filter(member -> ready.contains(member.key()))
            .mapToLong(Member::stake)
            .sum();
    if (running < current.committee().quorum() || wanted.size() < Plan.MIN_SEATS) {
      assertEquals(List.of(current), steps);
    } else if (ready.containsAll(wanted.keySet())) {
      assertEquals(wanted, Plan.stakes(end));
    } else {
      assertEquals(wanted.keySet(), Plan.stakes(end).keySet());
    }
    assertTrue(ready.size() < 200 || steps.size() <= 1 + 4, "at most 4 steps if all are ready");
  }

  @Test
  void anAbsentKeyLiftsNeitherTheFloorNorTheNumberOfSeats() {
    SealAtPosition cheap = seal(10 * ETHER, roster(10, 1, 1, 1, 1, 1_000 * ETHER));
    assertEquals(
        Plan.none("the seats that count have 4 gwei, which is below the floor of 10000000000"),
        plan(FOUNDERS, cheap, allBut(14)));
    assertEquals(
        Plan.none("3 seats count, and at least 4 must"), plan(FOUNDERS, cheap, allBut(10, 11)));
    assertTrue(plan(FOUNDERS, seal(4, roster(10, 1, 1, 1, 1)), allBut()).next().isPresent());
    assertFalse(plan(FOUNDERS, seal(5, roster(10, 1, 1, 1, 1)), allBut()).next().isPresent());
  }

  @Test
  void aMemberThatIsDownCountsOnlyAfterTheFoundersAndOnlyWithItsShare() {
    SealAtPosition seal = seal(100, roster(10, 25, 25, 25, 25, 10));
    assertEquals(5, last(walk(roster(10, 25, 25, 25, 25), seal, allBut(10))).seats().size());
    assertFalse(
        plan(FOUNDERS, seal(100, roster(0, 25, 25, 25, 25, 10)), allBut(0)).next().isPresent());
    List<Seat> mixed = new ArrayList<>(roster(10, 25, 25, 25, 25).seats());
    mixed.add(FOUNDERS.seats().getFirst());
    assertFalse(plan(new Roster(mixed), seal, allBut(10)).next().isPresent());

    SealAtPosition lifted = seal(100, roster(10, 1_000, 1, 1, 1, 1));
    assertFalse(plan(roster(10, 25, 25, 25, 25), lifted, allBut(10)).next().isPresent());
  }

  @Test
  void aMemberThatIsDownKeepsItsShareAndGetsItsStakeWhenItReturns() {
    SealAtPosition seal = seal(1, roster(10, 900, 100, 100, 100));
    Roster capped = last(walk(roster(10, 50, 50, 50, 50, 50), seal, allBut(10)));
    assertEquals(roster(10, 75, 100, 100, 100), capped);
    assertEquals(roster(10, 900, 100, 100, 100), last(walk(capped, seal, allBut())));
  }

  @Test
  void aLeaverThatIsDownLiftsNobodyAboveTheirTarget() {
    Roster table = roster(12, 27, 25, 24, 24);
    List<Roster> steps = walk(roster(10, 30, 43, 27), seal(100, table), allBut(10));
    steps.forEach(it -> assertEquals(0.27, share(it.committee(), key(12)).doubleValue(), 1e-9));
    assertEquals(table, last(steps));
  }

  @Test
  void doublingDoesNotHelpSeatsThatAreDownToReachTheFloor() {
    Roster current = roster(10, 3_000_000, 3_000_000, 1_000_000, 3_000_000, 1);
    SealAtPosition seal = seal(150, roster(10, 40, 20, 10, 100, 1));
    assertEquals(Optional.empty(), plan(current, seal, allBut(13, 14)).next());
  }

  @Test
  @Tag("slow")
  void faultyKeysBelowAThirdOfTheFloorNeverReachAThird() {
    long base = Long.getLong("seed", 54);
    System.out.println("seed " + base);
    int steps = 0;
    for (long seed = base; seed < base + Integer.getInteger("cases", 1_500); seed++) {
      Random random = new Random(seed * 0x9E3779B97F4A7C15L);
      Set<PublicKey> faulty =
          random
              .ints(1 + random.nextInt(3), 10, 18)
              .mapToObj(PlanTest::key)
              .collect(Collectors.toSet());
      Roster current = nearAThird(random, faulty, 333_333_333_333_333L);
      Roster table = current;
      for (int step = 0; step < 12; step++) {
        if (step % 4 == 0) {
          table = nearAThird(random, faulty, 333_333_000_000_000L >> random.nextInt(2));
        }
        Set<PublicKey> ready = allBut();
        random.ints(random.nextInt(4), 10, 24).mapToObj(PlanTest::key).forEach(ready::remove);
        // The least floor of which the faulty keys have at most 33.3333%.
        long floor = 1 + scaled(held(table, faulty), 1_000_000, 333_333);
        Optional<Roster> next = plan(current, seal(floor, table), ready).next();
        current = next.orElse(current);
        steps += next.isPresent() ? 1 : 0;
        assertTrue(3 * held(current, faulty) < current.committee().totalStake(), "seed " + seed);
      }
    }
    assertTrue(steps > 1_000, steps + " steps");
  }

  /** Returns a roster in which the faulty keys have just below so many parts in 10^15. */
  private static Roster nearAThird(Random random, Set<PublicKey> faulty, long parts) {
    List<Seat> seats =
        new ArrayList<>(random(random, 10 + random.nextInt(6), 7 + random.nextInt(3), 55).seats());
    seats.removeIf(seat -> faulty.contains(seat.key()));
    long honest = new Roster(seats).committee().totalStake();
    long each = scaled(honest, parts, 1_000_000_000_000_000L - parts) / faulty.size();
    for (int i = 10; i < 18 && each > 0; i++) {
      if (faulty.contains(key(i))) {
        seats.add(random.nextInt(seats.size()), Seat.of(new Member(key(i), each)));
      }
    }
    return new Roster(seats);
  }

  private static long scaled(long value, long times, long divisor) {
    return BigDecimal.valueOf(value)
        .multiply(BigDecimal.valueOf(times))
        .divideToIntegralValue(BigDecimal.valueOf(divisor))
        .longValueExact();
  }

  private static long held(Roster roster, Set<PublicKey> keys) {
    Map<PublicKey, Long> stakes = Plan.stakes(roster.committee());
    return keys.stream().mapToLong(key -> stakes.getOrDefault(key, 0L)).sum();
  }

  @Test
  void noStepLeadsTowardsFewerSeatsThanTheDaCommitteeHas() {
    Roster five = roster(0, 1, 1, 1, 1, 1);
    Genesis genesis = Genesis.of(five.committee()).withAvailability(Availability.committee(5));
    SealAtPosition seal = seal(1, roster(10, 5, 5, 5, 5, 5));
    assertEquals(
        Plan.none("4 seats count, and at least 5 must"), Plan.of(genesis, five, seal, allBut(14)));
    assertTrue(Plan.of(genesis, five, seal, allBut()).next().isPresent());
  }

  @Test
  void theLargestStakesDoNotOverflow() {
    long huge = Registration.MAX_STAKE;
    assertTrue(huge * StakeTableContract.MAX_SEATS < Long.MAX_VALUE / 2 - (1 << 16));
    List<Seat> seats =
        IntStream.range(10, 15)
            .mapToObj(i -> Seat.of(new Member(key(i), i < 14 ? huge : 1)))
            .toList();
    SealAtPosition seal = new SealAtPosition(1, seats, huge / 2, Instant.EPOCH, Instant.EPOCH);
    assertEquals(
        roster(10, huge, huge, huge, huge, 1),
        last(walk(roster(0, (1L << 62) - 1), seal, allBut())));
  }

  @Test
  void aSeatWaitsUntilTheMemberWithItsAddressHasLeft() {
    Optional<Bytes> address = Seat.of(Ed25519.insecureKeyPair(0)).ethereum();
    List<Seat> table = new ArrayList<>(roster(10, 5, 5, 5, 5).seats());
    table.add(new Seat(new Member(key(14), 5), address));
    Roster current = new Roster(List.of(new Seat(new Member(key(0), 1), address)));
    assertEquals(new Roster(table), last(walk(current, seal(1, new Roster(table)), allBut())));
  }
}
