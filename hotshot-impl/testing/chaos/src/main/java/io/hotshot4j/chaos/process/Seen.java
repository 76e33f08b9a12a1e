package io.hotshot4j.chaos.process;

import java.time.Duration;
import java.util.List;

/**
 * What the client of one member saw for some time.
 *
 * @param node the member
 * @param pause longest time between two decisions while an accepted transaction waited
 * @param slowest longest time from the acceptance of a transaction to its decision
 * @param unready longest time without a "ready" from {@code /readyz}
 * @param idle longest time of "ready" without a decision while an accepted transaction waited
 * @param said what {@code /readyz} answered, one after the other, each with its time
 */
record Seen(
    int node,
    Duration pause,
    Duration slowest,
    Duration unready,
    Duration idle,
    List<String> said) {}
