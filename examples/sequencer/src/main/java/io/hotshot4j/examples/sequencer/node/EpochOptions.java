package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.runtime.NodeBuilder;
import java.time.Duration;
import java.util.Optional;

/**
 * A sequencer's settings for changes of members and protocol version.
 *
 * @param protocolVersion the highest version to which this node lets the network move
 * @param commitVotes whether to cast commit votes in version 2; empty for the library's default
 * @param changePatience how long a change waits for all of the next members
 * @param checkpoint a block that the chain must contain
 */
public record EpochOptions(
    int protocolVersion,
    Optional<Boolean> commitVotes,
    Duration changePatience,
    Optional<Checkpoint> checkpoint) {

  NodeBuilder applyTo(NodeBuilder node) {
    checkpoint.ifPresent(block -> node.checkpoint(block.height(), block.leaf()));
    commitVotes.ifPresent(node::commitVotes);
    return node.protocolVersion(protocolVersion).changePatience(changePatience);
  }
}
