package io.hotshot4j.api.app;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Payload;

/**
 * A proposed block. It may have siblings and may never be decided.
 *
 * @param block the leaf and header; its payload commitment, length and count are already verified
 * @param payload the transactions
 * @param parentState the state after the parent block
 */
public record ProposedBlock(Block block, Payload payload, StateRef parentState) {}
