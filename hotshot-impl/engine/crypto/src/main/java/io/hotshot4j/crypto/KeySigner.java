package io.hotshot4j.crypto;

import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Signs in memory, on the calling thread. */
record KeySigner(PublicKey publicKey, boolean isFromThisJvm, Function<Bytes, Signature> key)
    implements Signer {
  @Override
  public CompletionStage<Signature> sign(Statement statement) {
    return CompletableFuture.completedStage(key.apply(statement.encoded()));
  }

  @Override
  public String toString() {
    return "signer of " + publicKey;
  }
}
