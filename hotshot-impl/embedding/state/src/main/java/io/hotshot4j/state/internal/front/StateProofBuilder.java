package io.hotshot4j.state.internal.front;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.light.CertifiedStateProof;
import io.hotshot4j.light.StateProof;
import io.hotshot4j.state.internal.exec.StateKeyProofFactory;
import io.hotshot4j.state.internal.store.DecidedHeader;
import io.hotshot4j.state.internal.store.VersionedStore;
import io.hotshot4j.state.internal.trie.Trie;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** Builds the proof of a key in one version of the state, for a client with only the genesis. */
record StateProofBuilder(VersionedStore.Pin pin, HotShotNode engine) {
  /** Signals that this version cannot be proved, although a later one can. */
  static final class Unprovable extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Unprovable(String why) {
      super(why, null, false, false);
    }
  }

  /**
   * Returns the proof of a key's value, with the chain of epoch-end proofs from which a client
   * learns the committee. The chain starts at the client's {@code known} epoch, or earlier if the
   * proved block is hash-linked to the end of an earlier epoch.
   */
  CertifiedStateProof prove(Bytes key, Epoch known) {
    long height = pin.version().height().value();
    DecidedHeader decidedHeader = decision(height);
    // Use the epoch of the applied state: a node that is catching up knows later epoch ends, but
    // lacks the leaves that link to them.
    Membership current = engine.epochs().at(pin.latest().height().next());
    long lastEnd = current.root().height().value();
    Epoch needed = height > lastEnd ? current.epoch() : current.root().leaf().epoch();
    long from = Math.max(Epoch.FIRST.value(), Math.min(known.value(), needed.value()));
    List<EpochEnd> ends =
        engine.epochs().ends(new Epoch(from), Math.toIntExact(current.epoch().value() - from));
    Optional<CommitProof> finality =
        Optional.of(decidedHeader.proof()).filter(_ -> height > lastEnd);
    if (finality.isPresent() && !finality.get().fits(decidedHeader.block())) {
      throw new Unprovable("its block has no commit proof of its own");
    }
    List<Leaf> links =
        LongStream.range(height + 1, lastEnd)
            .mapToObj(at -> pin.leaf(at).orElseGet(() -> decision(at).block().leaf()))
            .toList();
    StateProof state = StateKeyProofFactory.of(pin.version().trie(), key);
    return new CertifiedStateProof(ends, decidedHeader.block(), finality, links, state);
  }

  Block block() {
    return decision(pin.version().height().value()).block();
  }

  Trie state() {
    return pin.version().trie();
  }

  /**
   * Returns the decided block and commit proof at a height, from the state's history or else from
   * the engine. The state lacks them for the heights at which this node started or restored it.
   */
  private DecidedHeader decision(long height) {
    if (height == 0) {
      throw new Unprovable("no header commits to the state before the first block");
    }
    return pin.decision(height)
        .or(() -> engine.decided(new BlockHeight(height)).map(DecidedHeader::of))
        .orElseThrow(
            () -> new Unprovable("this node has pruned or skipped the block at height " + height));
  }
}
