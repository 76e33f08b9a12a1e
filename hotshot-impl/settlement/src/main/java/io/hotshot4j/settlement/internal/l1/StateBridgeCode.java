package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.support.internal.ethereum.AbiWriter;
import io.hotshot4j.support.internal.ethereum.EthereumAddress;
import io.hotshot4j.support.internal.http.Rpc;
import io.hotshot4j.support.internal.l1.Payment;
import java.io.IOException;
import java.time.Duration;

/** This release's {@code StateBridge} for one L1. */
public record StateBridgeCode(long chainId) implements BridgeKind {
  /** Returns the code for the L1 that a provider serves. */
  public static StateBridgeCode of(Rpc provider) throws IOException {
    return new StateBridgeCode(provider.call("eth_chainId").counter());
  }

  @Override
  public Bytes creation(Hash genesis, EthereumAddress lightClient, long step, Duration window)
      throws IOException {
    AbiWriter arguments = new AbiWriter().word(genesis).address(lightClient).number(step);
    return Payment.creation(
        ContractCode.code("StateBridge"), arguments.number(window.toSeconds()).number(chainId));
  }

  @Override
  public String deployCommand() {
    return "Rollup.deploy";
  }

  @Override
  public String trustSetting(long epoch) {
    return "Rollup.Builder.trustedEpoch(new Epoch(" + epoch + "))";
  }
}
