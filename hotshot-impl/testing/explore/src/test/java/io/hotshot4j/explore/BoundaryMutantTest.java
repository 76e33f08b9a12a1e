package io.hotshot4j.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.explore.Explorer.StateCheck;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Each rule of the boundary between two epochs is needed. The steps that show it are in {@code
 * src/test/resources/counterexamples}, and the same steps do no harm to the real protocol.
 */
class BoundaryMutantTest {
  private static Bounds bounds(int views, int next, int replaced) {
    return Bounds.of(views).withVariants(1).across(Change.of(next, replaced));
  }

  private static void violates(Mutant mutant, Bounds real, Bounds.Aim aim, String what) {
    Exploration.violated(real.withMutant(mutant).withAim(aim), what);
    assertEquals(
        Optional.empty(), Exploration.replay(real, mutant, _ -> StateCheck.NONE).violation());
  }

  private static void halts(Mutant mutant, int views, Change change) {
    Bounds real = Bounds.of(views).withVariants(1).across(change.forLiveness());
    Exploration.halts(real.withMutant(mutant));
    assertEquals(
        Optional.empty(),
        Exploration.replay(real, mutant, explorer -> new Liveness(explorer, 1)).violation());
  }

  @Test
  void beginningOnAnEndThatIsNotFinalForks() {
    violates(Mutant.BEGINS_BEFORE_FINAL, bounds(2, 3, 0), Bounds.Aim.FORK, "fork");
  }

  @Test
  void contentAboveTheEndForks() {
    violates(Mutant.CONTENT_ABOVE_THE_END, bounds(3, 3, 0), Bounds.Aim.FORK, "fork");
  }

  @Test
  void beginningOnTheProofGivesTwoRoots() {
    violates(Mutant.BEGINS_ON_THE_PROOF, bounds(4, 3, 0), Bounds.Aim.FORK, "fork");
  }

  @Test
  void anOldCertificateOutbidsTheNewLock() {
    violates(
        Mutant.OLD_CERTIFICATES_COUNT,
        bounds(3, 4, 0),
        Bounds.Aim.CERTIFICATES,
        "does not extend it");
  }

  @Test
  void oldTimeoutsHideTheNewLock() {
    violates(
        Mutant.OLD_TIMEOUTS_COUNT, bounds(3, 4, 0), Bounds.Aim.CERTIFICATES, "does not extend it");
  }

  @Test
  void returningToTheOldEpochSignsTwice() {
    violates(
        Mutant.RETURNS_TO_THE_OLD_EPOCH,
        bounds(2, 2, 0),
        Bounds.Aim.FORK,
        "signs again in view 1 of epoch 1");
  }

  @Test
  void losingTheRecordAtTheBoundarySignsTwice() {
    violates(
        Mutant.RECORD_LOST_AT_THE_BOUNDARY,
        bounds(2, 2, 0).withVariants(2),
        Bounds.Aim.FORK,
        "signs again in view 2 of epoch 2");
  }

  @Test
  void aWipedMemberThatHasCaughtUpSignsTwice() {
    violates(
        Mutant.CAUGHT_UP_IS_CLEAN,
        bounds(2, 2, 1).withWipes(1).withVariants(2),
        Bounds.Aim.FORK,
        "signs again in view 2 of epoch 2");
  }

  @Test
  @Tag("slow")
  void aFloorOfTheOldEpochLetsAMemberSignTwice() {
    violates(
        Mutant.OLD_FLOOR_COUNTS,
        bounds(2, 4, 1).withWipes(1).withVariants(2),
        Bounds.Aim.FORK,
        "signs again in view 4 of epoch 2");
  }

  @Test
  void aFloorTwoViewsAboveTheEndLetsAMemberSignTwice() {
    violates(
        Mutant.FLOOR_ONE_TOO_HIGH,
        bounds(2, 4, 1).withWipes(1).withVariants(2),
        Bounds.Aim.FORK,
        "signs again in view 4 of epoch 2");
  }

  @Test
  void keepingTheEndToOneselfHalts() {
    halts(Mutant.NOBODY_TELLS_THE_END, 2, Change.of(2, 0));
  }

  @Test
  void endingBeforeTheNewMemberIsReadyHalts() {
    halts(Mutant.NOBODY_IS_READY, 2, Change.of(2, 1).withFreshMembers());
  }
}
