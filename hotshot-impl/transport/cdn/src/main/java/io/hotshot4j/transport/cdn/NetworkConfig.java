package io.hotshot4j.transport.cdn;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Genesis;
import java.util.OptionalInt;

/**
 * The configuration that a node receives with the start signal.
 *
 * @param genesis the network's genesis; store it and present it on later connections
 * @param timing the network's timing parameters
 * @param founding whether this node is a member and this same process was connected when the
 *     network was bootstrapped; only then may it vote without a safety record
 * @param index the node's index in the genesis committee; empty for an observer, and for a node
 *     that becomes a member in a later epoch
 */
public record NetworkConfig(Genesis genesis, Timing timing, boolean founding, OptionalInt index) {}
