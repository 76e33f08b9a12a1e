package io.hotshot4j.support.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.support.internal.ethereum.AbiWriter;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.ethereum.EthereumKey;
import io.hotshot4j.support.internal.http.Rpc;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;

/** Deploys contracts and sends single transactions, and waits until they are mined. */
public class Deployer {
  private final Rpc provider;
  private final Account account;

  /** Creates a deployer that pays with this key. */
  public Deployer(Rpc provider, EthereumKey key) {
    this(
        provider,
        new Account(key, WriterSettings.PATIENCE, WriterSettings.MAX_GAS_PRICE, Long.MAX_VALUE));
  }

  Deployer(Rpc provider, Account account) {
    this.provider = provider;
    this.account = account;
  }

  /** Deploys a contract and returns its address. */
  public EthereumAddress create(Bytes code, AbiWriter arguments)
      throws IOException, InterruptedException {
    return create(creation(code, arguments), BigInteger.ZERO);
  }

  /** Deploys a contract from its code and arguments, funds it, and returns its address. */
  public EthereumAddress create(Bytes creation, BigInteger wei)
      throws IOException, InterruptedException {
    Json receipt = transact(Optional.empty(), creation, wei);
    return new EthereumAddress(receipt.field("contractAddress").bytes(EthereumAddress.LENGTH));
  }

  /** Returns where transactions are sent. */
  public Rpc provider() {
    return provider;
  }

  /** Appends the arguments to a creation code. */
  public static Bytes creation(Bytes code, AbiWriter arguments) {
    return new CanonicalWriter(code.length() + 128).raw(code).raw(arguments.toBytes()).toBytes();
  }

  /** Sends a transaction and returns its receipt, if it succeeds. */
  public Json transact(Optional<EthereumAddress> to, Bytes data)
      throws IOException, InterruptedException {
    return transact(to, data, BigInteger.ZERO);
  }

  /** Sends a transaction with a value and returns its receipt, if it succeeds. */
  public Json transact(Optional<EthereumAddress> to, Bytes data, BigInteger wei)
      throws IOException, InterruptedException {
    long gas = account.estimate(provider, to, data, wei);
    return successful(account.send(provider, to, data, wei, gas, false));
  }

  /** Like {@link #transact}, but after a failure the same call resumes the same transaction. */
  public Json transactOnce(Optional<EthereumAddress> to, Bytes data, BigInteger wei)
      throws IOException, InterruptedException {
    return successful(account.sendOnce(provider, to, data, wei));
  }

  private static Json successful(Json receipt) throws IOException {
    if (receipt.field("status").counter() != 1) {
      throw new IOException(
          "L1 transaction " + receipt.field("transactionHash").hash() + " reverted");
    }
    return receipt;
  }
}
