package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.runtime.NodeBuilder;
import java.time.Duration;
import java.util.Optional;

/**
 * A sequencer's settings for changes of members and protocol version.
 *
 * @param protocolVersion the highest version to which this node lets the network move
 * @param changePatience how long a change waits for all of the next members
 * @param checkpoint a block that the chain must contain
 */
public record EpochOptions(
    int protocolVersion, Duration changePatience, Optional<Checkpoint> checkpoint) {
  /** The settings without any option. */
  public static final EpochOptions DEFAULTS =
      new EpochOptions(
          SigningDomain.PROTOCOL_VERSION, NodeBuilder.DEFAULT_CHANGE_PATIENCE, Optional.empty());

  NodeBuilder applyTo(NodeBuilder node) {
    checkpoint.ifPresent(block -> node.checkpoint(block.height(), block.leaf()));
    return node.protocolVersion(protocolVersion).changePatience(changePatience);
  }
}
