package io.hotshot4j.testkit;

import java.util.Set;

/** What an application may do wrong. */
enum AppDefect implements Defect {
  NONE,
  COMMITS_TO_SOMETHING_OF_ITS_OWN("commitmentIsAFunctionOfThePayload"),
  COMMIT_THROWS_ON_OTHER_THREADS("commitmentIsAFunctionOfThePayload"),
  COMMITS_TO_THE_COUNT_ONLY("otherPayloadsHaveOtherCommitments"),
  REJECTS_WHAT_IT_BUILT(
      "builtBlocksAreValid",
      "validationIsDeterministic",
      "judgingHasNoEffect",
      "lastBlockMayComeAgain",
      "restartedApplicationGoesOn",
      "objectionsAreForEver",
      "judgesWithoutReferences"),
  BUILDS_ONE_TRANSACTION_WRONGLY(
      "builtBlocksAreValid",
      "validationIsDeterministic",
      "judgingHasNoEffect",
      "lastBlockMayComeAgain",
      "restartedApplicationGoesOn",
      "objectionsAreForEver",
      "judgesWithoutReferences"),
  COMPUTES_ANOTHER_STATE_FROM_THE_HEADER(
      "undecidedTransactionsAreNotRepeated",
      "emptyBlockGetsItsStateFromValidate",
      "emptyBlockIsValidOnGenesis",
      "timeAndProposerComeFromTheBlock",
      "builtBlocksAreValid",
      "validationIsDeterministic",
      "judgingHasNoEffect",
      "lastBlockMayComeAgain",
      "restartedApplicationGoesOn",
      "objectionsAreForEver",
      "judgesWithoutReferences"),
  GUESSES_THE_TIMESTAMP("timeAndProposerComeFromTheBlock"),
  TAKES_THE_PROPOSER_FROM_THE_HEIGHT("timeAndProposerComeFromTheBlock"),
  PUTS_THE_BLOCK_HASH_INTO_THE_STATE("emptyBlockGetsItsStateFromValidate"),
  JUDGES_BY_HOW_OFTEN_IT_WAS_ASKED(
      "validationIsDeterministic", "judgesWithoutReferences", "emptyBlockGetsItsStateFromValidate"),
  APPLIES_WHAT_IT_ONLY_JUDGES("judgingHasNoEffect"),
  THROWS_AT_GARBAGE("garbageGetsAVerdict"),
  JUDGES_GARBAGE_BY_CHANCE("garbageGetsAVerdict"),
  FAILS_ON_THE_EMPTY_BLOCK(
      "emptyBlockGetsAVerdict", "emptyBlockGetsItsStateFromValidate", "emptyBlockIsValidOnGenesis"),
  BEGINS_WITH_A_STATE_THAT_NO_GENESIS_NAMES("emptyBlockIsValidOnGenesis"),
  BELIEVES_THE_HEADER("stateIsNotTakenFromTheHeader"),
  IGNORES_THE_LIMITS("buildKeepsItsLimits"),
  COUNTS_A_REPEATED_BLOCK_TWICE("lastBlockMayComeAgain", "restartedApplicationGoesOn"),
  REFUSES_WHAT_MAY_COME_LATER("objectionsAreForEver"),
  FORGETS_WHAT_IT_HAS_REFUSED("objectionsAreForEver"),
  BUILDS_WITH_WHAT_IT_REFUSES("objectionsAreForEver"),
  COUNTS_NOTHING_OF_A_LONG_BLOCK("payloadsCountTheSameEverywhere"),
  COUNTS_GARBAGE_BY_CHANCE("payloadsCountTheSameEverywhere"),
  CLAIMS_MORE_THAN_IT_KEPT("restartedApplicationGoesOn"),
  REPORTS_A_STALE_COMMITMENT("restartedApplicationGoesOn"),
  NEEDS_ITS_REFERENCES("judgesWithoutReferences"),
  STARTS_AHEAD("startsAtGenesis", "restartedApplicationGoesOn");

  private final Set<String> foundBy;

  AppDefect(String... foundBy) {
    this.foundBy = Set.of(foundBy);
  }

  @Override
  public Set<String> foundBy() {
    return foundBy;
  }
}
