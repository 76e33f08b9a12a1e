package io.hotshot4j.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InFlightTest {
  private final InFlight inFlight = new InFlight(4);

  private List<Long> waiting() {
    List<Long> moments = new ArrayList<>();
    inFlight.forEach(moments::add);
    return moments;
  }

  @Test
  void aTransactionIsRemovedOnce() {
    assertEquals(0, inFlight.add(2, 10));
    assertEquals(2, inFlight.add(1, 20));

    assertEquals(20, inFlight.remove(2));
    assertEquals(InFlight.NONE, inFlight.remove(2));
    assertEquals(List.of(10L, 10L), waiting());
  }

  /** Or a cluster that loses a transaction would look fast. */
  @Test
  void oneThatWasOvertakenCountsInEveryWindow() {
    inFlight.remove(inFlight.add(1, 10));
    inFlight.add(1, 20);
    inFlight.remove(inFlight.add(1, 30));
    assertEquals(List.of(20L), waiting());

    inFlight.add(1, 40);
    assertEquals(List.of(20L, 40L), waiting());
  }

  @Test
  void aSlotThatIsUsedAgainCountsOnce() {
    inFlight.add(4, 10);
    inFlight.add(2, 20);

    assertEquals(List.of(10L, 10L, 20L, 20L), waiting());
  }
}
