package io.hotshot4j.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.explore.Explorer.StateCheck;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Each condition of a commit vote is needed. The steps that show it are in {@code
 * src/test/resources/counterexamples}, and the same steps do no harm to the real protocol.
 */
class CommitVoteTest {
  private static final Bounds THREE_VIEWS = Bounds.of(3).withVariants(1).withVersion(2);
  private static final String FORK = "a fork: b1 is decided by commit votes";

  private static void violates(Mutant mutant, Bounds real, String what) {
    Exploration.violated(real.withMutant(mutant), what);
    assertEquals(
        Optional.empty(), Exploration.replay(real, mutant, _ -> StateCheck.NONE).violation());
  }

  @Test
  void aCommitVoteAfterATimeoutOfItsViewForks() {
    violates(Mutant.COMMIT_VOTE_AFTER_TIMEOUT, THREE_VIEWS, FORK);
  }

  @Test
  void aCommitVoteAfterATimeoutOfALaterViewForks() {
    violates(Mutant.COMMIT_VOTE_AFTER_LATER_TIMEOUT, THREE_VIEWS, FORK);
  }

  @Test
  void aCommitVoteBeforeTheLockIsDurableForks() {
    violates(Mutant.COMMIT_VOTE_BEFORE_DURABLE, THREE_VIEWS, FORK);
  }

  @Test
  void aCommitVoteWithoutACertificateForks() {
    violates(Mutant.COMMIT_VOTE_WITHOUT_CERTIFICATE, THREE_VIEWS, FORK);
  }

  @Test
  void aCommitVoteAtOrBelowTheFloorForks() {
    violates(Mutant.COMMIT_VOTE_BELOW_THE_FLOOR, THREE_VIEWS.withWipes(1), FORK);
  }

  @Test
  void aFloorWithoutPlusOneForksInVersionTwo() {
    violates(Mutant.FLOOR_WITHOUT_PLUS_ONE, THREE_VIEWS.withWipes(1), "a fork");
  }

  @Test
  void aCommitVoteForAnEndingBlockLetsAMemberSignTwice() {
    violates(
        Mutant.COMMIT_VOTE_FOR_THE_END,
        Bounds.of(2).withVariants(1).withVersion(2).withWipes(1).across(Change.of(3, 1)),
        "signs again in view 3 of epoch 2");
  }

  /** L5a and T1a, which the sound configurations are checked against. */
  @Test
  void theCertificatesThatLeadToAForkAreViolationsToo() {
    Bounds broken = THREE_VIEWS.withMutant(Mutant.COMMIT_VOTE_BEFORE_DURABLE);
    Exploration.violated(broken.withAim(Bounds.Aim.ANYTHING), "view of TC(1) is 0");
    Exploration.violated(broken.withAim(Bounds.Aim.CERTIFICATES), "b2 does not extend it");
  }

  /** The reductions must keep a member that has voted in the last view able to commit. */
  @Test
  void lateCommitVotesDecideAfterTheSwitchToVersionTwo() {
    List<String> story =
        List.of(
            "in epoch 1 votes in view 1 for b1e",
            "in epoch 1 votes in view 1 for b1e",
            "in epoch 1 votes in view 2 for b1e-2c",
            "in epoch 1 votes in view 2 for b1e-2c",
            "in epoch 2 votes in view 2 for b1e/2",
            "in epoch 2 votes in view 2 for b1e/2",
            "in epoch 2 votes in view 3 for b1e/2-3",
            "in epoch 2 votes in view 3 for b1e/2-3",
            "in epoch 2 votes in view 3 for b1e/2-3",
            "in epoch 2 casts a commit vote for b1e/2",
            "in epoch 2 casts a commit vote for b1e/2");
    Report report =
        new Explorer(Bounds.of(2).across(Change.of(3, 0)), System.out::println)
            .replay(
                story,
                state -> state.hasCommitCertificate() ? Optional.of("decided") : Optional.empty());
    assertEquals(Optional.of("decided"), report.violation());
    assertEquals(story.size(), report.length());
  }

  @Test
  void rejectsVersionsThatCannotBeExplored() {
    rejects("1 to 4, not 5", () -> THREE_VIEWS.withVersion(5));
    rejects("set replaced", () -> THREE_VIEWS.withVersion(4).across(Change.of(2, 0)));
    Bounds old = Bounds.of(3).withMutant(Mutant.COMMIT_VOTE_AFTER_TIMEOUT);
    rejects("set version=2", () -> new Explorer(old, System.out::println).run());
  }

  private static void rejects(String why, Runnable action) {
    String message = assertThrows(IllegalArgumentException.class, action::run).toString();
    assertTrue(message.contains(why), message);
  }
}
