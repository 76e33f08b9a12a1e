package io.hotshot4j.settlement;

import io.hotshot4j.api.types.PublicKey;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One node's view of how far the network's members match the stake table.
 *
 * @param seal the number of the latest seal (snapshot of the table) that this node has read
 * @param seats the number of valid seats in that seal
 * @param notReady the sealed keys that this node has not recently heard to be ready
 * @param isCurrent whether the members and their stakes are exactly those of the seal
 * @param detail what is happening, or why nothing is, as a clause for operators
 * @param problem why this node cannot read or must not follow the table
 */
public record StakeStatus(
    OptionalLong seal,
    int seats,
    List<PublicKey> notReady,
    boolean isCurrent,
    String detail,
    Optional<String> problem) {
  /** Copies the list. */
  public StakeStatus {
    notReady = List.copyOf(notReady);
  }
}
