package io.hotshot4j.ethereum.internal.types;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import java.util.Optional;

/**
 * A signed Ethereum transaction.
 *
 * @param transaction the signed content
 * @param signature the sender's signature
 * @param encoded the raw bytes, as wallets send them
 * @param sender the address that signed it
 */
public record SignedTransaction(
    EthereumTransaction transaction,
    EthereumSignature signature,
    Bytes encoded,
    EthereumAddress sender) {
  /**
   * Decodes a raw transaction.
   *
   * @throws DecodeException if it is malformed or of an unsupported type
   */
  public static SignedTransaction decode(Bytes encoded) throws DecodeException {
    return decode(encoded, Optional.empty(), KeyRecovery.JAVA);
  }

  /**
   * Decodes a raw transaction, and saves the costly recovery of its sender if that is known.
   *
   * @param sender the sender that was recovered from the same bytes earlier; it is not verified
   * @throws DecodeException if it is malformed or of an unsupported type
   */
  public static SignedTransaction decode(
      Bytes encoded, Optional<EthereumAddress> sender, KeyRecovery recovery)
      throws DecodeException {
    return new TransactionDecoder(encoded, sender, recovery).decode();
  }

  /** Returns the transaction hash. */
  public Hash hash() {
    return Keccak.hash(encoded);
  }
}
