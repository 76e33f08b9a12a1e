package io.hotshot4j.api;

import java.util.Optional;

/**
 * Describes how a node stopped.
 *
 * @param state {@link NodeState#STOPPED} or {@link NodeState#FAILED}
 * @param cause the cause of the failure; empty if the node was closed
 */
public record Termination(NodeState state, Optional<Throwable> cause) {}
