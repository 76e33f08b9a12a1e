package io.hotshot4j.explore;

import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.crypto.SignatureList;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;

/** Signatures that are hashes of key and statement: the explorer alone decides who signs what. */
final class KeyedHashes implements Verifier {
  final QuorumScheme quorums =
      new SignatureList(
          Hash.LENGTH, (key, message, signature) -> sign(key, message).equals(signature));

  static Signature sign(PublicKey key, Statement statement) {
    return new Signature(sign(key, statement.encoded()));
  }

  private static Bytes sign(PublicKey key, Bytes message) {
    Hash hash = CanonicalWriter.tagged("explore", 200).bytes(key.encoded()).bytes(message).sha256();
    return Bytes.wrap(hash.toByteArray());
  }

  @Override
  public boolean verify(PublicKey key, Statement statement, Signature signature) {
    return sign(key, statement).equals(signature);
  }

  @Override
  public boolean isValidKey(PublicKey key) {
    return true;
  }
}
