package io.hotshot4j.examples.evmnode.node;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.engine.ForkSchedule;
import java.time.Duration;
import java.util.Optional;

/**
 * How a node builds execution blocks.
 *
 * @param forks the times of the chain's forks
 * @param blockPeriod the time between blocks
 * @param buildTime how long the client may fill a block; empty for the library's default
 * @param idlePeriod the time between blocks while there are no transactions
 * @param feeAddress receives this member's fees; empty for the address of its key
 * @param approvesFeeAddresses whether this member approves the switch to fee addresses
 * @param bridgeEpoch the first epoch that a new bridge may trust; empty for the current one
 */
public record ExecutionSettings(
    ForkSchedule forks,
    Duration blockPeriod,
    Optional<Duration> buildTime,
    Duration idlePeriod,
    Optional<String> feeAddress,
    boolean approvesFeeAddresses,
    Optional<Epoch> bridgeEpoch) {}
