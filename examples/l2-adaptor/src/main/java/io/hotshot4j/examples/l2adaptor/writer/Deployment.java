package io.hotshot4j.examples.l2adaptor.writer;

import io.hotshot4j.adaptor.RollupContract;
import io.hotshot4j.adaptor.internal.Identity;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.CreationGas;
import io.hotshot4j.ethereum.internal.l1.PaymentRunner;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.examples.contracts.Contracts;
import io.hotshot4j.settlement.L1Contracts;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** Deploys the contracts of a rollup on L1. */
public record Deployment(L1Contracts contracts) {
  /** Reads what a deployed rollup contract records about its rollup. */
  public static Identity identify(Rpc provider, EthereumAddress rollup) throws IOException {
    return Identity.read(
        provider,
        rollup,
        "set --rollup-address to the 'rollup' address that 'l2-adaptor deploy' printed, on the same L1");
  }

  /**
   * Throws unless the rollup's contract, which is larger than its light client, can be created. It
   * simulates one of phase 1, which has the same code and needs no light client.
   */
  public void requireGasForRollup(Rpc l1) throws IOException {
    EthereumAddress payer = EthereumAddress.parse(contracts.payer());
    AbiWriter arguments =
        new AbiWriter()
            .number(1)
            .address(payer)
            .address(payer)
            .number(1)
            .word(Keccak.hash(payer.bytes()));
    CreationGas.require(
        l1,
        payer,
        "Rollup",
        Optional.empty(),
        PaymentRunner.creation(Contracts.rollup(), arguments));
  }

  /** Deploys the light client of a rollup of phase 2. */
  public EthereumAddress lightClient(Membership first, List<URI> nodes)
      throws IOException, InterruptedException {
    return EthereumAddress.parse(contracts.deployLightClient(first, nodes));
  }

  /** Deploys a rollup of phase 1, whose transactions this account posts. */
  public EthereumAddress operatedRollup(long namespace, long firstHeight, Hash genesis)
      throws IOException, InterruptedException {
    return rollup(namespace, EthereumAddress.ZERO, firstHeight, genesis);
  }

  /** Deploys a rollup. With a light client it is of phase 2: anyone may post finalized states. */
  public EthereumAddress rollup(
      long namespace, EthereumAddress lightClient, long firstHeight, Hash genesis)
      throws IOException, InterruptedException {
    return EthereumAddress.parse(
        lightClient.equals(EthereumAddress.ZERO)
            ? RollupContract.deployOperated(contracts, genesis, namespace, firstHeight)
            : RollupContract.deploy(
                contracts, genesis, namespace, firstHeight, lightClient.toString()));
  }
}
