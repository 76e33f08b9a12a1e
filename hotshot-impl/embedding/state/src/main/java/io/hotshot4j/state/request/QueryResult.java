package io.hotshot4j.state.request;

import io.hotshot4j.api.types.BlockHeight;

/**
 * The answer to a question about the state.
 *
 * @param height the block whose state was read
 * @param isProven whether a proof of it was verified. Otherwise it is the word of a node
 * @param <T> the type of the value
 */
public record QueryResult<T>(T value, BlockHeight height, boolean isProven) {}
