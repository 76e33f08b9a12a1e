package io.hotshot4j.examples.l2adaptor.writer;

import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.examples.contracts.Contracts;
import io.hotshot4j.settlement.internal.l1.ContractCode;
import io.hotshot4j.settlement.internal.l1.HttpCertificates;
import io.hotshot4j.support.internal.ethereum.AbiWriter;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.ethereum.EthereumKey;
import io.hotshot4j.support.internal.http.Rpc;
import io.hotshot4j.support.internal.http.RpcErrorException;
import io.hotshot4j.support.internal.json.Json;
import io.hotshot4j.support.internal.l1.Deployer;
import java.io.IOException;
import java.net.URI;
import java.util.List;

/** Deploys the contracts of a rollup or an EVM chain on L1. */
public final class Deployment extends Deployer {
  /** Anvil finalizes each block by itself, so members would seldom read up to the same one. */
  private static final int ANVIL_STEP = 4;

  private final EthereumAddress payer;

  /** Creates a deployment that this key pays for. */
  public Deployment(Rpc provider, EthereumKey key) {
    super(provider, key);
    this.payer = key.address();
  }

  /**
   * Deploys the contract that follows a network from this epoch on, and trusts no earlier
   * committee.
   *
   * @param nodes API URLs of nodes, which are asked for the committee of a later epoch
   * @throws IllegalArgumentException if too few of its members have Ethereum addresses
   */
  public EthereumAddress lightClient(Membership first, List<URI> nodes)
      throws IOException, InterruptedException {
    try (HttpCertificates network = new HttpCertificates(first.genesis(), nodes)) {
      return ContractCode.lightClient(this, first, network.committee(first));
    }
  }

  /**
   * Deploys the contract that proves the execution blocks of an EVM chain against its light client.
   */
  public EthereumAddress executionBlocks(EthereumAddress lightClient)
      throws IOException, InterruptedException {
    return create(Contracts.executionBlocks(), new AbiWriter().address(lightClient));
  }

  /** Returns the step that suits an inbox on this L1. */
  public static int defaultStep(Rpc provider) throws IOException {
    try {
      Json client = provider.call("web3_clientVersion");
      return client.isText() && client.text().startsWith("anvil") ? ANVIL_STEP : 1;
    } catch (RpcErrorException e) {
      return 1;
    }
  }

  /** Deploys a rollup of phase 2, to which anyone may post finalized states. */
  public EthereumAddress rollup(
      long namespace, EthereumAddress lightClient, long firstHeight, Hash genesis)
      throws IOException, InterruptedException {
    return rollup(namespace, lightClient, EthereumAddress.ZERO, firstHeight, genesis);
  }

  /** Deploys a rollup of phase 1, whose transactions this account posts. */
  public EthereumAddress operatedRollup(long namespace, long firstHeight, Hash genesis)
      throws IOException, InterruptedException {
    return rollup(namespace, EthereumAddress.ZERO, payer, firstHeight, genesis);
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
}
