package io.hotshot4j.crypto;

import static org.bouncycastle.math.ec.rfc8032.Ed25519.validatePublicKeyFull;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import java.math.BigInteger;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A client's key is valid exactly if BouncyCastle says so, whether or not it is cached. */
class ClientKeyCacheTest {
  private static final long SEED = Long.getLong("seed", 1);

  private final ClientKeyCache keys = new ClientKeyCache(1);

  /** Tries both signs of x, twice each. */
  private void requireSameVerdict(byte[] key) {
    for (int i = 0; i < 4; i++) {
      key[31] ^= (byte) 0x80;
      EdwardsSum point = keys.find(new PublicKey(Bytes.wrap(key.clone())));
      assertEquals(validatePublicKeyFull(key, 0), point != null, "seed " + SEED);
      if (point != null) {
        assertArrayEquals(Scalars.read(key, 0), point.encoded(), "seed " + SEED);
      }
    }
  }

  @Test
  void everyPartOfSmallOrder() {
    EdwardsPoint eighth = EdwardsPoint.orderEight();
    EdwardsPoint small = EdwardsPoint.IDENTITY;
    for (int i = 0; i < 8; i++, small = small.plus(eighth)) {
      EdwardsPoint point = small;
      for (int multiple = 0; multiple < 8; multiple++, point = point.plus(EdwardsPoint.BASE)) {
        requireSameVerdict(point.encoded());
      }
    }
  }

  @Test
  void extremeAndRandomEncodings() {
    for (int y = -19; y < 19; y++) {
      requireSameVerdict(EdwardsPoint.littleEndian(BigInteger.valueOf(y + 19)));
      requireSameVerdict(EdwardsPoint.littleEndian(EdwardsPoint.P.add(BigInteger.valueOf(y))));
    }
    Random random = new Random(SEED);
    for (int left = Integer.getInteger("keys", 200); left > 0; left--) {
      requireSameVerdict(EdwardsPoint.littleEndian(new BigInteger(255, random)));
    }
  }

  @Test
  void aNewKeyEvictsOnlyTheOldest() {
    List<PublicKey> all =
        IntStream.rangeClosed(0, ClientKeyCache.PER_BUCKET)
            .mapToObj(i -> Ed25519.insecureKeyPair(i).publicKey())
            .toList();
    all.forEach(keys::find);
    assertEquals(
        all.subList(1, all.size()),
        all.stream()
            .filter(key -> keys.known(Scalars.read(key.encoded().toByteArray(), 0)) != null)
            .toList());
  }
}
