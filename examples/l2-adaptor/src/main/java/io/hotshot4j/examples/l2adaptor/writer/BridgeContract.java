package io.hotshot4j.examples.l2adaptor.writer;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.settlement.internal.l1.InboxContract;
import io.hotshot4j.support.internal.ethereum.AbiWriter;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.ethereum.EthereumKey;
import io.hotshot4j.support.internal.http.Rpc;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.l1.Contract;
import io.hotshot4j.support.internal.l1.Deployer;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;

/** The bridge of an EVM chain, as its users call it. */
public record BridgeContract(Rpc provider, EthereumAddress address) {
  /** Returns the exit address that a bridge at this address will have once it is deployed. */
  public EthereumAddress comingExit() throws IOException {
    return InboxContract.exitOf(provider.call("eth_chainId").counter(), address);
  }

  /** Returns the exit address, or empty if this is a plain inbox. */
  public Optional<EthereumAddress> exit() throws IOException {
    return inbox().exit();
  }

  /** Returns the hash of the network's genesis. */
  public Hash genesis() throws IOException {
    return inbox().genesis();
  }

  /** Returns whether the first message is confirmed in the L1 block with this tag. */
  public boolean isOpen(String block) throws IOException {
    Optional<Bytes> next =
        new Contract(provider, address).readAt(block, "next()", new AbiWriter(), 1);
    return next.isPresent() && Contract.number(next.get(), 0) > 0;
  }

  /** Returns whether the transfer with this Ethereum hash has been paid. */
  public boolean isPaid(Hash transfer) throws IOException {
    return inbox().isPaid(transfer);
  }

  /** Returns the index of the message that the transaction with this receipt has sent. */
  public long indexIn(Json receipt) throws IOException {
    return inbox().indexIn(receipt);
  }

  /** Returns the call that deposits a transaction's value. */
  public static Bytes deposit(EthereumAddress to) {
    return InboxContract.deposit(to);
  }

  /** Sends a call, and returns its receipt if it succeeds. */
  public Json transact(EthereumKey payer, Bytes call, BigInteger wei)
      throws IOException, InterruptedException {
    return new Deployer(provider, payer).transact(Optional.of(address), call, wei);
  }

  private InboxContract inbox() {
    return new InboxContract(provider, address);
  }
}
