package io.hotshot4j.state.request;

import io.hotshot4j.api.types.BlockHeight;

/**
 * The result of a query on the state.
 *
 * @param height the height of the block whose state was read
 * @param isProven whether a proof of the value was verified. Otherwise the caller has to trust the
 *     node
 * @param <T> the type of the value
 */
public record QueryResult<T>(T value, BlockHeight height, boolean isProven) {}
