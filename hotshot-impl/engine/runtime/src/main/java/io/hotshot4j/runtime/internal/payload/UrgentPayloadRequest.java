package io.hotshot4j.runtime.internal.payload;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Payload;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * The request of a leader that waits for the dispersed payloads of its chain. Those of decided
 * blocks are delivered as usual, only sooner. The callbacks run on any thread.
 *
 * @param undecided the undecided blocks whose payloads are missing
 * @param nanos how long the leader waits at most
 * @param isOver whether the leader has what it needs
 * @param supplied takes the verified payload of an undecided block
 * @param ended runs when the request is over or has expired
 */
public record UrgentPayloadRequest(
    List<Block> undecided,
    long nanos,
    BooleanSupplier isOver,
    BiConsumer<Block, Payload> supplied,
    Runnable ended) {}
