package io.hotshot4j.runtimesim.linear;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.runtimesim.linear.Operation.Kind;
import io.hotshot4j.runtimesim.linear.Operation.Status;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinearizabilityTest {
  /** Each operation is: start, kind, argument, and unless it is in doubt, end and answer. */
  @ParameterizedTest(name = "{1}")
  @CsvSource({
    "true, a read after a write, 0 PUT 5 1 0; 2 READ 0 3 5",
    "false, a stale read, 0 PUT 5 1 0; 2 READ 0 3 0",
    "true, old then new during a write, 0 PUT 5 9 0; 1 READ 0 2 0; 3 READ 0 4 5",
    "false, new then old during a write, 0 PUT 5 9 0; 1 READ 0 2 5; 3 READ 0 4 0",
    "false, a lost update, 0 ADD 1 3 0; 1 ADD 2 2 0",
    "true, backtracking, 0 PUT 1 3 DONE; 1 PUT 2 2 DONE; 4 READ 0 5 1",
    "true, in doubt and never run, 0 ADD 5; 1 READ 0 2 0",
    "true, in doubt and run late, 0 ADD 5; 1 READ 0 2 0; 3 READ 0 4 5",
    "false, in doubt and run twice, 0 ADD 5; 1 READ 0 2 10",
    "false, in doubt and run early, 0 READ 0 1 5; 2 ADD 5",
    "false, failed but visible, 0 PUT 5 1 FAILED; 2 READ 0 3 5",
    "false, thrown but visible, 0 THROW 5; 2 READ 0 3 5",
    "true, one winner, 0 COMPARE_AND_SET 1 3 REFUSED; 1 COMPARE_AND_SET 2 2 0",
    "false, two winners, 0 COMPARE_AND_SET 1 3 DONE; 1 COMPARE_AND_SET 2 2 DONE",
    "false, no winner, 0 COMPARE_AND_SET 1 3 REFUSED; 1 COMPARE_AND_SET 2 2 REFUSED",
    "true, postponed, 0 PUT 1 1 0; 2 ADD_WHEN_EVEN 1 5 DONE; 3 ADD 1 4 1",
    "false, not postponed, 0 PUT 1 1 0; 2 ADD_WHEN_EVEN 1 5 DONE"
  })
  void knownHistories(boolean expected, String name, String history) {
    assertEquals(
        expected, passes(Stream.of(history.split("; ")).map(each -> parse(0, each)).toList()));
  }

  private static Operation parse(int key, String text) {
    String[] words = text.split(" ");
    Operation operation =
        new Operation(
            Kind.valueOf(words[1]), key, Long.parseLong(words[2]), 0, Long.parseLong(words[0]));
    if (words.length == 3) {
      return operation;
    }
    long end = Long.parseLong(words[3]);
    return words[4].matches("\\d+")
        ? operation.answer(end, Status.DONE, OptionalLong.of(Long.parseLong(words[4])))
        : operation.answer(end, Status.valueOf(words[4]), OptionalLong.empty());
  }

  private static boolean passes(List<Operation> history) {
    return Linearizability.counterexample(history).isEmpty();
  }

  @Test
  void keysAreIndependent() {
    Operation wrong = parse(2, "4 READ 0 5 5");
    List<Operation> history = List.of(parse(0, "0 PUT 5 1 0"), parse(1, "2 READ 0 3 0"), wrong);
    assertEquals(Optional.of(List.of(wrong)), Linearizability.counterexample(history));
  }

  /** Without memoization there would be 15! orders to try. */
  @Test
  void rejectsAWideHistory() {
    List<Operation> history = new ArrayList<>(List.of(parse(0, "20 READ 0 21 16")));
    IntStream.range(0, 15).forEach(start -> history.add(parse(0, start + " ADD 1")));
    assertFalse(passes(history));
  }

  @Test
  void answersToRetriesMustAgree() {
    assertThrows(
        Violation.class,
        () -> parse(0, "0 PUT 5 1 FAILED").answer(2, Status.DONE, OptionalLong.empty()));
    assertThrows(
        Violation.class, () -> parse(0, "0 PUT 5 1 0").answer(2, Status.DONE, OptionalLong.of(5)));
  }

  @Test
  void agreesWithTryingEveryOrder() {
    int passed = 0;
    for (int seed = 0; seed < 2_000; seed++) {
      Dice dice = Dice.of(seed);
      List<Operation> history = Stream.generate(() -> random(dice)).limit(5).toList();
      boolean expected = hasOrder(List.of(), history, 0);
      assertEquals(expected, passes(history), "seed " + seed);
      passed += expected ? 1 : 0;
    }
    assertTrue(passed > 200 && passed < 1_800, passed + " passed");
  }

  private static Operation random(Dice dice) {
    Kind kind = dice.pick(List.of(Kind.READ, Kind.PUT, Kind.ADD, Kind.COMPARE_AND_SET));
    Operation next = new Operation(kind, 0, dice.below(2), dice.below(2), dice.below(10));
    OptionalLong result = dice.chance(0.3) ? OptionalLong.empty() : OptionalLong.of(dice.below(2));
    return dice.chance(0.25) ? next : next.answer(next.start + dice.below(8), Status.DONE, result);
  }

  private static boolean hasOrder(List<Operation> order, List<Operation> all, long value) {
    boolean found =
        all.stream().allMatch(each -> order.contains(each) || each.status == Status.IN_DOUBT);
    for (Operation next : all) {
      OptionalLong after = next.applyTo(value);
      if (!order.contains(next)
          && after.isPresent()
          && order.stream().noneMatch(each -> next.end < each.start)) {
        found |=
            hasOrder(
                Stream.concat(order.stream(), Stream.of(next)).toList(), all, after.getAsLong());
      }
    }
    return found;
  }
}
