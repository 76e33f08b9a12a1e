package io.hotshot4j.settlement.internal.l1;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.ethereum.internal.l1.L1AdviceNames;
import io.hotshot4j.ethereum.internal.l1.PaymentRunner;
import io.hotshot4j.ethereum.internal.types.AbiWriter;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.support.internal.text.SettingName;
import java.io.IOException;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * The type of a bridge contract: that of an EVM chain, or that of a state machine.
 *
 * @param contract the contract's name
 * @param chainId L1's chain ID, if the constructor takes it
 * @param deployer the operation that deploys it, for error messages
 * @param trustSetting the setting that names the first trusted epoch, for error messages
 */
public record BridgeKind(
    String contract, OptionalLong chainId, SettingName deployer, SettingName trustSetting) {
  public static final SettingName ROLLUP_TRUSTED_EPOCH =
      new SettingName("ROLLUP_TRUSTED_EPOCH", "Rollup.Builder.trustedEpoch", "(new Epoch(%s))");

  /** The bridge of an EVM chain. */
  public static final BridgeKind EVM =
      new BridgeKind(
          "Bridge",
          OptionalLong.empty(),
          new SettingName("EVM_BRIDGE", "L1Contracts.deployBridge"),
          new SettingName("EVM_TRUSTED_EPOCH", "Ethereum.Builder.trustedEpoch", "(new Epoch(%s))"));

  /** Returns the bridge of a state machine, on the L1 with this chain ID. */
  public static BridgeKind state(long chainId) {
    return new BridgeKind(
        "StateBridge", OptionalLong.of(chainId), L1AdviceNames.ROLLUP_BRIDGE, ROLLUP_TRUSTED_EPOCH);
  }

  /** Returns the contract's creation code with its arguments. */
  public Bytes creation(Hash genesis, EthereumAddress lightClient, long step, Duration window)
      throws IOException {
    AbiWriter arguments = InboxContract.arguments(genesis, lightClient, step, window);
    chainId.ifPresent(arguments::number);
    return PaymentRunner.creation(ContractCode.code(contract), arguments);
  }

  /**
   * Returns the deployment of a bridge whose light client starts with the committee {@code first}.
   */
  public BridgeCreation startingWith(Membership first, long step, Duration window) {
    Hash committee = Committees.hashOf(first);
    return new BridgeCreation(this, first.genesis().hash(), first.epoch(), committee, step, window);
  }
}
