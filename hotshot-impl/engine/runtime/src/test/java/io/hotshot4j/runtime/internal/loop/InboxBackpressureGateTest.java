package io.hotshot4j.runtime.internal.loop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** a node that is stuck takes no more, and says so once. */
class InboxBackpressureGateTest {
  private int statements;
  private final List<String> troubles = new ArrayList<>();
  private final InboxBackpressureGate backpressure =
      new InboxBackpressureGate(
          () -> InboxBackpressureGate.objection(false, statements, 0), troubles::add);

  @Test
  void statementsThatWaitCloseIt() {
    statements = InboxBackpressureGate.MAX_STATEMENTS;
    assertTrue(backpressure.isOpen());
    statements++;
    assertFalse(backpressure.isOpen());
    assertFalse(backpressure.isOpen());
    assertEquals(
        List.of(
            "129 statements are waiting for the storage or the signer:"
                + " pausing message processing to clear the backlog."
                + " If this is frequent, use a faster machine or disk"),
        troubles);
    statements = 0;
    assertTrue(backpressure.isOpen());
    statements = InboxBackpressureGate.MAX_STATEMENTS + 1;
    assertFalse(backpressure.isOpen());
    assertEquals(2, troubles.size());
  }

  @Test
  void soDoBlocksThatAreNotWrittenAndCallsThatAreNotMade() {
    assertTrue(InboxBackpressureGate.objection(true, 0, 0).isPresent());
    assertEquals(
        Optional.empty(),
        InboxBackpressureGate.objection(false, 0, InboxBackpressureGate.MAX_CALLS));
    assertTrue(
        InboxBackpressureGate.objection(false, 0, InboxBackpressureGate.MAX_CALLS + 1).isPresent());
  }
}
