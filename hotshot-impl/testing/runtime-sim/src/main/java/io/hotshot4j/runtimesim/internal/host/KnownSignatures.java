package io.hotshot4j.runtimesim.internal.host;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.SignatureList;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Real Ed25519 for all nodes of a run. A signature that was made here needs no verification. */
final class KnownSignatures implements Verifier {
  private static final int SIGNATURE_BYTES = 64;

  private record Signed(PublicKey key, Bytes message, Bytes signature) {}

  private final Verifier real = Ed25519.verifier();
  private final Map<PublicKey, Signer> signers = new HashMap<>();
  private final Map<Signed, Boolean> verdicts = new HashMap<>();

  /** Uses a faster signer for its key. */
  void prefer(Signer signer) {
    signers.put(signer.publicKey(), signer);
  }

  CryptoSuite suite(KeyPair key) {
    Signer signer = signers.getOrDefault(key.publicKey(), Ed25519.signer(key));
    Signer recording =
        new Signer() {
          @Override
          public PublicKey publicKey() {
            return key.publicKey();
          }

          @Override
          public CompletionStage<Signature> sign(Statement statement) {
            return signer
                .sign(statement)
                .thenApply(made -> {
                  verdicts.put(new Signed(publicKey(), statement.encoded(), made.encoded()), true);
                  return made;
                });
          }
        };
    return new CryptoSuite(recording, this, new SignatureList(SIGNATURE_BYTES, this::isValid));
  }

  private boolean isValid(PublicKey key, Bytes message, Bytes signature) {
    return verdicts.computeIfAbsent(
        new Signed(key, message, signature),
        _ -> ((SignatureList.Check) real).verify(key, message, signature));
  }

  @Override
  public boolean verify(PublicKey key, Statement statement, Signature signature) {
    return isValid(key, statement.encoded(), signature.encoded());
  }

  @Override
  public boolean isValidKey(PublicKey key) {
    return real.isValidKey(key);
  }
}
