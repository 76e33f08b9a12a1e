package io.hotshot4j.bench.rollup;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.EthereumSignature;
import java.math.BigInteger;
import java.util.List;
import java.util.stream.IntStream;
import org.bouncycastle.asn1.sec.SECNamedCurves;

/**
 * Makes ECDSA signatures from curve points that it has computed ahead, so that the wallets leave
 * the processors to the members, and each call still gets a current expiry. It reuses its nonces,
 * which reveals the keys, so it is only for the benchmark's public ones. Thread-safe.
 */
final class PreparedSigner {
  private static final BigInteger ORDER = SECNamedCurves.getByName("secp256k1").getN();

  private final List<Nonce> nonces;

  /** The inverse of a nonce, with the x coordinate and the y parity of its point. */
  private record Nonce(BigInteger inverse, BigInteger r, int parity) {}

  PreparedSigner(int count) {
    this.nonces = IntStream.range(0, count).parallel().mapToObj(PreparedSigner::nonce).toList();
  }

  /** Takes the nonce k out of an ordinary signature of a hash z by the key 1: s = (z + r) / k. */
  private static Nonce nonce(int index) {
    byte[] one = new byte[32];
    one[31] = 1;
    Hash hash = Sha256.hash(Bytes.ofLong(index));
    EthereumSignature known = EthereumKey.of(Bytes.wrap(one)).sign(hash);
    BigInteger inverse = known.s().multiply(number(hash).add(known.r()).modInverse(ORDER));
    return new Nonce(inverse.mod(ORDER), known.r(), known.parity());
  }

  EthereumSignature sign(Hash secret, Hash hash) {
    Nonce nonce = nonces.get(Math.floorMod(hash.hashCode(), nonces.size()));
    BigInteger s =
        number(secret).multiply(nonce.r).add(number(hash)).multiply(nonce.inverse).mod(ORDER);
    BigInteger negated = ORDER.subtract(s);
    return s.compareTo(negated) < 0
        ? new EthereumSignature(nonce.r, s, nonce.parity)
        : new EthereumSignature(nonce.r, negated, 1 - nonce.parity);
  }

  private static BigInteger number(Hash hash) {
    return new BigInteger(1, hash.toByteArray());
  }
}
