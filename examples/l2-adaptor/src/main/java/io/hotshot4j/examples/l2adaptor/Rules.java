package io.hotshot4j.examples.l2adaptor;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.ethereum.internal.types.SignedTransaction;
import io.hotshot4j.program.internal.cli.Libsecp256k1;
import java.math.BigInteger;
import java.util.Optional;

/**
 * The stateless validity rules for rollup transactions. All followers of a namespace skip the same
 * invalid transactions. Messages begin with geth's words, which wallets recognize. Thread-safe.
 */
public final class Rules {
  /** The transaction size limit, in bytes. With its length prefix it fits in one contract call. */
  public static final int MAX_BYTES = 96 * 1024 - 4;

  /** The size limit of a contract's initcode (EIP-3860), in bytes. */
  public static final int MAX_INITCODE_BYTES = 49_152;

  /** Anvil holds fees, and computes a transaction's cost, in integers of this size. */
  private static final int COST_BITS = 128;

  private static final int REMEMBERED_SENDERS = 30_000;

  private final long chainId;

  /** The pool, the feed and the writer each decode a transaction; one recovers its sender. */
  private final Cache<Hash, EthereumAddress> senders =
      CacheBuilder.newBuilder().maximumSize(REMEMBERED_SENDERS).build();

  /** Creates the rules of the rollup with this chain id. */
  public Rules(long chainId) {
    this.chainId = chainId;
  }

  /** Returns the rollup's chain id. */
  public long chainId() {
    return chainId;
  }

  /**
   * Decodes and validates an envelope of version 1 under rules 1.
   *
   * @throws DecodeException if the transaction can never be executed
   */
  public SignedTransaction read(Bytes ordered) throws DecodeException {
    return underBothRules(Envelope.decode(ordered).transaction());
  }

  /**
   * Decodes and validates a transaction under rules 2.
   *
   * @throws DecodeException if the transaction can never be executed
   */
  public SignedTransaction check(Bytes raw) throws DecodeException {
    SignedTransaction transaction = underBothRules(raw);
    checkLimits(transaction.transaction());
    return transaction;
  }

  /**
   * Applies the checks that rules 2 add. Under rules 1 they are left to the rollup node.
   *
   * @throws DecodeException if the transaction can never be executed
   */
  public static void checkLimits(EthereumTransaction content) throws DecodeException {
    if (content.to().isEmpty() && content.data().length() > MAX_INITCODE_BYTES) {
      throw new DecodeException(
          "max initcode size exceeded: code size %s, limit %s"
              .formatted(content.data().length(), MAX_INITCODE_BYTES));
    }
    if (content.upfrontCost().bitLength() > COST_BITS) {
      throw new DecodeException(
          "insufficient funds for gas * price + value: tx cost %s, limit 2^%s-1"
              .formatted(content.upfrontCost(), COST_BITS));
    }
    if (content.nonce() == Long.MAX_VALUE) {
      throw new DecodeException("nonce has max value: the limit is 2^63-2");
    }
  }

  /** Returns the base fee after a block. It moves by at most one eighth (EIP-1559). */
  public static BigInteger nextBaseFee(BigInteger baseFee, long gasUsed, long gasLimit) {
    long target = Math.max(1, gasLimit / 2);
    BigInteger change =
        baseFee
            .multiply(BigInteger.valueOf(gasUsed - target))
            .divide(BigInteger.valueOf(target).multiply(BigInteger.valueOf(8)));
    return baseFee.add(gasUsed > target ? change.max(BigInteger.ONE) : change);
  }

  private SignedTransaction underBothRules(Bytes raw) throws DecodeException {
    if (raw.length() > MAX_BYTES) {
      throw new DecodeException(
          "oversized data: transaction size " + raw.length() + ", limit " + MAX_BYTES);
    }
    Hash hash = Keccak.hash(raw);
    SignedTransaction transaction =
        SignedTransaction.decode(
            raw, Optional.ofNullable(senders.getIfPresent(hash)), Libsecp256k1.orJava());
    senders.put(hash, transaction.sender());
    EthereumTransaction content = transaction.transaction();
    if (content.chainId() != chainId) {
      throw new DecodeException(
          "invalid sender: invalid chain id for signer: have %s want %s"
              .formatted(content.chainId(), chainId));
    }
    if (content.intrinsicGas() > content.gasLimit()) {
      throw new DecodeException(
          "intrinsic gas too low: gas %s, minimum needed %s"
              .formatted(content.gasLimit(), content.intrinsicGas()));
    }
    if (content.maxPriorityFee().compareTo(content.maxFee()) > 0) {
      throw new DecodeException(
          "max priority fee per gas higher than max fee per gas: %s and %s"
              .formatted(content.maxPriorityFee(), content.maxFee()));
    }
    return transaction;
  }
}
