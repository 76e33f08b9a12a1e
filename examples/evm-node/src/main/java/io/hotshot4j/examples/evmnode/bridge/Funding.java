package io.hotshot4j.examples.evmnode.bridge;

import com.google.common.base.Suppliers;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.L1Bridge;
import io.hotshot4j.support.internal.text.FailureText;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

/** A member's policy not to activate a bridge that could not pay for all coins of the chain. */
public final class Funding {
  private final Supplier<Allocation> allocation;
  private final Rpc client;

  /** Creates the policy of the member with this execution client and its genesis file. */
  public Funding(Path evmGenesis, Rpc client) {
    this.allocation = Suppliers.memoize(() -> Allocation.read(evmGenesis));
    this.client = client;
  }

  /**
   * Returns why the bridge must not be activated. An active bridge is never refused.
   *
   * @param balance reads the bridge's balance on L1, in wei
   */
  public Optional<String> objection(
      Genesis genesis, L1Bridge bridge, Callable<BigInteger> balance) {
    if (bridge.isActive()) {
      return Optional.empty();
    }
    EthereumAddress address = new EthereumAddress(bridge.address());
    try {
      BigInteger coins =
          Supply.of(allocation.get(), client, genesis.initialState(), "safe").coins();
      BigInteger lacking = coins.signum() == 0 ? coins : coins.subtract(balance.call());
      return lacking.signum() <= 0
          ? Optional.empty()
          : Optional.of(
              ("the bridge %s lacks %s to cover the chain's %s, so the last withdrawals would"
                      + " fail; fund it with 'evm-node deploy --bridge'")
                  .formatted(address, Ether.format(lacking), Ether.format(coins)));
    } catch (Exception e) {
      // A defect must not activate the bridge either, but keeps the name of its class.
      String why = e instanceof RuntimeException ? FailureText.describe(e) : FailureText.text(e);
      return Optional.of("cannot check the funding of the bridge %s: %s".formatted(address, why));
    }
  }
}
