package io.hotshot4j.runtimesim.kit;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.sim.kit.FakeCrypto;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Adapts fake signatures to entries from L1, whose format has those of 64 bytes. */
public final class PaddedSignatures {
  private static final int LENGTH = 64;

  private PaddedSignatures() {}

  private record Padding(FakeCrypto crypto, PublicKey publicKey) implements Signer {
    @Override
    public CompletionStage<Signature> sign(Statement statement) {
      byte[] fake = crypto.sign(publicKey, statement).encoded().toByteArray();
      return CompletableFuture.completedStage(
          new Signature(Bytes.wrap(Arrays.copyOf(fake, LENGTH))));
    }
  }

  private record Trimming(Verifier fake) implements Verifier {
    @Override
    public boolean verify(PublicKey key, Statement statement, Signature signature) {
      Bytes bytes = signature.encoded();
      return fake.verify(
          key,
          statement,
          bytes.length() == LENGTH ? new Signature(bytes.slice(0, Long.BYTES)) : signature);
    }

    @Override
    public boolean isValidKey(PublicKey key) {
      return fake.isValidKey(key);
    }
  }

  /** Returns a signer of entries. */
  public static Signer signer(FakeCrypto crypto, PublicKey key) {
    return new Padding(crypto, key);
  }

  /** Returns a suite that also verifies such signatures, for an application. */
  public static CryptoSuite accepting(CryptoSuite fake) {
    return new CryptoSuite(fake.signer(), new Trimming(fake.verifier()), fake.quorums());
  }
}
