package io.hotshot4j.crypto;

import static io.hotshot4j.crypto.Secp256k1Key.BYTES;
import static io.hotshot4j.crypto.Secp256k1Key.CURVE;

import io.hotshot4j.api.crypto.SignatureList;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import java.math.BigInteger;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.signers.ECDSASigner;

/** Verifies the signatures of the {@link Secp256k1} suite. Any thread. */
final class Secp256k1Verifier implements Verifier, SignatureList.Check {
  private static final BigInteger MAX_S = CURVE.getN().shiftRight(1);

  /**
   * The decoded keys that have made a valid signature, cached because BouncyCastle keeps its
   * precomputed tables with each point.
   */
  private final Map<PublicKey, ECPublicKeyParameters> known = new ConcurrentHashMap<>();

  @Override
  public boolean verify(PublicKey key, Statement statement, Signature signature) {
    return verify(key, statement.encoded(), signature.encoded());
  }

  @Override
  public boolean verify(PublicKey key, Bytes message, Bytes signature) {
    if (signature.length() != 2 * BYTES) {
      return false;
    }
    BigInteger r = new BigInteger(1, signature.toByteArray(), 0, BYTES);
    BigInteger s = new BigInteger(1, signature.toByteArray(), BYTES, BYTES);
    Optional<ECPublicKeyParameters> point =
        Optional.ofNullable(known.get(key)).or(() -> decode(key));
    if (point.isEmpty() || s.compareTo(MAX_S) > 0) {
      return false;
    }
    ECDSASigner ecdsa = new ECDSASigner();
    ecdsa.init(false, point.get());
    boolean isValid = ecdsa.verifySignature(Sha256.hash(message).toByteArray(), r, s);
    if (isValid && !known.containsKey(key)) {
      if (known.size() >= Committee.MAX_MEMBERS) {
        known.clear();
      }
      // Copies the key, which may be a slice of a large frame.
      known.put(new PublicKey(Bytes.wrap(key.encoded().toByteArray())), point.get());
    }
    return isValid;
  }

  private static Optional<ECPublicKeyParameters> decode(PublicKey key) {
    try {
      // Of the encodings that a PublicKey can hold, only compressed points pass.
      return Optional.of(
          new ECPublicKeyParameters(
              CURVE.getCurve().decodePoint(key.encoded().toByteArray()), CURVE));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  @Override
  public boolean isValidKey(PublicKey key) {
    return decode(key).isPresent();
  }

  @Override
  public void forget(PublicKey key) {
    known.remove(key);
  }

  @Override
  public Verifier forClients() {
    return new Secp256k1Verifier();
  }
}
