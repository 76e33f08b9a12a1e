package io.hotshot4j.ethereum.internal.types;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import org.bouncycastle.crypto.digests.KeccakDigest;

/** Keccak-256, the hash of Ethereum: SHA-3 with the padding it had before it became a standard. */
public final class Keccak {
  private Keccak() {}

  /** Returns the Keccak-256 hash of the bytes. */
  public static Hash hash(Bytes bytes) {
    KeccakDigest digest = new KeccakDigest(256);
    byte[] input = bytes.toByteArray();
    digest.update(input, 0, input.length);
    byte[] hash = new byte[Hash.LENGTH];
    digest.doFinal(hash, 0);
    return Hash.of(hash);
  }
}
