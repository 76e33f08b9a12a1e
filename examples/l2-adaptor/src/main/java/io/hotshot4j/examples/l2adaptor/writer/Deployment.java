package io.hotshot4j.examples.l2adaptor.writer;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.examples.contracts.Contracts;
import io.hotshot4j.examples.ethereum.JsonRpcClient;
import io.hotshot4j.support.internal.ethereum.AbiWriter;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.ethereum.EthereumCommittee;
import io.hotshot4j.support.internal.ethereum.EthereumKey;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Deploys the contracts of a rollup or an EVM chain on L1. */
public final class Deployment {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final long MAX_GAS_PRICE = 500_000_000_000L;

  private final JsonRpcClient provider;
  private final Account account;

  /** Paid for by an account. */
  public Deployment(JsonRpcClient provider, EthereumKey key) {
    this.provider = provider;
    this.account = new Account(key, PATIENCE, MAX_GAS_PRICE);
  }

  /** The contract that follows a network from its first epoch on. */
  public EthereumAddress lightClient(Genesis genesis, EthereumCommittee committee)
      throws IOException, InterruptedException {
    return lightClient(genesis, Epoch.FIRST, committee);
  }

  /** The contract that follows a network from this epoch on, and trusts no earlier committee. */
  public EthereumAddress lightClient(Genesis genesis, Epoch epoch, EthereumCommittee committee)
      throws IOException, InterruptedException {
    return create(
        Contracts.lightClient(),
        new AbiWriter().word(genesis.hash()).number(epoch.value()).word(committee.hash()));
  }

  /** The contract that proves the execution blocks of an EVM chain against its light client. */
  public EthereumAddress executionBlocks(EthereumAddress lightClient)
      throws IOException, InterruptedException {
    return create(Contracts.executionBlocks(), new AbiWriter().address(lightClient));
  }

  /** A rollup of phase II, fixed by finalized states that anybody brings. */
  public EthereumAddress rollup(
      long namespace, EthereumAddress lightClient, long firstHeight, Hash genesis)
      throws IOException, InterruptedException {
    return rollup(namespace, lightClient, EthereumAddress.ZERO, firstHeight, genesis);
  }

  /** A rollup of phase I, whose transactions this account brings. */
  public EthereumAddress operatedRollup(long namespace, long firstHeight, Hash genesis)
      throws IOException, InterruptedException {
    return rollup(namespace, EthereumAddress.ZERO, account.address(), firstHeight, genesis);
  }

  private EthereumAddress rollup(
      long namespace,
      EthereumAddress lightClient,
      EthereumAddress operator,
      long firstHeight,
      Hash genesis)
      throws IOException, InterruptedException {
    return create(
        Contracts.rollup(),
        new AbiWriter()
            .number(namespace)
            .address(lightClient)
            .address(operator)
            .number(firstHeight)
            .word(genesis));
  }

  private EthereumAddress create(Bytes code, AbiWriter arguments)
      throws IOException, InterruptedException {
    Bytes data =
        new CanonicalWriter(code.length() + 128).raw(code).raw(arguments.toBytes()).toBytes();
    return EthereumAddress.parse(transact(Optional.empty(), data).path("contractAddress").asText());
  }

  /** Sends a transaction and returns its receipt, if it succeeds. */
  JsonNode transact(Optional<EthereumAddress> to, Bytes data)
      throws IOException, InterruptedException {
    JsonNode receipt = account.send(provider, to, data, account.estimate(provider, to, data));
    if (!receipt.path("status").asText().equals("0x1")) {
      throw new IOException(
          "L1 transaction " + receipt.path("transactionHash").asText() + " reverted");
    }
    return receipt;
  }
}
