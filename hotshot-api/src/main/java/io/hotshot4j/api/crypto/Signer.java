package io.hotshot4j.api.crypto;

import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import java.util.concurrent.CompletionStage;

/**
 * Signs with one private key. Consensus statements are signed one at a time, after the node has
 * durably recorded that it signs them. Other statements may be signed concurrently, so a signer
 * must be thread-safe. Remote and hardware signers are supported and can inspect the statement.
 */
public interface Signer {
  /** Returns the public key. */
  PublicKey publicKey();

  /**
   * Returns whether this JVM has generated the key, or it is an insecure one for tests; false by
   * default. No earlier process has signed with such a key, so its member can bootstrap a network
   * on a storage in memory.
   */
  default boolean isFromThisJvm() {
    return false;
  }

  /**
   * Signs a statement. Signing must be deterministic or at least safe to repeat, because a
   * statement may be signed again after a restart. If the stage fails, the node reports the error
   * and does not send the statement, and the view may time out.
   */
  CompletionStage<Signature> sign(Statement statement);
}
