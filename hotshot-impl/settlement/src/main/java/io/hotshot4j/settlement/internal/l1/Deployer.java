package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.support.internal.ethereum.AbiWriter;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.ethereum.EthereumKey;
import io.hotshot4j.support.internal.http.JsonRpc;
import io.hotshot4j.support.internal.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.util.Objects;
import java.util.Optional;

/** Deploys contracts and sends single transactions, and waits until they are mined. */
public class Deployer {
  private final JsonRpc provider;
  private final Account account;

  /** Creates a deployer that pays with this key. */
  public Deployer(JsonRpc provider, EthereumKey key) {
    this(
        provider,
        new Account(key, WriterSettings.PATIENCE, WriterSettings.MAX_GAS_PRICE, Long.MAX_VALUE));
  }

  Deployer(JsonRpc provider, Account account) {
    this.provider = provider;
    this.account = account;
  }

  /** Returns the creation code of {@code LightClient(genesis, epoch, committee)}. */
  public static Bytes lightClientCode() throws IOException {
    return code("LightClient");
  }

  /** Returns the creation code of a contract of this release, without arguments. */
  public static Bytes code(String contract) throws IOException {
    String file = contract + ".json";
    try (InputStream in = Deployer.class.getResourceAsStream(file)) {
      byte[] json = Objects.requireNonNull(in, file + " is missing from the jar").readAllBytes();
      return Json.parse(file, json).field("bytecode").bytes();
    }
  }

  /** Deploys a light client that starts in an epoch, with the committee that has this hash. */
  public EthereumAddress lightClient(Membership first, Hash committee)
      throws IOException, InterruptedException {
    return create(
        lightClientCode(),
        new AbiWriter().word(first.genesis().hash()).number(first.epoch().value()).word(committee));
  }

  /** Deploys a contract and returns its address. */
  protected EthereumAddress create(Bytes code, AbiWriter arguments)
      throws IOException, InterruptedException {
    return create(creation(code, arguments), BigInteger.ZERO);
  }

  /** Deploys a contract from its code and arguments, funds it, and returns its address. */
  public EthereumAddress create(Bytes creation, BigInteger wei)
      throws IOException, InterruptedException {
    Json receipt = transact(Optional.empty(), creation, wei);
    return new EthereumAddress(receipt.field("contractAddress").bytes(EthereumAddress.LENGTH));
  }

  JsonRpc provider() {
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
