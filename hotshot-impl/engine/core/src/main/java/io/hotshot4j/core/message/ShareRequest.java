package io.hotshot4j.core.message;

import io.hotshot4j.api.types.Hash;

/**
 * Requests a member's share of a block's payload. A node replies with a {@link VidShare} if it
 * holds that share, or the payload from which to compute it.
 *
 * @param leaf the block's leaf commitment
 * @param member the index of the member whose share is requested
 */
public record ShareRequest(Hash leaf, int member) implements RequestMessage {}
