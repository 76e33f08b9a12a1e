package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.state.internal.exec.BlockExecutor;
import io.hotshot4j.state.internal.store.BackendException;
import io.hotshot4j.state.internal.store.VersionedStore;
import io.hotshot4j.state.internal.trie.SubtreeRef;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.state.internal.trie.TrieNodeLoader;
import io.hotshot4j.state.machine.StateMachine;
import java.util.List;

/**
 * Computes the initial state with the state machine's {@code genesis} method and stores it in
 * parts, so that it need not fit in the heap. A stored state at height 0 is always recomputed after
 * a restart, so a crash between two parts does no harm.
 */
final class InitialStateBuilder {
  /**
   * The bytes of writes after which a part of the initial state is stored. A part takes about 10
   * times its size on the heap while it is stored.
   */
  static final long PART_BYTES = Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 64);

  private final StateMachine<?> machine;
  private final Verifier keys;
  private final Genesis genesis;
  private final VersionedStore versions;
  private final long partBytes;
  private boolean hasPart;
  private boolean isComplete;

  InitialStateBuilder(
      StateMachine<?> machine,
      Verifier keys,
      Genesis genesis,
      VersionedStore versions,
      long partBytes) {
    this.machine = machine;
    this.keys = keys;
    this.genesis = genesis;
    this.versions = versions;
    this.partBytes = partBytes;
  }

  boolean isMissing() {
    return !isComplete && versions.current().height().equals(BlockHeight.GENESIS);
  }

  /**
   * Computes and stores the initial state if it is missing. Call it on the thread that writes the
   * state.
   */
  void create() {
    if (isMissing()) {
      InitialStatePeerCheck.requireDeclared(genesis, compute().commitment());
      isComplete = true;
    }
  }

  private Trie compute() {
    hasPart = false;
    try {
      TrieNodeLoader nodes = versions.current().trie().nodes();
      return BlockExecutor.genesis(machine, keys, genesis, nodes, partBytes, this::store);
    } catch (BackendException e) {
      throw e;
    } catch (RuntimeException e) {
      // Failure policy: the node does not start.
      throw new HotShotException("The state machine's genesis failed at height 0: " + e, e);
    }
  }

  private void store(Trie trie, List<SubtreeRef> replaced) {
    if (hasPart) {
      versions.amend(trie, replaced);
    } else {
      versions.replace(genesis.block(), trie);
    }
    hasPart = true;
  }
}
