package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.ethereum.internal.l1.ContractFlag;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.ethereum.internal.l1.PaymentRunner;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.Keccak;
import java.io.IOException;
import java.time.Duration;

/**
 * Reads an {@code Inbox} or {@code Bridge} contract in the latest L1 block, and builds the data of
 * transactions for {@link PaymentRunner#send}.
 */
public final class InboxContract extends MessageQueue {
  /** Creates a reader for the contract at an address. */
  public InboxContract(Rpc provider, EthereumAddress address) {
    super(provider, address);
  }

  /**
   * Returns the creation code of an inbox contract with its arguments. The light client may be
   * address zero.
   */
  public static Bytes inbox(Hash genesis, EthereumAddress lightClient, long step, Duration window)
      throws IOException {
    return PaymentRunner.creation(
        ContractCode.code("Inbox"), arguments(genesis, lightClient, step, window));
  }

  static AbiWriter arguments(
      Hash genesis, EthereumAddress lightClient, long step, Duration window) {
    return new AbiWriter()
        .word(genesis)
        .address(lightClient)
        .number(step)
        .number(window.toSeconds());
  }

  /**
   * Returns the address on the EVM chain to which withdrawals through this bridge are sent. It can
   * be computed before the bridge is deployed.
   */
  public static EthereumAddress exitOf(long l1ChainId, EthereumAddress bridge) {
    CanonicalWriter preimage = new CanonicalWriter(128).raw(Bytes.ofUtf8("hotshot4j/exit"));
    preimage.raw(new AbiWriter().number(l1ChainId).toBytes()).raw(bridge.bytes());
    return Contract.addressAt(Bytes.wrap(Keccak.hash(preimage.toBytes()).toByteArray()), 0);
  }

  /** Returns the call that sends a message of 1 to 4,096 bytes. */
  public static Bytes send(long namespace, Bytes data) {
    return new AbiWriter().number(namespace).bytes(data).call("send(uint64,bytes)");
  }

  /** Returns the call data that deposits the transaction's value, in whole gwei, for {@code to}. */
  public static Bytes deposit(EthereumAddress to) {
    return new AbiWriter().address(to).call("deposit(address)");
  }

  /**
   * Returns the call data that proves to the inbox, with a block's header, how many of its messages
   * the chain has delivered.
   */
  public static Bytes confirm(SettledBlock settled) {
    return new AbiWriter()
        .structure(settled.write(new AbiWriter()))
        .call("confirm(" + SettledBlock.TYPE + ")");
  }

  /**
   * Returns the call data that makes the bridge pay out a withdrawal: a transfer on the EVM chain
   * to the address from {@link #exitOf}.
   *
   * @param proof the entry's encoded {@code TransactionProof}
   * @param entry the payload's entry, which starts with its namespace
   */
  public static Bytes withdraw(SettledBlock settled, Bytes proof, Transaction entry) {
    return new AbiWriter()
        .structure(settled.write(new AbiWriter()))
        .bytes(proof)
        .bytes(entry.bytes())
        .call("withdraw(" + SettledBlock.TYPE + ",bytes,bytes)");
  }

  /**
   * Returns whether a bridge has paid out the withdrawal whose transfer on the EVM chain has this
   * transaction hash, as a flag.
   */
  public ContractFlag paid(Hash transaction) {
    AbiWriter hash = new AbiWriter().word(transaction);
    return new ContractFlag(
        contract(), "paid(bytes32)", hash, "Withdrawn(bytes32,address,uint256)");
  }
}
