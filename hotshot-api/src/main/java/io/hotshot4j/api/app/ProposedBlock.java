package io.hotshot4j.api.app;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Payload;

/**
 * A proposed block. It may have siblings and may never be decided. Its timestamp is in the header,
 * and the {@linkplain Application#setProposerSchedule schedule} names its proposer.
 *
 * @param block the leaf and header; its payload commitment, length and count are already verified
 * @param payload the transactions
 * @param parentState the state after the parent block
 */
public record ProposedBlock(Block block, Payload payload, StateRef parentState) {}
