package io.hotshot4j.fuzz;

import static io.hotshot4j.fuzz.Laws.require;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.ethereum.internal.types.EthereumSignature;
import io.hotshot4j.ethereum.internal.types.SignerCache;
import io.hotshot4j.program.internal.cli.Libsecp256k1;
import java.util.Map;
import java.util.Optional;

/**
 * A hash and an Ethereum signature out of arbitrary bytes. libsecp256k1, the recovery in Java and
 * its cache must find the same signer, or none.
 */
public final class KeyRecoveryFuzz {
  private static final String GENERATOR_X =
      "79be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798";

  private static final SignerCache CACHE = new SignerCache(16);

  private KeyRecoveryFuzz() {}

  /** One execution. */
  public static void fuzzerTestOneInput(byte[] data) {
    CanonicalReader reader = new CanonicalReader(Bytes.wrap(data));
    try {
      Hash hash = Hash.of(reader.raw(Hash.LENGTH).toByteArray());
      compare(hash, EthereumSignature.decode(reader.raw(EthereumSignature.LENGTH)));
    } catch (DecodeException e) {
      Laws.requireReason(e);
    }
  }

  private static void compare(Hash hash, EthereumSignature signature) {
    Optional<EthereumAddress> signer = signature.signer(hash);
    require(
        Libsecp256k1.find().stream().allMatch(it -> it.recover(hash, signature).equals(signer)),
        "libsecp256k1 finds another signer than " + signer);
    require(
        signer.stream().allMatch(it -> CACHE.isSigner(it, hash, signature)),
        "the cache refuses " + signer);
  }

  /** Inputs to begin with. */
  public static Map<String, byte[]> seeds() {
    Hash hash = Samples.hash(1);
    Bytes valid = EthereumKey.of(Bytes.ofHex("01".repeat(32))).sign(hash).encoded();
    String one = "00".repeat(31) + "01";
    return Map.of(
        "valid", new CanonicalWriter(128).hash(hash).raw(valid).toBytes().toByteArray(),
        "infinity", Bytes.ofHex(one + GENERATOR_X + one + "1b").toByteArray(),
        "no-point", Bytes.ofHex(one + "00".repeat(31) + "05" + one + "1c").toByteArray());
  }
}
