package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import java.util.Optional;

/** Finds out whether this node's initial state is that of the other members. Any thread. */
public final class InitialStatePeerCheck {
  /** The advice to the operator for a disagreement at height 0 or 1. */
  private static final String REMEDY =
      "Check that the state machine's genesis() writes the same entries on all nodes";

  private final boolean isDeclared;
  private final Optional<String> wrongVersion;
  private volatile Optional<String> mismatch = Optional.empty();

  InitialStatePeerCheck(Genesis genesis, int machineVersion) {
    this.isDeclared = !genesis.initialState().equals(Hash.ZERO);
    this.wrongVersion = objectionToFounding(genesis, machineVersion);
  }

  /**
   * Returns the reason why a node with this state machine version must not start a new chain, or
   * empty if it may. Such a node may still join an existing chain.
   */
  public static Optional<String> objectionToFounding(Genesis genesis, int machineVersion) {
    return machineVersion > 1
            && GenesisRulesAndMachineVersion.of(genesis).machineVersion()
                == GenesisRulesAndMachineVersion.UNNAMED
        ? Optional.of(
            ("this node cannot begin a new chain: it has version %d of the machine, but the genesis names"
                    + " none, so the initial state would be migrated from version 1. For a new chain, create"
                    + " the genesis with %s")
                .formatted(machineVersion, StateAdviceNames.ROLLUP_GENESIS))
        : Optional.empty();
  }

  /**
   * Throws for height 1 if this node's state machine is above version 1 but the genesis names no
   * version. Such a node must not propose or vote for a new chain's first block.
   */
  void requireMaySupport(BlockHeight height) {
    if (height.value() == 1 && wrongVersion.isPresent()) {
      throw new HotShotException(wrongVersion.get());
    }
  }

  /** Requires the initial state that the genesis names, if it names one. */
  static void requireDeclared(Genesis genesis, Hash computed) {
    Hash declared = genesis.initialState();
    if (!declared.equals(Hash.ZERO) && !declared.equals(computed)) {
      throw new DivergenceException(
          "The genesis has the initialState %s, but this node computes %s. %s"
              .formatted(declared, computed, REMEDY),
          BlockHeight.GENESIS,
          declared,
          Optional.of(computed));
    }
  }

  /**
   * Records a mismatch if the state that this node computed for a proposed first block differs from
   * the commitment in the block's header.
   */
  void onExecuted(Block block, Hash computed) {
    if (isDeclared) {
      return; // The initial state was already checked against the genesis at startup.
    }
    Hash claimed = block.header().stateCommitment();
    // A zero commitment is no mismatch: a leader that fails to build the first block in time
    // repeats the genesis block's state commitment, which is zero.
    if (block.height().value() == 1 && !claimed.equals(computed) && !claimed.equals(Hash.ZERO)) {
      mismatch =
          Optional.of(
              "a leader has computed the state %s for the first block, but this node %s. %s"
                  .formatted(claimed, computed, REMEDY));
    }
  }

  /**
   * Returns why this node's initial state may differ from the other members', if there is a sign of
   * that. Always empty once the first block is applied.
   */
  Optional<String> doubt(BlockHeight applied) {
    return applied.equals(BlockHeight.GENESIS) ? wrongVersion.or(() -> mismatch) : Optional.empty();
  }
}
