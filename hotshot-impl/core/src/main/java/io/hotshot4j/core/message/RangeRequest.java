package io.hotshot4j.core.message;

import io.hotshot4j.api.types.BlockHeight;

/**
 * Requests decided blocks.
 *
 * @param from the first height requested
 */
public record RangeRequest(BlockHeight from) implements Message {}
