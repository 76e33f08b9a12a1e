package io.hotshot4j.examples.l2adaptor;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.examples.ethereum.EthereumTransaction;
import io.hotshot4j.examples.ethereum.SignedTransaction;

/**
 * The stateless validity rules for rollup transactions. All followers of a namespace skip the same
 * invalid transactions.
 *
 * @param chainId the rollup's chain id
 */
public record Rules(long chainId) {
  /** The transaction size limit, in bytes. With its length prefix it fits in one contract call. */
  public static final int MAX_BYTES = 96 * 1024 - 4;

  /**
   * Decodes and validates an envelope of version 1 under rules 1.
   *
   * @throws DecodeException if the transaction can never be executed
   */
  public SignedTransaction read(Bytes ordered) throws DecodeException {
    return check(Envelope.decode(ordered).transaction());
  }

  /**
   * Decodes and validates a transaction under rules 2.
   *
   * @throws DecodeException if the transaction can never be executed
   */
  public SignedTransaction check(Bytes raw) throws DecodeException {
    if (raw.length() > MAX_BYTES) {
      throw new DecodeException("the transaction exceeds " + MAX_BYTES + " bytes");
    }
    SignedTransaction transaction = SignedTransaction.decode(raw);
    EthereumTransaction content = transaction.transaction();
    if (content.chainId() != chainId) {
      throw new DecodeException("it is for chain " + content.chainId() + ", not " + chainId);
    }
    if (content.intrinsicGas() > content.gasLimit()) {
      throw new DecodeException("intrinsic gas too low: needs " + content.intrinsicGas());
    }
    if (content.maxPriorityFee().compareTo(content.maxFee()) > 0) {
      throw new DecodeException("the priority fee exceeds the fee cap");
    }
    return transaction;
  }
}
