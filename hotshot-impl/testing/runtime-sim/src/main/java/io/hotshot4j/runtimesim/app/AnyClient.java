package io.hotshot4j.runtimesim.app;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Signs requests for any key, with a constant that only a simulation's verifier accepts. */
final class AnyClient {
  private static final Signature MARK = new Signature(Bytes.ofUtf8("signed by the simulation"));

  private AnyClient() {}

  private record Marking(PublicKey publicKey) implements Signer {
    @Override
    public CompletionStage<Signature> sign(Statement statement) {
      return CompletableFuture.completedStage(MARK);
    }
  }

  private record Accepting(Verifier others) implements Verifier {
    @Override
    public boolean verify(PublicKey key, Statement statement, Signature signature) {
      return signature.equals(MARK) || others.verify(key, statement, signature);
    }

    @Override
    public boolean isValidKey(PublicKey key) {
      return others.isValidKey(key);
    }
  }

  static Signer signer(PublicKey client) {
    return new Marking(client);
  }

  static CryptoSuite accepting(CryptoSuite suite) {
    return new CryptoSuite(suite.signer(), new Accepting(suite.verifier()), suite.quorums());
  }
}
