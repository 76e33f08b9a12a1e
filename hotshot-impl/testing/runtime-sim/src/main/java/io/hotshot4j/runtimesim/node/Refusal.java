package io.hotshot4j.runtimesim.node;

import java.util.Arrays;
import java.util.Optional;

/**
 * The refusals that an operator can act on, known by their messages. All but the last two end a
 * start on a database that is ahead of the log.
 */
public enum Refusal {
  /** No peer has supplied the block at the database's height, or confirmed it. */
  NO_BLOCK("has supplied that block"),
  /** No peer has supplied the blocks up to the database's, and the retention covers the log. */
  NO_GAP("no peer has supplied the blocks above"),
  /** The database has a state that was not decided. */
  DAMAGED_DATABASE("does not belong to this chain"),
  /** The network has a DA committee. */
  DISPERSED("a network with a DA committee"),
  /** The application reports its height, but no commitment. */
  NO_COMMITMENT("implement DurableApplication"),
  /** The log began at a database, and an older one needs blocks that the node never had. */
  OLD_DATABASE("but the storage lacks the next block"),
  /** A running node cannot catch up without a snapshot, and its retention covers the log. */
  IGNORED_SNAPSHOT("An offered snapshot was ignored");

  private final String text;

  Refusal(String text) {
    this.text = text;
  }

  static Optional<Refusal> of(String message) {
    return Arrays.stream(values()).filter(each -> message.contains(each.text)).findFirst();
  }
}
