package io.hotshot4j.query;

/**
 * The position of a transaction in the chain. For a transaction that was decided more than once, it
 * is the first position, or a later one if the first is pruned.
 *
 * @param height height of its block
 * @param index its index in the block
 */
public record TransactionPlace(long height, int index) {}
