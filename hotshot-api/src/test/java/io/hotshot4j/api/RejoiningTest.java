package io.hotshot4j.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.View;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What an operator reads about a member that is not back yet. */
class RejoiningTest {
  private static final Optional<View> FLOOR = Optional.of(new View(4));

  @Test
  void itCountsReportsAndNamesTheFloor() {
    assertEquals(
        "0 of 3 reports", new Rejoining(List.of(), 0, 3, Optional.empty(), List.of()).toString());
    assertEquals(
        "3 of 3 reports, signs in views above 4",
        new Rejoining(List.of(), 3, 3, FLOOR, List.of()).toString());
  }

  /** A restart keeps the floor and not the reports, and none is awaited any more. */
  @Test
  void withAFloorNoReportIsMissing() {
    assertEquals(
        "signs in views above 4", new Rejoining(List.of(), 0, 3, FLOOR, List.of()).toString());
  }
}
