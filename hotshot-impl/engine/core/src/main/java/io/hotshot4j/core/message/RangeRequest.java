package io.hotshot4j.core.message;

import io.hotshot4j.api.types.BlockHeight;

/** Requests decided blocks, starting at height {@code from}. */
public record RangeRequest(BlockHeight from) implements RequestMessage {}
