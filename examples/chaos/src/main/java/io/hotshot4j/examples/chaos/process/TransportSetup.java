package io.hotshot4j.examples.chaos.process;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of a network whose transport is disturbed.
 *
 * @param bin directory of the launchers
 * @param earlierBin directory of the launchers of the release to upgrade from
 * @param directory for state and logs
 * @param seed chooses the transactions and the nodes
 * @param rate transactions per second
 * @param longestPause limit on the time between two decisions at any one node
 */
public record TransportSetup(
    Path bin,
    Optional<Path> earlierBin,
    Path directory,
    long seed,
    int rate,
    Duration longestPause) {}
