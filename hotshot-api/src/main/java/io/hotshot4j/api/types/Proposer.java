package io.hotshot4j.api.types;

/**
 * The member that leads a view and proposes its block.
 *
 * @param index its position in the committee of the view's epoch
 * @param key its public signing key, which identifies it in every epoch
 */
public record Proposer(int index, PublicKey key) {}
