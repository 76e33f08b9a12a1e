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
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The type of a bridge contract: that of an EVM chain or that of a state machine, in one version.
 *
 * @param contract the contract's name
 * @param isV1 whether it is the first version, which is no longer deployed. That has no exit and no
 *     ids for deposits, and accepts deposits for a chain that has stopped
 * @param chainId L1's chain ID, if the constructor takes it, as that of a state machine does
 * @param exit the terms of the exit, if the bridge has one
 * @param deployer the operation that deploys it, for error messages
 * @param trustSetting the setting that names the first trusted epoch, for error messages
 */
public record BridgeKind(
    String contract,
    boolean isV1,
    OptionalLong chainId,
    Optional<ExitTerms> exit,
    SettingName deployer,
    SettingName trustSetting) {
  public static final SettingName ROLLUP_TRUSTED_EPOCH =
      new SettingName("ROLLUP_TRUSTED_EPOCH", "Rollup.Builder.trustedEpoch", "(new Epoch(%s))");

  /** The bridge of an EVM chain. */
  public static final BridgeKind EVM =
      new BridgeKind(
          "Bridge",
          false,
          OptionalLong.empty(),
          Optional.empty(),
          new SettingName("EVM_BRIDGE", "L1Contracts.deployBridge"),
          new SettingName("EVM_TRUSTED_EPOCH", "Ethereum.Builder.trustedEpoch", "(new Epoch(%s))"));

  /** Returns the bridge of a state machine without an exit, on the L1 with this chain ID. */
  public static BridgeKind state(long chainId) {
    return state(chainId, Optional.empty());
  }

  /** Returns the bridge of a state machine, on the L1 with this chain ID. */
  public static BridgeKind state(long chainId, Optional<ExitTerms> exit) {
    return new BridgeKind(
        "StateBridge",
        false,
        OptionalLong.of(chainId),
        exit,
        L1AdviceNames.ROLLUP_BRIDGE,
        ROLLUP_TRUSTED_EPOCH);
  }

  /** Returns the first version of this contract. */
  public BridgeKind v1() {
    return new BridgeKind(contract, true, chainId, Optional.empty(), deployer, trustSetting);
  }

  /** Returns this version of the contract, and then any earlier one. */
  public List<BridgeKind> versions() {
    return isV1 ? List.of(this) : List.of(this, v1());
  }

  /** Returns whether the contract has {@code depositOnce}, and the other functions of an exit. */
  public boolean hasDepositIds() {
    return chainId.isPresent() && !isV1;
  }

  /** Returns the contract's creation code with its arguments. */
  public Bytes creation(Hash genesis, EthereumAddress lightClient, long step, Duration window)
      throws IOException {
    AbiWriter arguments = InboxContract.arguments(genesis, lightClient, step, window);
    chainId.ifPresent(arguments::number);
    if (hasDepositIds()) {
      arguments.number(exit.map(it -> it.delay().toSeconds()).orElse(0L));
      arguments.bytes(exit.map(ExitTerms::balances).orElse(Bytes.EMPTY));
    }
    return PaymentRunner.creation(ContractCode.code(isV1 ? contract + "V1" : contract), arguments);
  }

  /**
   * Returns the deployment of a bridge whose light client starts with the committee {@code first}.
   */
  public BridgeCreation startingWith(Membership first, long step, Duration window) {
    Hash committee = Committees.hashOf(first);
    return new BridgeCreation(this, first.genesis().hash(), first.epoch(), committee, step, window);
  }
}
