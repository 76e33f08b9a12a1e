package io.hotshot4j.examples.sequencer.node;

/**
 * The corruption found in all or part of an {@link AcceptedLog}, the file of pending transactions.
 *
 * @param isFound whether there is any
 * @param lostRecords the number of unreadable records; a range with an unknown number counts as one
 */
public record AcceptedDamage(boolean isFound, long lostRecords) {
  static final AcceptedDamage NONE = of(0);

  static AcceptedDamage of(long lostRecords) {
    return new AcceptedDamage(lostRecords > 0, lostRecords);
  }

  AcceptedDamage plus(AcceptedDamage other) {
    return new AcceptedDamage(isFound || other.isFound, lostRecords + other.lostRecords);
  }

  /** Returns a message for the operator that says how many records are lost. */
  public String describe() {
    return lostRecords == 0
        ? "no record is lost"
        : "%s or more records are lost, and clients must resubmit those that are not decided"
            .formatted(lostRecords);
  }
}
