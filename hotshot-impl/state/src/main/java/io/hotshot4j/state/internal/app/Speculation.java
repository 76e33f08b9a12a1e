package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.internal.exec.BlockRun;
import io.hotshot4j.state.internal.exec.Executed;
import io.hotshot4j.state.internal.exec.JvmFailure;
import io.hotshot4j.state.internal.exec.Layer;
import io.hotshot4j.state.internal.exec.Slot;
import io.hotshot4j.state.internal.store.Version;
import io.hotshot4j.state.internal.store.Versions;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.state.internal.wire.Envelope;
import io.hotshot4j.state.machine.StateMachine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Builds and executes blocks, each once, and keeps their layers until a block is decided. */
final class Speculation<R> {
  /** A leader ends its block once it has written this much, which bounds the layers' memory. */
  private static final long MAX_BYTES_WRITTEN = 8 << 20;

  final Quarantine quarantine = new Quarantine();
  private final StateMachine<R> machine;
  private final Versions versions;
  private final Signatures signatures;
  private final Map<Hash, Layer<R>> byLeaf = new HashMap<>();

  /** This node's latest draft, which comes back as a proposal. */
  private @Nullable Draft<R> draft;

  private record Draft<R>(Payload payload, Layer<R> layer) {}

  Speculation(StateMachine<R> machine, Versions versions, Signatures signatures) {
    this.machine = machine;
    this.versions = versions;
    this.signatures = signatures;
  }

  /** Builds a block from those of the pending requests that can run. */
  BlockDraft build(Slot slot, List<Transaction> pending, BooleanSupplier isTimeUp)
      throws DecodeException {
    BlockRun<R> run = begin(slot);
    List<Transaction> taken = new ArrayList<>();
    for (Transaction each : pending) {
      Envelope request = signatures.open(each);
      try {
        if (quarantine.admits(request, slot.height()) && run.add(request).isEmpty()) {
          taken.add(each);
          quarantine.onProposed(request);
        }
      } catch (JvmFailure e) {
        quarantine.onFailure(request, e);
        run = run(slot, taken); // The failure may have interrupted a write.
      }
      if (!taken.isEmpty()
          && (run.bytesWritten() >= MAX_BYTES_WRITTEN || isTimeUp.getAsBoolean())) {
        break;
      }
    }
    Draft<R> built = new Draft<>(Payload.of(taken), run.finish());
    draft = built;
    return new BlockDraft(built.payload(), built.layer().trie().commitment(), Bytes.EMPTY);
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
    if (!block.header().application().isEmpty()) {
      throw new DecodeException("the header's application data must be empty");
    }
    Draft<R> own = draft;
    boolean isOwn = own != null && own.layer().slot().equals(slot) && own.payload().equals(payload);
    layer = own != null && isOwn ? own.layer() : run(slot, payload.transactions()).finish();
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

  private BlockRun<R> run(Slot slot, List<Transaction> requests) throws DecodeException {
    BlockRun<R> run = begin(slot);
    for (Transaction each : requests) {
      Envelope request = signatures.open(each);
      Optional<String> objection = run.add(request).map(why -> request + " " + why);
      if (objection.isPresent()) {
        quarantine.onMismatch(slot.height(), List.of(request.id()), objection.get());
        throw new DecodeException(objection.get());
      }
    }
    return run;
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
