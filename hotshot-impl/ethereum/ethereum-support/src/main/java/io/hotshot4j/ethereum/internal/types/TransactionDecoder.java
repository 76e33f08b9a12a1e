package io.hotshot4j.ethereum.internal.types;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.EthereumTransaction.Type;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Decodes one raw signed Ethereum transaction, and recovers its sender unless that is given. */
final class TransactionDecoder {

  private static final String ALLOWED =
      ": supported types are 0 with a chain id (EIP-155), 1 (EIP-2930) and 2 (EIP-1559)";

  private final Bytes encoded;
  private final Optional<EthereumAddress> knownSender;
  private final KeyRecovery recovery;

  TransactionDecoder(Bytes encoded, Optional<EthereumAddress> knownSender, KeyRecovery recovery) {
    this.recovery = recovery;
    this.knownSender = knownSender;
    this.encoded = encoded;
  }

  SignedTransaction decode() throws DecodeException {
    if (encoded.isEmpty()) {
      throw new DecodeException("the transaction is empty");
    }
    int first = encoded.get(0) & 0xff;
    if (first >= RlpReader.LIST) {
      return read(Type.LEGACY, encoded);
    }
    Bytes list = encoded.slice(1, encoded.length() - 1);
    return switch (first) {
      case 1 -> read(Type.ACCESS_LIST, list);
      case 2 -> read(Type.DYNAMIC_FEE, list);
      case 3 -> throw unsupported("blob transaction");
      case 4 -> throw unsupported("set-code transaction");
      default -> throw unsupported("type " + first);
    };
  }

  private static DecodeException unsupported(String what) {
    return new DecodeException("transaction type not supported (" + what + ")" + ALLOWED);
  }

  private SignedTransaction read(Type type, Bytes list) throws DecodeException {
    RlpReader outer = new RlpReader(list);
    RlpReader fields = outer.list("the transaction");
    outer.end("the transaction");
    long chainId = type == Type.LEGACY ? 0 : counter(fields, "the chain id");
    long nonce = counter(fields, "the nonce");
    BigInteger priority =
        type == Type.DYNAMIC_FEE ? fields.number(256, "the priority fee") : BigInteger.ZERO;
    BigInteger fee = fields.number(256, "the gas price");
    long gas = counter(fields, "the gas limit");
    Optional<EthereumAddress> to = receiver(fields.bytes("the recipient"));
    BigInteger value = fields.number(256, "the value");
    Bytes data = fields.bytes("the data");
    List<AccessEntry> accessList =
        type == Type.LEGACY ? List.of() : accessList(fields.list("the access list"));
    BigInteger last = fields.number(256, "the signature's v");
    BigInteger r = fields.number(256, "the signature's r");
    BigInteger s = fields.number(256, "the signature's s");
    fields.end("the signature");
    if (type == Type.LEGACY) {
      chainId = protectedChain(last);
    } else if (last.bitLength() > 1) {
      throw new DecodeException("the signature's v is " + last + ", not 0 or 1");
    }
    int parity = type == Type.LEGACY ? (last.testBit(0) ? 0 : 1) : last.intValue();
    return signed(
        new EthereumTransaction(
            type,
            chainId,
            nonce,
            type == Type.DYNAMIC_FEE ? priority : fee,
            fee,
            gas,
            to,
            value,
            data,
            accessList),
        r,
        s,
        parity);
  }

  private SignedTransaction signed(
      EthereumTransaction transaction, BigInteger r, BigInteger s, int parity)
      throws DecodeException {
    EthereumSignature signature;
    try {
      signature = new EthereumSignature(r, s, parity);
    } catch (IllegalArgumentException e) {
      throw new DecodeException("invalid sender: " + e.getMessage());
    }
    EthereumAddress sender =
        knownSender
            .or(() -> recovery.signer(transaction.signingHash(), signature))
            .orElseThrow(
                () -> new DecodeException("invalid sender: cannot recover it from the signature"));
    return new SignedTransaction(transaction, signature, encoded, sender);
  }

  /**
   * Returns the chain id in a legacy signature's v, which is 35 + 2 * chain id + parity (EIP-155).
   * The values 27 and 28 have no chain id, and are refused.
   */
  private static long protectedChain(BigInteger last) throws DecodeException {
    if (last.equals(BigInteger.valueOf(27)) || last.equals(BigInteger.valueOf(28))) {
      throw new DecodeException(
          "only replay-protected (EIP-155) transactions allowed: this one has no chain id");
    }
    BigInteger chainId = last.subtract(BigInteger.valueOf(35)).shiftRight(1);
    if (chainId.signum() < 0 || chainId.bitLength() > 63) {
      throw new DecodeException("the signature's v is " + last + ", which encodes no chain id");
    }
    return chainId.longValue();
  }

  private static long counter(RlpReader fields, String what) throws DecodeException {
    return fields.number(63, what).longValue();
  }

  private static Optional<EthereumAddress> receiver(Bytes bytes) throws DecodeException {
    return bytes.isEmpty() ? Optional.empty() : Optional.of(address(bytes));
  }

  private static EthereumAddress address(Bytes bytes) throws DecodeException {
    if (bytes.length() != EthereumAddress.LENGTH) {
      throw new DecodeException("an address must be 20 bytes, not " + bytes.length());
    }
    return new EthereumAddress(bytes);
  }

  private static List<AccessEntry> accessList(RlpReader list) throws DecodeException {
    List<AccessEntry> entries = new ArrayList<>();
    while (list.hasMore()) {
      RlpReader entry = list.list("an entry of the access list");
      EthereumAddress address = address(entry.bytes("an address of the access list"));
      RlpReader keys = entry.list("the access list's key list");
      entry.end("an entry of the access list");
      entries.add(new AccessEntry(address, keys(keys)));
    }
    return entries;
  }

  private static List<Hash> keys(RlpReader list) throws DecodeException {
    List<Hash> keys = new ArrayList<>();
    while (list.hasMore()) {
      Bytes key = list.bytes("a key of the access list");
      if (key.length() != Hash.LENGTH) {
        throw new DecodeException("an access list key must be 32 bytes, not " + key.length());
      }
      keys.add(Hash.of(key.toByteArray()));
    }
    return keys;
  }
}
