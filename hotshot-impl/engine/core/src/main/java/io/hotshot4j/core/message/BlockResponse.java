package io.hotshot4j.core.message;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.QuorumCertificate;

/**
 * The reply to a {@link BlockRequest}, authenticated by the requested commitment.
 *
 * @param block the leaf and header
 * @param justify the parent's certificate
 * @param payload the encoded payload; with dispersal, empty if omitted
 */
public record BlockResponse(Block block, QuorumCertificate justify, Bytes payload)
    implements ResponseMessage {}
