package io.hotshot4j.runtimesim.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumSignature;
import io.hotshot4j.settlement.internal.l1.ContractCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * The data that all executions on one L1 share: the contracts that can be created, and recovered
 * signers.
 */
final class Evm {
  /** The order of secp256k1. */
  static final BigInteger ORDER =
      new BigInteger("fffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141", 16);

  private record Kind(Bytes code, BiFunction<Abi, Execution, ModelContract> constructor) {}

  private static final List<Kind> KINDS =
      List.of(
          new Kind(code("LightClient"), ModelLightClient::new),
          new Kind(code("StateBridge"), ModelBridgeV2::createV2),
          new Kind(code("StateBridgeV1"), ModelBridge::create),
          new Kind(code("StakeTable"), ModelStakeTable::new));

  /** The shortest delay with which a bridge can be created. */
  Duration minDelay = Duration.ofDays(14);

  private final List<Kind> kinds = new ArrayList<>(KINDS);

  /** A call runs at least twice, for its estimate and in a block, and recovery is its main cost. */
  private final Map<Bytes, EthereumAddress> signers = new HashMap<>();

  static Bytes code(String contract) {
    try {
      return ContractCode.code(contract);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Adds the model of another contract of this release. */
  void define(String contract, BiFunction<Abi, Execution, ModelContract> constructor) {
    kinds.add(new Kind(code(contract), constructor));
  }

  ModelContract construct(Bytes creation, Execution call) {
    for (Kind kind : kinds) {
      int length = kind.code().length();
      if (creation.length() >= length && creation.slice(0, length).equals(kind.code())) {
        return kind.constructor().apply(new Abi(Abi.from(creation, length)), call);
      }
    }
    throw new IllegalArgumentException(
        "the model of L1 can create only this release's LightClient, StateBridge and StakeTable");
  }

  /** Like {@code ecrecover}, it accepts a high s, and returns zero for an invalid signature. */
  EthereumAddress recover(Hash digest, Bytes signature) {
    return signers.computeIfAbsent(
        Abi.join(Abi.encode(digest), signature), _ -> signer(digest, signature));
  }

  private static EthereumAddress signer(Hash digest, Bytes signature) {
    Abi in = new Abi(signature);
    BigInteger r = in.uint256();
    BigInteger s = in.uint256();
    BigInteger low = s.min(ORDER.subtract(s));
    int parity = signature.get(2 * Abi.WORD) - 27;
    try {
      return new EthereumSignature(r, low, low.equals(s) ? parity : 1 - parity)
          .signer(digest)
          .orElse(EthereumAddress.ZERO);
    } catch (IllegalArgumentException _) {
      return EthereumAddress.ZERO;
    }
  }
}
