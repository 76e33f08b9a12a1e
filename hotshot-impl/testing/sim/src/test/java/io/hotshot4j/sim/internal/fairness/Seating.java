package io.hotshot4j.sim.internal.fairness;

import io.hotshot4j.sim.kit.Dice;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** The members of a committee: their stakes, and which of them are faulty. */
final class Seating {
  private static final List<Integer> SMALL = List.of(4, 4, 4, 5, 6, 7, 7, 7, 8, 9, 10, 10, 13, 16);
  private static final List<Integer> LARGE = List.of(17, 17, 17, 18, 19, 19, 19, 20, 22, 25, 31);

  /** The order in which seats become faulty. */
  private enum Order {
    ADJACENT,
    ALTERNATING,
    EVERY_THIRD,
    RANDOM
  }

  private final long[] stakes;
  private final BitSet faulty;

  Seating(long[] stakes, BitSet faulty) {
    this.stakes = stakes.clone();
    this.faulty = (BitSet) faulty.clone();
  }

  /** Draws 4 to 31 members. In most committees, as many are faulty as the protocol tolerates. */
  static Seating draw(Dice dice) {
    int members =
        dice.chance(0.1) ? 4 + dice.below(28) : dice.pick(dice.chance(0.33) ? LARGE : SMALL);
    long[] stakes = new long[members];
    boolean equal = dice.chance(members > 10 ? 0.85 : 0.7);
    // A round lasts until the smallest stake has led, so large committees get a narrow range.
    long most = members > 10 ? 3 : 8;
    Arrays.setAll(stakes, _ -> equal ? 1 : dice.between(2, most));
    long room = (LongStream.of(stakes).sum() - 1) / 3;
    if (dice.chance(0.15)) {
      room = dice.between(0, room);
    }
    BitSet faulty = new BitSet();
    Order order = dice.pick(List.of(Order.values()));
    int first = dice.below(members);
    for (int i = 0; i < members; i++) {
      int seat =
          switch (order) {
            case ADJACENT -> (first + i) % members;
            case ALTERNATING -> (first + 2 * i) % members;
            case EVERY_THIRD -> (first + 3 * i) % members;
            case RANDOM -> dice.below(members);
          };
      if (!faulty.get(seat) && stakes[seat] <= room) {
        faulty.set(seat);
        room -= stakes[seat];
      }
    }
    return new Seating(stakes, faulty);
  }

  /** Returns equal stakes, with a faulty member in every third seat. */
  static Seating everyThird(int members) {
    BitSet faulty = new BitSet();
    IntStream.range(0, (members - 1) / 3).forEach(i -> faulty.set(3 * i + 2));
    return new Seating(LongStream.generate(() -> 1).limit(members).toArray(), faulty);
  }

  int size() {
    return stakes.length;
  }

  long stake(int member) {
    return stakes[member];
  }

  long totalStake() {
    return LongStream.of(stakes).sum();
  }

  /** Returns the most stake that a quorum can do without. */
  long spareStake() {
    return (totalStake() - 1) / 3;
  }

  boolean hasEqualStakes() {
    return LongStream.of(stakes).distinct().count() == 1;
  }

  boolean isFaulty(int member) {
    return faulty.get(member);
  }

  List<Integer> faulty() {
    return faulty.stream().boxed().toList();
  }

  List<Integer> honest() {
    return IntStream.range(0, size()).filter(member -> !isFaulty(member)).boxed().toList();
  }

  @Override
  public String toString() {
    return "%d members, stakes %s, faulty %s"
        .formatted(size(), hasEqualStakes() ? "equal" : Arrays.toString(stakes), faulty);
  }
}
