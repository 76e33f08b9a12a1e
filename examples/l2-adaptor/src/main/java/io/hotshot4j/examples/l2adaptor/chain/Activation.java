package io.hotshot4j.examples.l2adaptor.chain;

/**
 * The decided activation of rules 2, which apply from the next HotShot block.
 *
 * @param height the height of the HotShot block that contains it
 * @param timeSeconds the timestamp of that block
 * @param terms the rollup's parameters
 */
public record Activation(long height, long timeSeconds, Terms terms) {}
