package io.hotshot4j.chaos.process;

import java.nio.file.Path;
import java.time.Duration;

/**
 * The settings that all scenarios have.
 *
 * @param directory for state and logs
 * @param seed chooses the transactions and the nodes
 * @param rate transactions per second, at most
 * @param isQuick whether the network decides sooner than with the default options
 * @param longestPause limit on the time between two decisions while a quorum is healthy
 * @param report receives the figures
 */
public record Setup(
    Path directory, long seed, int rate, boolean isQuick, Duration longestPause, Figures report) {}
