package io.hotshot4j.explore;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * P-9: the way back of a member with a wiped disk, and what happens if a part of it is left out.
 */
class WipedDiskTest {
  private static Bounds bounds(int views, Mutant mutant, int wipes) {
    return Bounds.of(views).withVariants(1).withMutant(mutant).withWipes(wipes);
  }

  @Test
  @Tag("slow")
  void p9AMemberThatComesBackByReportsNeverHelpsAFork() {
    Exploration.completeAndSound(bounds(2, Mutant.NONE, 1));
  }

  @Test
  @Tag("slow")
  void aMemberThatRejoinsNeverContradictsACommitCertificate() {
    Exploration.completeAndSound(bounds(2, Mutant.NONE, 1).withVersion(2));
  }

  @Test
  void p9AFloorWithoutPlusOneForks() {
    Exploration.violated(bounds(3, Mutant.FLOOR_WITHOUT_PLUS_ONE, 1), "fork");
  }

  /** The member's earlier statement in the view is unknown, and a low timeout hides a lock. */
  @Test
  void p9TimeoutsAtOrBelowTheFloorLetACertificateStandBesideADecidedLeaf() {
    Exploration.violated(
        bounds(3, Mutant.TIMEOUTS_BELOW_THE_FLOOR, 1).withAim(Bounds.Aim.CERTIFICATES),
        "does not extend it");
  }

  @Test
  void p9ReportsOfOtherWipedMembersGiveTwoCertificatesInAView() {
    Exploration.violated(
        bounds(2, Mutant.WIPED_REPORTS_COUNT, 2).withAim(Bounds.Aim.CERTIFICATES),
        "two certificates");
  }

  /** One member that was never reached knows of no start, and the one with the chain is away. */
  @Test
  void aWipedMemberThatFoundsTheNetworkWithLessThanAQuorumForks() {
    Exploration.violated(bounds(3, Mutant.FOUNDERS_OF_ONE_LESS, 1), "fork");
  }

  /** Their votes may be a certificate that the wiped member knew. */
  @Test
  void aWipedMemberThatFoundsTheNetworkWithMembersThatVotedGivesUpAViewTwice() {
    Exploration.violated(
        bounds(2, Mutant.VOTERS_FOUND, 1).withAim(Bounds.Aim.ANYTHING),
        "times out in view 2 twice");
  }

  @Test
  @Tag("full")
  void p9ThreeViews() {
    Exploration.completeAndSound(bounds(3, Mutant.NONE, 1));
    Exploration.completeAndSound(bounds(3, Mutant.NONE, 1).withVersion(2));
  }

  @Test
  void p9ItsOwnReportInTheQuorumForks() {
    Exploration.violated(bounds(3, Mutant.OWN_REPORT_COUNTS, 1), "fork");
  }
}
