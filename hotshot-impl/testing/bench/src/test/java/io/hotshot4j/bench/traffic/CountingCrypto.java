package io.hotshot4j.bench.traffic;

import io.hotshot4j.api.crypto.CryptoSuite;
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
import java.util.concurrent.CompletionStage;

/** Counts the signatures that one node makes and asks about. */
final class CountingCrypto implements Signer, Verifier, QuorumScheme {
  private final CryptoSuite real;

  long signed;

  /** Those in certificates included. */
  long verified;

  CountingCrypto(CryptoSuite real) {
    this.real = real;
  }

  void reset() {
    signed = 0;
    verified = 0;
  }

  @Override
  public PublicKey publicKey() {
    return real.signer().publicKey();
  }

  @Override
  public CompletionStage<Signature> sign(Statement statement) {
    signed++;
    return real.signer().sign(statement);
  }

  @Override
  public boolean verify(PublicKey key, Statement statement, Signature signature) {
    verified++;
    return real.verifier().verify(key, statement, signature);
  }

  @Override
  public boolean verify(Committee committee, Statement statement, SignerSet signers, Bytes proof) {
    verified += signers.size();
    return real.quorums().verify(committee, statement, signers, proof);
  }

  @Override
  public boolean isValidKey(PublicKey key) {
    return real.verifier().isValidKey(key);
  }

  @Override
  public Bytes assemble(
      Committee committee, Statement statement, SortedMap<Integer, Signature> signatures) {
    return real.quorums().assemble(committee, statement, signatures);
  }

  @Override
  public int maxProofLength(int signers) {
    return real.quorums().maxProofLength(signers);
  }
}
