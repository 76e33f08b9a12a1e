package io.hotshot4j.state.internal.exec;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.state.internal.trie.TrieNode;
import io.hotshot4j.state.internal.typed.EarlierRules;
import io.hotshot4j.state.internal.wire.SignedRequest;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.WorkLimits;
import io.hotshot4j.state.typed.Codec;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import java.util.Optional;

/**
 * The versions of the state rules and of the state machine that apply to the next block, and
 * whether a migration to that machine version is in progress.
 */
public record ExecutionVersions(int rules, int machineVersion, boolean isMigrating) {
  /**
   * The versions that apply if a state records none: version 1 of both the rules and the machine.
   */
  public static final ExecutionVersions FIRST = new ExecutionVersions(1, 1, false);

  /** Returns the rules version, machine version and migration status that a state records. */
  public static ExecutionVersions of(Trie state) {
    return decode(state.get(KeySpace.REGIME.prefix()));
  }

  /** Returns the versions of the rules and the machine for the initial state. */
  public static ExecutionVersions of(Genesis genesis) {
    GenesisRulesAndMachineVersion named = GenesisRulesAndMachineVersion.of(genesis);
    if (!named.isSupported()) {
      throw new HotShotException(
          "the genesis names state rules %s and machine version %s, which this release cannot run"
              .formatted(named.rules(), named.machineVersion()));
    }
    return new ExecutionVersions(named.rules(), Math.max(1, named.machineVersion()), false);
  }

  /**
   * Returns the rules and machine versions stored in a trie node, or empty if the node is not the
   * leaf that holds them.
   */
  public static Optional<ExecutionVersions> in(TrieNode node) {
    return node.valueOf(KeySpace.REGIME.prefix()).map(value -> decode(Optional.of(value)));
  }

  static ExecutionVersions decode(Optional<Bytes> stored) {
    return stored
        .map(it ->
            new ExecutionVersions(
                it.get(0), (int) it.slice(2, Long.BYTES).toLong(), it.get(1) != 0))
        .orElse(FIRST);
  }

  void writeTo(WriteOverlay state) {
    if (!equals(FIRST)) {
      CanonicalWriter value = new CanonicalWriter(10).u8(rules).u8(isMigrating ? 1 : 0);
      state.set(KeySpace.REGIME.prefix(), Optional.of(value.i64(machineVersion).toBytes()));
    }
  }

  /**
   * Returns the versions that apply after the next upgrade. From state rules version 1, that is
   * rules version 2; each later upgrade migrates to the next machine version.
   */
  public ExecutionVersions next() {
    return rules == 1
        ? new ExecutionVersions(2, 1, false)
        : new ExecutionVersions(rules, machineVersion + 1, true);
  }

  /** Returns whether state rules version 3 or later applies. */
  public boolean hasThirdRules() {
    return rules >= 3;
  }

  /** Returns whether state rules version 4 or later applies. */
  public boolean hasFourthRules() {
    return rules >= 4;
  }

  /** Runs a method of the state machine, in which tables and codecs follow these rules. */
  <T, X extends Throwable> T call(ScopedValue.CallableOp<T, X> method) throws X {
    return hasFourthRules() ? method.call() : EarlierRules.call(method);
  }

  /** Returns why a request's format is not valid yet, as the end of a sentence about it. */
  public Optional<String> objectionTo(SignedRequest request) {
    return request.isEthereum() && !hasThirdRules()
        ? Optional.of(
            "is signed by an Ethereum account, which needs state rules version 3, but version "
                + rules
                + " is in force")
        : Optional.empty();
  }

  /** Returns whether a block may have a batch of L1 messages under these versions. */
  public boolean allowsEntries() {
    return rules > 1 && !isMigrating;
  }

  /** Throws unless this release and a machine can execute the blocks after this height. */
  public void requireImplementedBy(StateMachine<?> machine, BlockHeight height) {
    if (rules > GenesisRulesAndMachineVersion.NEWEST) {
      throw new UnsupportedVersionFailure(
          ("The network runs state rules version %s after height %s, but this release of hotshot4j has"
                  + " only versions 1 to %s. The node's state is intact: start it again with a later release")
              .formatted(rules, height, GenesisRulesAndMachineVersion.NEWEST));
    }
    if (machineVersion > machine.machineVersion()) {
      throw new UnsupportedVersionFailure(
          ("The network runs version %s of the state machine after height %s, but this node has"
                  + " version %s. Its state is intact: start it again with version %1$s or later")
              .formatted(machineVersion, height, machine.machineVersion()));
    }
  }

  /** Returns the codec of the results that the commitment covers, if it covers any. */
  @SuppressWarnings("unchecked") // The codec refuses a value of another subtype of R.
  <R> Optional<Codec<R>> resultCodec(StateMachine<R> machine) {
    return hasFourthRules()
        ? machine.resultType(machineVersion).map(type -> (Codec<R>) Codec.of(type))
        : Optional.empty();
  }

  WorkLimits limits(StateMachine<?> machine) {
    return rules == 1 ? WorkMeter.UNLIMITED : machine.workLimits(machineVersion);
  }

  @Override
  public String toString() {
    return "state rules %s, machine version %s%s"
        .formatted(rules, machineVersion, isMigrating ? ", migrating" : "");
  }
}
