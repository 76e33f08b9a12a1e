package io.hotshot4j.examples.chaos.process;

import java.nio.file.Path;
import java.time.Duration;

/**
 * The settings of a network whose members change.
 *
 * @param bin directory of the launchers
 * @param directory for state and logs
 * @param seed chooses the transactions and the nodes
 * @param isQuick whether the network decides sooner than with the default options
 * @param daCommittee size of the DA committee; 0 if all members store all payloads
 * @param rate transactions per second
 * @param longestPause limit on the time between two decisions while no member is faulty
 * @param longestRecovery limit on the time from a quorum being back until a new transaction is
 *     decided
 */
public record ChangeSetup(
    Path bin,
    Path directory,
    long seed,
    boolean isQuick,
    int daCommittee,
    int rate,
    Duration longestPause,
    Duration longestRecovery) {}
