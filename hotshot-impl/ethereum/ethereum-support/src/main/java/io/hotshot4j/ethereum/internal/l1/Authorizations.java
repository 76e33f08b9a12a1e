package io.hotshot4j.ethereum.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumSignature;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.ethereum.internal.types.RlpWriter;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.json.JsonException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Collects the valid EIP-7702 authorizations in the blocks that a {@link NonceSearch} reads. */
final class Authorizations {
  /** The transactions that carry an authorization with the account and nonce being searched for. */
  final List<Json> sponsors = new ArrayList<>();

  /**
   * The EIP-7702 delegation targets that the account being searched has authorized, at any nonce.
   */
  final Set<EthereumAddress> delegates = new HashSet<>();

  /** All accounts that have signed an authorization, and whose code may thus have changed. */
  final Set<EthereumAddress> signers = new HashSet<>();

  /** Whether the collection is incomplete: a block was missing, or an authorization unreadable. */
  boolean hasGap;

  private final NonceSearch search;

  Authorizations(NonceSearch search) {
    this.search = search;
  }

  void add(Json transaction) throws JsonException {
    Json list = transaction.field("authorizationList");
    for (Json each : list.isNull() ? List.<Json>of() : list.items()) {
      Optional<EthereumAddress> signer = signer(each);
      signer.ifPresent(signers::add);
      if (signer.equals(Optional.of(search.account()))) {
        delegates.add(new EthereumAddress(each.field("address").bytes(EthereumAddress.LENGTH)));
        if (each.field("nonce").quantity().equals(BigInteger.valueOf(search.nonce()))) {
          sponsors.add(transaction);
        }
      }
    }
  }

  /**
   * Returns the signer of an authorization, or empty if it is invalid on this chain. Blocks can
   * contain invalid authorizations, which L1 skips.
   */
  private Optional<EthereumAddress> signer(Json authorization) throws JsonException {
    BigInteger chain = authorization.field("chainId").quantity();
    BigInteger parity =
        authorization.field(authorization.has("yParity") ? "yParity" : "v").quantity();
    if ((chain.signum() != 0 && !chain.equals(BigInteger.valueOf(search.chainId())))
        || parity.bitLength() > 1) {
      return Optional.empty();
    }
    RlpWriter fields =
        new RlpWriter()
            .number(chain)
            .bytes(authorization.field("address").bytes())
            .number(authorization.field("nonce").quantity());
    Bytes signed = Bytes.ofHex("05" + new RlpWriter().list(fields).toBytes().toHex());
    try {
      return new EthereumSignature(
              authorization.field("r").quantity(),
              authorization.field("s").quantity(),
              parity.intValue())
          .signer(Keccak.hash(signed));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
