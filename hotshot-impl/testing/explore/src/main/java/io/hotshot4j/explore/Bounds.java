package io.hotshot4j.explore;

import io.hotshot4j.api.types.SigningDomain;
import java.util.Optional;

/**
 * The bounds of an exploration.
 *
 * @param views the last view anybody acts in, 1 to 7
 * @param variants leaves with the same parent that a Byzantine leader may propose in a view: 1 or 2
 * @param mutant the rule left out
 * @param reduced whether states that cannot be told apart by any rule count as one, and members
 *     learn no more than they need for what they do; false explores them all
 * @param wipes how many members may lose their disks and come back by reports
 * @param tornSends whether a member may crash between durable and sent
 * @param aim what counts as a violation
 * @param budget when the search gives up
 * @param change the second epoch, if there is one; {@code views} then limits the first
 * @param version the protocol version of the first epoch, 1 to 4
 */
public record Bounds(
    int views,
    int variants,
    Mutant mutant,
    boolean reduced,
    int wipes,
    boolean tornSends,
    Aim aim,
    Budget budget,
    Optional<Change> change,
    int version) {
  /** The kinds of violation to look for. */
  public enum Aim {
    /** A fork, or any statement or certificate that a fork could be made of. */
    ANYTHING,
    /** Two certificates in a view, or one beside a decided leaf. */
    CERTIFICATES,
    /** Two decided leaves of which neither extends the other. */
    FORK
  }

  /** The most distinct states and the most time that a search may take. */
  public record Budget(int states, int seconds) {}

  /** Checks the ranges. */
  public Bounds {
    if (views < 1 || views > 7 || variants < 1 || variants > 2 || wipes < 0 || wipes > 2) {
      throw new IllegalArgumentException(
          "views must be 1 to 7, variants 1 or 2 and wipes 0 to 2, not %s, %s and %s"
              .formatted(views, variants, wipes));
    }
    int newest = SigningDomain.NEWEST_VERSION;
    if (version < 1 || version > newest) {
      throw new IllegalArgumentException("version must be 1 to " + newest + ", not " + version);
    }
    if (change.isPresent() && change.get().versionAfter(version) > newest) {
      throw new IllegalArgumentException(
          "version " + newest + " cannot rise; set replaced to 1 or 2, or raise=true");
    }
    if (change.isPresent() && (views < 2 || wipes > 1)) {
      throw new IllegalArgumentException(
          "across a boundary, views must be 2 to 7 and wipes 0 or 1, not %s and %s"
              .formatted(views, wipes));
    }
  }

  /** The protocol as it is, up to a view, without bounds on time. */
  public static Bounds of(int views) {
    return new Bounds(
        views,
        2,
        Mutant.NONE,
        true,
        0,
        false,
        Aim.ANYTHING,
        new Budget(Integer.MAX_VALUE, Integer.MAX_VALUE),
        Optional.empty(),
        1);
  }

  /** The same with one leaf for each view and parent. */
  public Bounds withVariants(int count) {
    return new Bounds(
        views, count, mutant, reduced, wipes, tornSends, aim, budget, change, version);
  }

  /**
   * The same with a rule left out; then a fork is what is looked for. The reductions rely on a
   * restart that leads where the member was.
   */
  public Bounds withMutant(Mutant other) {
    boolean sound = other != Mutant.JOIN_WITHOUT_TIMEOUT;
    return new Bounds(
        views,
        variants,
        other,
        reduced && sound,
        wipes,
        tornSends,
        other == Mutant.NONE ? Aim.ANYTHING : Aim.FORK,
        budget,
        change,
        version);
  }

  /** The same without reductions, and with crashes between durable and sent. */
  public Bounds unreduced() {
    return new Bounds(views, variants, mutant, false, wipes, true, aim, budget, change, version);
  }

  /** The same with members that may lose their disks. */
  public Bounds withWipes(int count) {
    return new Bounds(
        views, variants, mutant, reduced, count, tornSends, aim, budget, change, version);
  }

  /** The same with members that may crash after a statement is durable and before it is sent. */
  public Bounds withTornSends() {
    return new Bounds(views, variants, mutant, reduced, wipes, true, aim, budget, change, version);
  }

  /** The same with this protocol version in the first epoch. */
  public Bounds withVersion(int first) {
    return new Bounds(
        views, variants, mutant, reduced, wipes, tornSends, aim, budget, change, first);
  }

  /** The same with a second epoch. */
  public Bounds across(Change boundary) {
    return new Bounds(
        views,
        variants,
        mutant,
        reduced,
        wipes,
        tornSends,
        aim,
        budget,
        Optional.of(boundary),
        version);
  }

  /** The same, looking for something else. */
  public Bounds withAim(Aim other) {
    return new Bounds(
        views, variants, mutant, reduced, wipes, tornSends, other, budget, change, version);
  }

  /** The same for so many distinct states and seconds at most. */
  public Bounds atMost(int states, int seconds) {
    return new Bounds(
        views,
        variants,
        mutant,
        reduced,
        wipes,
        tornSends,
        aim,
        new Budget(states, seconds),
        change,
        version);
  }

  /**
   * How many members never forget: the others come after them. A mutant that forgets is shown by
   * one member that does.
   */
  int steadfast() {
    return Evidence.HONEST - Math.max(wipes, mutant.forgets() ? 1 : 0);
  }

  /** Returns whether the protocol version of epoch 1 or 2 has commit votes. */
  boolean hasCommitVotes(int epoch) {
    return (epoch == 1 ? version : change.orElseThrow().versionAfter(version))
        >= SigningDomain.COMMIT_VOTES_VERSION;
  }

  /** Whether signatures may outlive the memory of having made them. */
  boolean someForget() {
    return mutant.forgets() || wipes > 0;
  }
}
