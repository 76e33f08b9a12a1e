package io.hotshot4j.ethereum.internal.types;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import java.util.List;

/** Computes EIP-712 hashes whose domain identifies a HotShot network by its genesis hash. */
public final class TypedData {
  private static final Hash DOMAIN_TYPE =
      text("EIP712Domain(string name,string version,bytes32 salt)");
  private static final Hash NAME = text("HotShot");
  private static final Hash VERSION = text("1");

  private TypedData() {}

  /**
   * Returns the EIP-712 digest to sign for a struct hash, in the network with this genesis hash.
   */
  public static Hash signingHash(Hash genesis, Hash struct) {
    return Domain.of(genesis).signingHash(struct);
  }

  /** The domain of one network, for a caller that hashes many structs. */
  public record Domain(Hash separator) {
    /** Returns the domain of the network with this genesis hash. */
    public static Domain of(Hash genesis) {
      return new Domain(struct(DOMAIN_TYPE, List.of(NAME, VERSION, genesis)));
    }

    /** Returns the EIP-712 digest to sign for a struct hash. */
    public Hash signingHash(Hash struct) {
      return Keccak.hash(
          new CanonicalWriter(2 + 2 * Hash.LENGTH)
              .u8(0x19)
              .u8(0x01)
              .hash(separator)
              .hash(struct)
              .toBytes());
    }
  }

  static Hash struct(Hash type, List<Hash> words) {
    AbiWriter fields = new AbiWriter().word(type);
    words.forEach(fields::word);
    return Keccak.hash(fields.toBytes());
  }

  /** Returns the Keccak-256 hash of UTF-8 text, as EIP-712 encodes type signatures and strings. */
  public static Hash text(String text) {
    return Keccak.hash(Bytes.ofUtf8(text));
  }
}
