package io.hotshot4j.ethereum.internal.types;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/**
 * An unsigned Ethereum transaction.
 *
 * @param type the transaction type, which determines the encoding and the fee model
 * @param chainId the id of the target chain
 * @param nonce the number of earlier transactions from the account
 * @param maxPriorityFee the maximum tip per unit of gas; the gas price for types without a tip
 * @param maxFee the maximum total price per unit of gas
 * @param gasLimit the maximum gas to use
 * @param to the recipient; empty to create a contract
 * @param value the amount to transfer, in wei
 * @param data the calldata
 * @param accessList the accounts and storage keys that it declares it will access
 */
public record EthereumTransaction(
    Type type,
    long chainId,
    long nonce,
    BigInteger maxPriorityFee,
    BigInteger maxFee,
    long gasLimit,
    Optional<EthereumAddress> to,
    BigInteger value,
    Bytes data,
    List<AccessEntry> accessList) {

  /** The supported transaction types. A constant's ordinal is its type number. */
  public enum Type {
    /** The original format, with replay protection (EIP-155). */
    LEGACY,
    /** A type 1 transaction, which has an access list (EIP-2930). */
    ACCESS_LIST,
    /** A type 2 transaction, which has a priority fee and a fee cap (EIP-1559). */
    DYNAMIC_FEE
  }

  private static final long BASE_GAS = 21_000;
  private static final long CREATION_GAS = 32_000;
  private static final long CREATION_WORD_GAS = 2;
  private static final long ADDRESS_GAS = 2_400;
  private static final long KEY_GAS = 1_900;
  private static final long TOKEN_GAS = 4;
  private static final long TOKEN_FLOOR_GAS = 10;

  /** Creates a transaction with an immutable copy of the access list. */
  public EthereumTransaction {
    accessList = List.copyOf(accessList);
  }

  /** Returns the hash that the sender signs. */
  Hash signingHash() {
    if (type == Type.LEGACY) {
      RlpWriter writer = new RlpWriter();
      writer.list(fields -> writeFields(fields).number(chainId).number(0).number(0));
      return Keccak.hash(writer.toBytes());
    }
    RlpWriter writer = new RlpWriter();
    writer.list(this::writeFields);
    return Keccak.hash(typed(writer.toBytes()));
  }

  /** Signs this transaction. */
  public SignedTransaction sign(EthereumKey key) {
    EthereumSignature signature = key.sign(signingHash());
    RlpWriter writer = new RlpWriter();
    BigInteger last =
        type == Type.LEGACY
            ? BigInteger.valueOf(chainId)
                .shiftLeft(1)
                .add(BigInteger.valueOf(35 + signature.parity()))
            : BigInteger.valueOf(signature.parity());
    writer.list(
        fields -> writeFields(fields).number(last).number(signature.r()).number(signature.s()));
    Bytes list = writer.toBytes();
    return new SignedTransaction(
        this, signature, type == Type.LEGACY ? list : typed(list), key.address());
  }

  /** Returns the intrinsic gas, or the Prague calldata floor if that is higher. */
  public long intrinsicGas() {
    long zeros = 0;
    for (int i = 0; i < data.length(); i++) {
      zeros += data.get(i) == 0 ? 1 : 0;
    }
    long tokens = zeros + 4 * (data.length() - zeros);
    long gas = BASE_GAS + TOKEN_GAS * tokens;
    if (to.isEmpty()) {
      gas += CREATION_GAS + CREATION_WORD_GAS * ((data.length() + 31) / 32);
    }
    for (AccessEntry entry : accessList) {
      gas += ADDRESS_GAS + KEY_GAS * entry.keys().size();
    }
    return Math.max(gas, BASE_GAS + TOKEN_FLOOR_GAS * tokens);
  }

  /** Returns the maximum cost to the sender, in wei. */
  public BigInteger upfrontCost() {
    return maxFee.multiply(BigInteger.valueOf(gasLimit)).add(value);
  }

  private Bytes typed(Bytes list) {
    return new CanonicalWriter(1 + list.length()).u8(type.ordinal()).raw(list).toBytes();
  }

  private RlpWriter writeFields(RlpWriter writer) {
    if (type != Type.LEGACY) {
      writer.number(chainId);
    }
    writer.number(nonce);
    if (type == Type.DYNAMIC_FEE) {
      writer.number(maxPriorityFee);
    }
    writer
        .number(maxFee)
        .number(gasLimit)
        .bytes(to.map(EthereumAddress::bytes).orElse(Bytes.EMPTY))
        .number(value)
        .bytes(data);
    return type == Type.LEGACY ? writer : writer.list(this::writeAccessList);
  }

  private void writeAccessList(RlpWriter writer) {
    for (AccessEntry entry : accessList) {
      writer.list(one ->
          one.bytes(entry.address().bytes())
              .list(
                  keys -> entry.keys().forEach(key -> keys.bytes(Bytes.wrap(key.toByteArray())))));
    }
  }
}
