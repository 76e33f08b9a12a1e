package io.hotshot4j.ethereum.internal.types;

import io.hotshot4j.api.types.Hash;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.bouncycastle.math.ec.ECPoint;
import org.jspecify.annotations.Nullable;

/**
 * Checks signatures with the same results as {@link EthereumSignature#signer}, and faster for
 * accounts that sign often. Only successful recoveries add an account to the cache. Thread-safe.
 */
public final class SignerCache implements KeyRecovery {
  /** The maximum memory that one cached account takes, in bytes. */
  public static final int BYTES_PER_ACCOUNT = 4_400;

  /**
   * The number of public key recoveries after which the cache precomputes multiples of an account's
   * key, to check its signatures faster. Precomputing costs about as much as a recovery.
   */
  static final int RECOVERIES = 4;

  private static final int KEY_ROWS = 6;

  /** Holds precomputed multiples of the curve's generator. Lazy, as many nodes never use them. */
  private static final class Generator {
    static final Comb TABLE = new Comb(Secp256k1.CURVE.getG(), 12);
  }

  private static final class Entry {
    final AtomicInteger recoveries = new AtomicInteger();
    volatile @Nullable Comb table;
  }

  private final int capacity;

  /** The cached accounts, least recently used first. Guarded by this. */
  private final SequencedMap<BigInteger, Entry> accounts = new LinkedHashMap<>(16, 0.75f, true);

  /** Creates a cache that holds at most {@code capacity} accounts. */
  public SignerCache(int capacity) {
    this.capacity = capacity;
  }

  @Override
  public Optional<EthereumAddress> signer(Hash hash, EthereumSignature signature) {
    return signature.signer(hash);
  }

  @Override
  public boolean isSigner(EthereumAddress account, Hash hash, EthereumSignature signature) {
    Comb table = table(account);
    if (table != null && recovers(table, hash, signature)) {
      return true;
    }
    // A mismatch with the table is not final, because another key could have the same address.
    Optional<ECPoint> key = signature.key(hash).filter(it -> Secp256k1.address(it).equals(account));
    if (key.isPresent()) {
      Entry entry = add(account);
      if (entry.recoveries.incrementAndGet() == RECOVERIES) {
        entry.table = new Comb(key.get(), KEY_ROWS);
      }
    }
    return key.isPresent();
  }

  /**
   * Returns whether recovery from the signature would give this key. Recovery gives Q = (sR - eG) /
   * r, so it gives this key exactly if (eG + rQ) / s is the point R that the signature names.
   * Ordinary verification would also accept -R, and x = r + n.
   */
  static boolean recovers(Comb key, Hash hash, EthereumSignature signature) {
    BigInteger inverse = Secp256k1.inverse(signature.s());
    BigInteger ofHash = Words.number(hash).multiply(inverse).mod(Secp256k1.ORDER);
    BigInteger ofKey = signature.r().multiply(inverse).mod(Secp256k1.ORDER);
    ECPoint point = Secp256k1.affine(Comb.sum(Generator.TABLE, ofHash, key, ofKey));
    return !point.isInfinity()
        && point.getAffineXCoord().toBigInteger().equals(signature.r())
        && point.getAffineYCoord().testBitZero() == (signature.parity() == 1);
  }

  synchronized @Nullable Comb table(EthereumAddress account) {
    Entry entry = accounts.get(keyOf(account));
    return entry == null ? null : entry.table;
  }

  private synchronized Entry add(EthereumAddress account) {
    Entry entry = accounts.computeIfAbsent(keyOf(account), _ -> new Entry());
    if (accounts.size() > capacity) {
      accounts.pollFirstEntry();
    }
    return entry;
  }

  /**
   * Returns the map key for an account. It is comparable, which keeps the map fast if hash codes
   * collide, and retains no slice of a block's bytes.
   */
  private static BigInteger keyOf(EthereumAddress account) {
    return Words.number(account.bytes());
  }
}
