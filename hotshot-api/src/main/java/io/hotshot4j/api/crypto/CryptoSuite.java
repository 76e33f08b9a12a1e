package io.hotshot4j.api.crypto;

/**
 * The three parts of a signature scheme that a node uses.
 *
 * @param signer signs with this node's key
 * @param verifier verifies individual signatures
 * @param quorums assembles and verifies the proofs in certificates
 */
public record CryptoSuite(Signer signer, Verifier verifier, QuorumScheme quorums) {}
