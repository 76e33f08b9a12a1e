package io.hotshot4j.support.internal.chain;

/**
 * Marks the {@code Screening} (the transaction check) of an application whose {@code build}
 * executes the block and limits its own time. The engine never needs to validate that application's
 * candidate blocks before proposing one, and passes it a full block's worth of transactions, so
 * that it can choose among slow and fast transactions. The mark is on the screening because
 * wrappers of an application pass that on unchanged.
 */
public interface SelfTimedBuildMarker {}
