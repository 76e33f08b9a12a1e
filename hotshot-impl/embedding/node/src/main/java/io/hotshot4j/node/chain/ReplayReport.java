package io.hotshot4j.node.chain;

/**
 * The blocks that a replay has executed.
 *
 * @param calls the number of their transactions or, for a state machine, of their calls and L1
 *     messages; at least 1
 */
public record ReplayReport(long first, long last, long bytes, long calls) implements ChainReport {}
