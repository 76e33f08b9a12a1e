package io.hotshot4j.explore;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.sim.check.LimitsChecker;
import java.util.stream.IntStream;

/**
 * The second epoch of an exploration. Honest nodes 0 to 2 are in the first committee, and the three
 * from number {@code replaced} on are in the second. Both committees include a Byzantine member.
 *
 * @param views the last view in which members act in the second epoch, 2 to 7
 * @param replaced the number of honest members that are replaced, 0 to 2; with 0, the protocol
 *     version rises, unless the limits can
 * @param fresh whether new members start without a safety record
 * @param live whether states keep everything that the liveness check reads
 * @param raises whether the application names higher limits, and the adversary tries each {@link
 *     LimitCase}
 */
public record Change(int views, int replaced, boolean fresh, boolean live, boolean raises) {
  /** The highest view that can be explored. */
  static final int MAX_VIEW = 7;

  /** Checks the ranges. */
  public Change {
    if (views < 2 || views > MAX_VIEW || replaced < 0 || replaced > 2) {
      throw new IllegalArgumentException(
          "next must be 2 to 7 and replaced 0 to 2, not %s and %s".formatted(views, replaced));
    }
    if (fresh && replaced == 0) {
      throw new IllegalArgumentException("fresh=true needs a new member; set replaced to 1 or 2");
    }
  }

  /** Returns a change whose new members have a safety record from the start. */
  public static Change of(int views, int replaced) {
    return new Change(views, replaced, false, false, false);
  }

  /** The same with new members that start without a safety record. */
  public Change withFreshMembers() {
    return new Change(views, replaced, true, live, raises);
  }

  /** The same for the liveness check. */
  public Change forLiveness() {
    return new Change(views, replaced, fresh, true, raises);
  }

  /** The same with a raise of the limits. */
  public Change withRaise() {
    return new Change(views, replaced, fresh, live, true);
  }

  /** Returns the protocol version of the second epoch, given that of the first. */
  int versionAfter(int version) {
    return replaced == 0 && !mayRaise(version) ? version + 1 : version;
  }

  /** Returns whether an epoch of this protocol version may end with the raise. */
  boolean mayRaise(int version) {
    return raises && version >= LimitsChecker.FIRST_VERSION;
  }

  /** Returns the end that an honest leader of this protocol version proposes. */
  NextEpoch due(int version) {
    return mayRaise(version) ? next(version).raisingTo(LimitCase.RAISED) : next(version);
  }

  /** Returns the committee and version that follow an epoch of this protocol version. */
  NextEpoch next(int version) {
    Committee committee =
        raises && replaced == 0
            ? Evidence.FOUNDERS
            : Evidence.committee(IntStream.range(replaced, nodes()));
    return NextEpoch.of(versionAfter(version), committee);
  }

  /** Returns the number of honest nodes in either committee. */
  int nodes() {
    return Evidence.HONEST + replaced;
  }

  /** Returns the first honest node of an epoch's committee. */
  int firstOf(int epoch) {
    return epoch == 1 ? 0 : replaced;
  }

  boolean isMember(int node, int epoch) {
    return node >= firstOf(epoch) && node < firstOf(epoch) + Evidence.HONEST;
  }

  /**
   * Returns the first node that is in the same committees, and so interchangeable with this one.
   */
  int firstLike(int node) {
    return node < replaced ? 0 : node < Evidence.HONEST ? replaced : Evidence.HONEST;
  }

  @Override
  public String toString() {
    return "next=%d replaced=%d fresh=%b".formatted(views, replaced, fresh)
        + (raises ? " raise=true" : "");
  }
}
