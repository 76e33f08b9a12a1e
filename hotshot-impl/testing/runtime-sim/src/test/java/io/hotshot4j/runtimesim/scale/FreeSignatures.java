package io.hotshot4j.runtimesim.scale;

import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Signatures that have the length of Ed25519's, and take no time to make or verify. */
record FreeSignatures(PublicKey publicKey) implements Signer, Verifier, QuorumScheme {
  private static final int LENGTH = 64;

  @Override
  public CompletionStage<Signature> sign(Statement statement) {
    return CompletableFuture.completedStage(new Signature(Bytes.wrap(new byte[LENGTH])));
  }

  @Override
  public boolean verify(PublicKey key, Statement statement, Signature signature) {
    return true;
  }

  @Override
  public boolean verify(Committee committee, Statement statement, SignerSet signers, Bytes proof) {
    return true;
  }

  @Override
  public boolean isValidKey(PublicKey key) {
    return true;
  }

  @Override
  public Bytes assemble(
      Committee committee, Statement statement, SortedMap<Integer, Signature> signatures) {
    return Bytes.wrap(new byte[LENGTH * signatures.size()]);
  }

  @Override
  public int maxProofLength(int signers) {
    return LENGTH * signers;
  }
}
