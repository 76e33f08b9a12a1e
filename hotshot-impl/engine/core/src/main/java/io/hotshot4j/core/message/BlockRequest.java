package io.hotshot4j.core.message;

import io.hotshot4j.api.types.Hash;

/**
 * Requests one block.
 *
 * @param leaf the block's leaf commitment
 * @param withPayload whether to include the payload; always true without dispersal
 */
public record BlockRequest(Hash leaf, boolean withPayload) implements RequestMessage {}
