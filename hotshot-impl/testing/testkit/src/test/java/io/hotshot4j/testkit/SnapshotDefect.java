package io.hotshot4j.testkit;

import java.util.Set;

/** What a {@link TinySnapshotApplication} may do wrong. */
enum SnapshotDefect implements Defect {
  NONE,
  TAKES_ANY_STATE("alteredSnapshotLeavesTheState", "foreignSnapshotLeavesTheState"),
  ANSWERS_WITH_THE_HEADER("alteredSnapshotLeavesTheState", "foreignSnapshotLeavesTheState"),
  MOVES_ITS_HEIGHT_ON_REFUSAL("alteredSnapshotLeavesTheState", "foreignSnapshotLeavesTheState"),
  COMMITS_TO_PART_OF_THE_STATE("alteredSnapshotLeavesTheState"),
  RESETS_ON_UNREADABLE_BYTES(
      "garbageLeavesTheState", "truncatedSnapshotLeavesTheState", "alteredSnapshotLeavesTheState"),
  RESETS_ON_AN_EMPTY_SNAPSHOT("truncatedSnapshotLeavesTheState"),
  ANSWERS_THE_OLD_COMMITMENT("roundTrip", "goesOnAlike"),
  KEEPS_ITS_OLD_HEIGHT("startsAtTheSnapshot"),
  ADDS_TO_THE_OLD_STATE("replacesTheStateOfARunningNode"),
  STORES_ONLY_THE_HEIGHT("restartAfterRestore"),
  CHECKS_ITS_CURRENT_STATE("roundTrip"),
  CHECKS_WITH_THE_HEADER("alteredSnapshotLeavesTheState", "foreignSnapshotLeavesTheState"),
  HANDS_OUT_THE_RESTORED_SNAPSHOT("goesOnAlike");

  private final Set<String> foundBy;

  SnapshotDefect(String... foundBy) {
    this.foundBy = Set.of(foundBy);
  }

  @Override
  public Set<String> foundBy() {
    return foundBy;
  }
}
