package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.internal.exec.BlockRun;
import io.hotshot4j.state.internal.exec.Executed;
import io.hotshot4j.state.internal.exec.Layer;
import io.hotshot4j.state.internal.exec.Slot;
import io.hotshot4j.state.internal.store.Version;
import io.hotshot4j.state.internal.store.Versions;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.state.internal.wire.Envelope;
import io.hotshot4j.state.machine.StateMachine;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Builds and executes blocks, each once, and keeps their layers until a block is decided. */
final class Speculation<R> {
  final Quarantine quarantine = new Quarantine();
  private final StateMachine<R> machine;
  private final Versions versions;
  private final Signatures signatures;
  private final Drafting<R> drafting;
  private final Map<Hash, Layer<R>> byLeaf = new HashMap<>();

  /** Finds this application's data in a header. */
  Function<BlockHeader, Bytes> ownData = BlockHeader::application;

  /** This node's latest draft, which comes back as a proposal. */
  private Drafting.@Nullable Draft<R> draft;

  Speculation(StateMachine<R> machine, Versions versions, Signatures signatures) {
    this.machine = machine;
    this.versions = versions;
    this.signatures = signatures;
    this.drafting = new Drafting<>(signatures, quarantine);
  }

  /** Builds a block from those of the pending requests that can run. */
  BlockDraft build(Slot slot, List<Transaction> pending, BooleanSupplier isTimeUp)
      throws DecodeException {
    Drafting.Draft<R> built = drafting.draft(() -> begin(slot), pending, isTimeUp);
    draft = built;
    return new BlockDraft(built.payload(), built.layer().trie().commitment(), built.skipped());
  }

  /**
   * Returns the state after a block, and keeps it if the header commits to it.
   *
   * @throws DecodeException if the block is invalid
   */
  Layer<R> execute(Block block, Slot slot, Payload payload) throws DecodeException {
    Layer<R> layer = byLeaf.get(block.commitment());
    if (layer != null) {
      return layer;
    }
    Bytes skipped = ownData.apply(block.header());
    Drafting.Draft<R> own = draft;
    layer =
        own != null
                && own.layer().slot().equals(slot)
                && own.payload().equals(payload)
                && own.skipped().equals(skipped)
            ? own.layer()
            : run(slot, payload.transactions(), skipped);
    Hash claimed = block.header().stateCommitment();
    Hash computed = layer.trie().commitment();
    if (computed.equals(claimed)) {
      byLeaf.put(block.commitment(), layer);
    } else {
      quarantine.onMismatch(
          slot.height(),
          layer.executed().stream().map(Executed::request).toList(),
          "the proposer computed " + claimed + " and this node " + computed);
    }
    return layer;
  }

  private Layer<R> run(Slot slot, List<Transaction> requests, Bytes header) throws DecodeException {
    if (header.length() > Envelope.MAX_CALLS / Byte.SIZE) {
      throw new DecodeException("the header skips more calls than a request can have");
    }
    BlockRun<R> run = begin(slot);
    for (int i = 0; i < requests.size(); i++) {
      Envelope request = signatures.open(requests.get(i));
      BitSet skipped =
          i == requests.size() - 1 ? BitSet.valueOf(header.toByteArray()) : new BitSet();
      Optional<String> objection = run.add(request, skipped::get).map(why -> request + " " + why);
      if (objection.isPresent()) {
        quarantine.onMismatch(slot.height(), List.of(request.id()), objection.get());
        throw new DecodeException(objection.get());
      }
    }
    return run.finish();
  }

  private BlockRun<R> begin(Slot slot) {
    Version applied = versions.current();
    Layer<R> parent = byLeaf.get(slot.parent());
    if (parent == null && !slot.parent().equals(applied.leaf())) {
      throw new HotShotException(
          "the block at height %s does not extend the state at height %s in %s"
              .formatted(slot.height(), applied.height(), versions));
    }
    Trie base = parent == null ? applied.trie() : parent.trie();
    return new BlockRun<>(machine, signatures.verifier, base, slot);
  }

  /** Frees the layers that do not descend from the applied block. */
  void prune() {
    Hash applied = versions.current().leaf();
    byLeaf.remove(applied);
    Predicate<Layer<R>> isOrphan =
        layer ->
            !layer.slot().parent().equals(applied) && !byLeaf.containsKey(layer.slot().parent());
    boolean hasRemoved;
    do {
      hasRemoved = byLeaf.values().removeIf(isOrphan);
    } while (hasRemoved);
    if (draft != null && isOrphan.test(draft.layer())) {
      draft = null;
    }
  }

  /** Frees all layers. */
  void clear() {
    byLeaf.clear();
    draft = null;
  }

  int size() {
    return byLeaf.size();
  }
}
