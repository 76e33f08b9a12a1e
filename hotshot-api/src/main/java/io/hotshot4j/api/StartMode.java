package io.hotshot4j.api;

/**
 * What a member does that has no record of what it has signed. Such a member must not sign in views
 * it may have signed in before.
 */
public enum StartMode {
  /**
   * A member with an empty storage signs at once. Only right if the host knows that its key has
   * never voted, proposed or given up a view in this network: a member that is started like this
   * after losing its storage may contradict itself. {@link #JOINING} needs no such knowledge.
   */
  FOUNDING,
  /**
   * Right for every start. A member whose storage holds its record goes on from there. One with an
   * empty storage asks the other members how far they are: if a quorum has no record either the
   * network is new, and they begin; otherwise it follows the network and signs above what a quorum
   * of them has told it.
   */
  JOINING,
  /**
   * As {@link #JOINING}, and whatever record the storage holds is discarded first; the decided
   * chain is kept. For a storage that was restored from a backup, or whose record is missing or
   * damaged. Meant for one start of one member at a time: it needs the reports of a quorum of
   * others that keep their records, and with all members started like this the network would stand
   * still for ever.
   */
  REJOINING
}
