package io.hotshot4j.crypto;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.bouncycastle.math.ec.rfc8032.Ed25519.PublicPoint;
import org.jspecify.annotations.Nullable;

/**
 * Caches decoded public keys, each with its last signatures: decoding and checking a key costs more
 * than verifying a signature. Holds valid keys only and at most {@link #CAPACITY}, twice the
 * largest committee. One takes 2.5 KB with the protocol's votes and 3.5 KB at most, so all of them
 * take up to 28 MB, and tables for quick verification 35 MB. A full cache is cleared, so the keys
 * of untrusted clients cost time but no more memory.
 */
final class DecodedPublicKeyCache {
  static final int CAPACITY = 8192;

  /**
   * The maximum number of keys with a precomputed table. Signatures of further keys are verified
   * more slowly.
   */
  static final int MAX_TABLES = 512;

  /**
   * The number of tables that are large; later ones are small. In total, the large tables take 25
   * MB and the small ones 10 MB.
   */
  static final int LARGE_TABLES = 100;

  private final ConcurrentHashMap<PublicKey, SignatureCachingPublicKey> keys =
      new ConcurrentHashMap<>();

  // Guarded by this. Whether each key's precomputed table is of the large size, and how many tables
  // of each size are in use.
  private final Map<Bytes, Boolean> owners = new HashMap<>();
  private int large;
  private int small;

  final boolean isForClients;
  final ClientKeyCache clients;

  DecodedPublicKeyCache() {
    this(false);
  }

  private DecodedPublicKeyCache(boolean isForClients) {
    this.isForClients = isForClients;
    this.clients = new ClientKeyCache(isForClients ? ClientKeyCache.BUCKETS : 1);
  }

  /**
   * Returns a cache for clients' keys, which holds more keys in less memory, 35 MB at most. It
   * remembers no signatures, its precomputed tables are small, and a key whose signatures are
   * batch-verified is kept only in {@link ClientKeyCache}.
   */
  static DecodedPublicKeyCache forClients() {
    return new DecodedPublicKeyCache(true);
  }

  /**
   * Returns the cached key, decoding and adding it if necessary, or null unless it is a canonical
   * encoding of a point of prime order.
   */
  @Nullable SignatureCachingPublicKey find(PublicKey key) {
    SignatureCachingPublicKey known = keys.get(key);
    if (known != null) {
      return known;
    }
    PublicPoint point = decode(key);
    if (point == null) {
      return null;
    }
    if (keys.size() >= CAPACITY) {
      // Resets the count of precomputed tables before clearing the keys, so a table that another
      // thread builds meanwhile is either counted or dropped with its key.
      forgetTables();
      keys.clear();
    }
    return keys.computeIfAbsent(
        key,
        first ->
            new SignatureCachingPublicKey(
                new SingleKeyVerifier(first.encoded(), point, this::newTable), !isForClients));
  }

  /** Returns the key if it is already cached, and null otherwise. */
  @Nullable SignatureCachingPublicKey known(PublicKey key) {
    return keys.get(key);
  }

  /** Builds a precomputed table for a key, or returns empty if {@code MAX_TABLES} are in use. */
  Optional<PrecomputedKeyTable> newTable(Bytes key) {
    boolean isLarge;
    synchronized (this) {
      if (large + small >= MAX_TABLES) {
        return Optional.empty();
      }
      isLarge = !isForClients && large < LARGE_TABLES;
      count(isLarge, 1);
      owners.put(key, isLarge);
    }
    return Optional.of(isLarge ? PrecomputedKeyTable.large(key) : PrecomputedKeyTable.small(key));
  }

  /** Evicts a key, so that another key can get a precomputed table in its place. */
  synchronized void forget(PublicKey key) {
    keys.remove(key);
    Boolean isLarge = owners.remove(key.encoded());
    if (isLarge != null) {
      count(isLarge, -1);
    }
  }

  private void count(boolean isLarge, int change) {
    large += isLarge ? change : 0;
    small += isLarge ? 0 : change;
  }

  private synchronized void forgetTables() {
    owners.clear();
    large = 0;
    small = 0;
  }

  int size() {
    return keys.size();
  }

  private @Nullable PublicPoint decode(PublicKey key) {
    if (isForClients) {
      return clients.find(key) == null
          ? null
          : Ed25519.validatePublicKeyPartialExport(key.encoded().toByteArray(), 0);
    }
    if (key.encoded().length() != Ed25519.PUBLIC_KEY_SIZE) {
      return null;
    }
    return Ed25519.validatePublicKeyFullExport(key.encoded().toByteArray(), 0);
  }
}
