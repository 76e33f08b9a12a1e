package io.hotshot4j.state.internal.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.crypto.Claim;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.state.internal.wire.SignedRequest;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RequestSignatureCacheTest {
  private final Driver client = new Driver(0);
  private final List<Integer> batches = new ArrayList<>();
  private final RequestSignatureCache signatures =
      new RequestSignatureCache(Driver.GENESIS, new Counting(), _ -> {});

  /** Takes the signatures of client 9 for valid. */
  private final class Counting implements Verifier {
    @Override
    public boolean verify(PublicKey key, Statement statement, Signature signature) {
      return key.equals(Driver.signer(9).publicKey());
    }

    @Override
    public BitSet verifyAll(List<Claim> claims) {
      batches.add(claims.size());
      return Verifier.super.verifyAll(claims);
    }

    @Override
    public boolean isValidKey(PublicKey key) {
      return true;
    }
  }

  @Test
  void aLongListIsVerifiedInShortBatchesAndEachValidRequestOnce() throws DecodeException {
    SignedRequest forged = client.request(8, Driver.EXPIRY);
    List<SignedRequest> valid =
        Stream.generate(() -> client.request(9, Driver.EXPIRY)).limit(70).toList();
    List<SignedRequest> all = new ArrayList<>(List.of(forged));
    all.addAll(valid);
    all.add(valid.get(69));

    assertFalse(signatures.verifyAll(all));
    assertTrue(signatures.verifyAll(valid));
    signatures.verify(valid.get(0));

    assertEquals(List.of(64, 7), batches);
    assertThrows(DecodeException.class, () -> signatures.open(forged.encoded()));
  }
}
