package io.hotshot4j.crypto;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.testkit.CryptoSuiteTck;
import io.hotshot4j.testkit.QuorumSchemeTck;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bouncycastle.util.BigIntegers;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Secp256k1Test extends CryptoSuiteTck {
  private static final BigInteger ORDER = Secp256k1Key.CURVE.getN();

  private static Secp256k1Key key(BigInteger secret) {
    return Secp256k1Key.of(BigIntegers.asUnsignedByteArray(32, secret));
  }

  @Override
  protected CryptoSuite suite(int number) {
    return Secp256k1.suite(key(BigInteger.valueOf(1_000 + number)));
  }

  @Override
  protected List<Signature> malleations(Signature genuine) {
    String r = genuine.encoded().slice(0, 32).toHex();
    BigInteger s = new BigInteger(1, genuine.encoded().toByteArray(), 32, 32);
    return Stream.of(r + "%064x".formatted(ORDER.subtract(s)), r + "00".repeat(32), "00".repeat(64))
        .map(hex -> new Signature(Bytes.ofHex(hex)))
        .toList();
  }

  /** Infinity, an x that is not on the curve, x = p + 1, and a point with another prefix. */
  @Override
  protected List<PublicKey> forbiddenKeys() {
    BigInteger prime = Secp256k1Key.CURVE.getCurve().getField().getCharacteristic();
    return Stream.of(
            "00",
            "02%064x".formatted(5),
            "02%064x".formatted(prime.add(BigInteger.ONE)),
            "04%064x".formatted(1))
        .map(PublicKey::parse)
        .toList();
  }

  @Nested
  class Quorums extends QuorumSchemeTck {
    @Override
    protected CryptoSuite suite(int number) {
      return Secp256k1Test.this.suite(number);
    }
  }

  /**
   * The vectors for RFC 6979 with a low s that Bitcoin's libraries share, such as btcd's and
   * Trezor's.
   */
  @ParameterizedTest
  @CsvSource({
    "1, Satoshi Nakamoto, 934b1ea10a4b3c1757e2b0c017d0b6143ce3c9a7e6a4a49860d7a6ab210ee3d8,"
        + " 2442ce9d2b916064108014783e923ec36b49743e2ffa1c4496f01a512aafd9e5",
    "-1, Satoshi Nakamoto, fd567d121db66e382991534ada77a6bd3106f0a1098c231e47993447cd6af2d0,"
        + " 6b39cd0eb1bc8603e159ef5c20a5c8ad685a45b06ce9bebed3f153d10d93bed5",
    "f8b8af8ce3c7cca5e300d33939540c10d45ce001b8f252bfbc57ba0342904181, Alan Turing,"
        + " 7063ae83e7f62bbb171798131b4a0564b956930092b33b07b395615d9ec7e15c,"
        + " 58dfcc1e00a35e1572f366ffe34ba0fc47db1e7189759b9fb233c5b05ab388ea"
  })
  void matchesThePublicVectors(String secret, String message, String r, String s) {
    Secp256k1Key key = key(new BigInteger(secret, 16).mod(ORDER));

    assertEquals(r + s, key.sign(Bytes.ofUtf8(message)).encoded().toHex());
    assertTrue(
        new Secp256k1Verifier().verify(key.publicKey(), Bytes.ofUtf8(message), Bytes.ofHex(r + s)));
  }

  @Test
  void refusesSecretsOutOfRange() {
    assertThrows(IllegalArgumentException.class, () -> key(BigInteger.ZERO));
    assertThrows(IllegalArgumentException.class, () -> key(ORDER));
    assertThrows(IllegalArgumentException.class, () -> Secp256k1Key.of(new byte[] {1}));
  }

  @Test
  void aKeyFileIsReadOnlyByItsScheme(@TempDir Path directory) throws KeyFileException {
    Secp256k1Key key = Secp256k1Key.generate();
    Path own = directory.resolve("own.pem");
    Path other = directory.resolve("other.pem");
    key.write(own, Optional.empty());
    KeyFiles.write(other, Ed25519.generate(), Optional.empty());

    assertEquals(key.publicKey(), Secp256k1Key.read(own, Optional.empty()).publicKey());
    assertTrue(
        assertThrows(KeyFileException.class, () -> KeyFiles.read(own, Optional.empty()))
            .toString()
            .contains("Secp256k1Key.read"));
    assertTrue(
        assertThrows(KeyFileException.class, () -> Secp256k1Key.read(other, Optional.empty()))
            .toString()
            .contains("another scheme"));
  }
}
