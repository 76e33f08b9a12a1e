package io.hotshot4j.crypto;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.bouncycastle.math.ec.rfc8032.Ed25519.PublicPoint;
import org.junit.jupiter.api.Test;

/** Tables are for those who sign often, and take what is signed as everybody signs. */
class PrecomputedKeyTableTest {
  private final KeyPair pair = Ed25519.insecureKeyPair(1);
  private final Bytes key = pair.publicKey().encoded();
  private final AtomicInteger asked = new AtomicInteger();

  private static Bytes message(int number) {
    return new CanonicalWriter(4).i32(number).toBytes();
  }

  @Test
  void signaturesOfManyKeysAreAccepted() {
    for (int i = 0; i < 50; i++) {
      KeyPair each = Ed25519.insecureKeyPair(i);
      PrecomputedKeyTable table =
          i % 2 == 0
              ? PrecomputedKeyTable.large(each.publicKey().encoded())
              : PrecomputedKeyTable.small(each.publicKey().encoded());
      Bytes signature = each.sign(message(i)).encoded();
      assertTrue(table.accepts(message(i), signature), "key " + i);
      assertFalse(table.accepts(message(i + 1), signature), "key " + i);
      assertFalse(
          PrecomputedKeyTable.small(key).accepts(message(i), signature) && i != 1, "key " + i);
    }
  }

  @Test
  void aTableIsMadeOnceForWhoSignsOften() {
    PublicPoint point =
        org.bouncycastle.math.ec.rfc8032.Ed25519.validatePublicKeyFullExport(key.toByteArray(), 0);
    SingleKeyVerifier check =
        new SingleKeyVerifier(
            key,
            point,
            of -> {
              asked.incrementAndGet();
              return Optional.of(PrecomputedKeyTable.large(of));
            });
    Bytes forged = pair.sign(message(0)).encoded();
    for (int i = 1; i < 3 * SingleKeyVerifier.TABLE_AFTER; i++) {
      assertEquals(i <= SingleKeyVerifier.TABLE_AFTER ? 0 : 1, asked.get(), "after " + (i - 1));
      assertFalse(check.test(message(i), forged));
      assertTrue(check.test(message(i), pair.sign(message(i)).encoded()));
    }
  }
}
