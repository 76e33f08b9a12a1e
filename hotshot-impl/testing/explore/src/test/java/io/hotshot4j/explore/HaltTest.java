package io.hotshot4j.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.safety.SafetyRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A member that meets a signature of its own that its record lacks fails the search. */
class HaltTest {
  private static final String HALTS =
      "an honest member halts: Halt[statement=timeout, view=1, recorded=0]";

  private final Evidence evidence = Evidence.first(Bounds.of(2));
  private final PublicKey self = evidence.key(Evidence.BYSTANDER);

  @Test
  void inAStep() {
    List<String> complaints = new ArrayList<>();
    new Conversation(
            evidence, self, Optional.of(evidence.initial()), evidence.rules, List.of(), complaints)
        .deliver(self, evidence.timeout(Evidence.BYSTANDER, 1, Leaves.GENESIS));
    assertEquals(List.of(HALTS), complaints);
  }

  /** Two nodes have the same key, and one of them repeats a timeout. */
  @Test
  void inTheLivenessCheck() {
    Revival revival = new Revival(Mutant.NONE, View.GENESIS, List.of(), Optional.empty());
    for (SafetyRecord record :
        List.of(evidence.initial(), evidence.initial().withTimeout(new View(1)))) {
      revival.add(
          self,
          evidence.membership,
          Optional.of(record),
          evidence.rules,
          List.of(),
          Optional.empty());
    }
    assertEquals(
        HALTS, assertThrows(IllegalStateException.class, revival::millisToDecide).getMessage());
  }
}
