package io.hotshot4j.settlement;

import io.hotshot4j.api.types.PublicKey;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One node's view of how far the network's members match the {@link StakeTable} contract.
 *
 * @param seal the number of the latest snapshot of the table that this node has read
 * @param seats the number of valid validator entries in that snapshot
 * @param notReady the snapshot's keys whose nodes have not recently announced that they are ready
 * @param isCurrent whether the members and their stakes are exactly those of the snapshot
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
  /** Creates a status with an unmodifiable copy of {@code notReady}. */
  public StakeStatus {
    notReady = List.copyOf(notReady);
  }
}
