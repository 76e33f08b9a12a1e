package io.hotshot4j.runtime.internal.pool;

import io.hotshot4j.api.types.Block;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * What a leader waits for before it builds a block.
 *
 * @param undecided the undecided blocks whose payloads it has to request. Those of decided blocks
 *     are requested anyway
 * @param isOver whether the pool has all the payloads that it needs
 */
public record PayloadWait(List<Block> undecided, BooleanSupplier isOver) {}
