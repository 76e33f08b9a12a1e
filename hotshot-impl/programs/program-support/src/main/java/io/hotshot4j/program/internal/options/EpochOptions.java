package io.hotshot4j.program.internal.options;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.runtime.NodeBuilder;
import java.time.Duration;
import java.util.Optional;

/**
 * A node's settings for changes of members and protocol version.
 *
 * @param protocolVersion the highest version to which this node lets the network move
 * @param commitVotes whether to cast the second votes that decide blocks sooner
 * @param changePatience how long a change waits for all of the next members to be ready, before a
 *     quorum of them is enough
 * @param checkpoint a block that the chain must contain
 * @param uncertifiedEnd the epoch that may end even if too few members can sign for L1
 */
public record EpochOptions(
    int protocolVersion,
    boolean commitVotes,
    Duration changePatience,
    Optional<Checkpoint> checkpoint,
    Optional<Epoch> uncertifiedEnd) {

  public NodeBuilder applyTo(NodeBuilder node) {
    checkpoint.ifPresent(block -> node.checkpoint(block.height(), block.leaf()));
    return node.protocolVersion(protocolVersion)
        .commitVotes(commitVotes)
        .changePatience(changePatience);
  }
}
