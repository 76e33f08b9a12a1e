package io.hotshot4j.examples.l2adaptor.writer;

import io.hotshot4j.adaptor.internal.Identity;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.CreationGas;
import io.hotshot4j.ethereum.internal.l1.PaymentRunner;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.examples.contracts.Contracts;
import java.io.IOException;
import java.util.Optional;

/** Checks a rollup's contract on L1, before and after it is deployed. */
public final class Deployment {
  private Deployment() {}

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
  public static void requireGasForRollup(Rpc l1, EthereumAddress payer) throws IOException {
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
}
