package io.hotshot4j.runtimesim.check;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.runtimesim.disk.Platter;
import io.hotshot4j.sim.kit.Violation;
import java.util.List;
import java.util.function.UnaryOperator;

/** Checks that no payload is lost with a former member or a replaced disk. */
public final class PayloadWatch {
  private PayloadWatch() {}

  /**
   * Requires that each payload of which a leaving node has a whole copy or a share, from an epoch
   * in which it was a member, is durable as a whole on another disk.
   */
  public static void requireTakenOver(
      Watch watch, int node, PublicKey key, Platter own, List<Platter> others) {
    if (watch.isTampered(node)) {
      return;
    }
    DurableImage leaving = open(own);
    List<DurableImage> staying = others.stream().map(PayloadWatch::open).toList();
    for (long height = 1; height <= watch.height(); height++) {
      Block block = watch.decided(height);
      boolean wasMember =
          watch.boundary().history().at(block.height()).committee().indexOf(key).isPresent();
      Violation.unless(
          !wasMember
              || !leaving.holdsPartOf(block)
              || staying.stream().anyMatch(image -> image.holdsPayloadOf(block)),
          "availability",
          () -> "node " + node + " may leave, but no other disk has the payload of " + block);
    }
  }

  /**
   * Requires that a member which is ready on a new disk durably holds its part of the blocks
   * between two heights: the payloads of the epochs in which it was on the DA committee, and at
   * least its shares of the other epochs in which it was a member.
   */
  public static void requireOwnParts(
      Watch watch, int node, PublicKey key, Platter own, long first, long last) {
    DurableImage image = open(own);
    for (long height = first; height <= last; height++) {
      Block block = watch.decided(height);
      Membership epoch = watch.boundary().history().at(block.height());
      int seat = epoch.committee().indexOf(key).orElse(-1);
      Violation.unless(
          seat < 0
              || image.holdsPayloadOf(block)
              || !epoch.daCommittee().contains(seat) && image.holdsPartOf(block),
          "availability",
          () -> "node " + node + " is ready on a new disk without its part of " + block);
    }
  }

  private static DurableImage open(Platter platter) {
    return DurableImage.open(platter.durableCopy(), UnaryOperator.identity(), "a disk");
  }
}
