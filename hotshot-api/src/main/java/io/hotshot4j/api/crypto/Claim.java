package io.hotshot4j.api.crypto;

import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;

/**
 * An unverified claim that a key signed a statement.
 *
 * @param key the signer's public key
 * @param statement the signed statement
 * @param signature the signature to verify
 */
public record Claim(PublicKey key, Statement statement, Signature signature) {}
