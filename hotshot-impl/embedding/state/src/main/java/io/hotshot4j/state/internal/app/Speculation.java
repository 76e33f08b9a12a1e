package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.internal.L1Step;
import io.hotshot4j.state.internal.exec.BlockRun;
import io.hotshot4j.state.internal.exec.Executed;
import io.hotshot4j.state.internal.exec.KeyChanges;
import io.hotshot4j.state.internal.exec.Layer;
import io.hotshot4j.state.internal.exec.Slot;
import io.hotshot4j.state.internal.store.Version;
import io.hotshot4j.state.internal.store.Versions;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.state.internal.wire.EntryForm;
import io.hotshot4j.state.internal.wire.Envelope;
import io.hotshot4j.state.internal.wire.SwitchForm;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds and executes undecided blocks, each only once, and keeps the resulting states (layers)
 * until a block is decided.
 */
final class Speculation<R> {
  /** Begins the execution of a block on its parent's state. */
  interface RunFactory<R> {
    BlockRun<R> begin(Trie parent, Slot slot, BooleanSupplier interrupts);
  }

  private final RunFactory<R> runs;
  private final Quarantine quarantine;
  private final L1Entries l1;
  private final Switches switches;
  private final Versions versions;
  private final Signatures signatures;
  private final BlockAssembler<R> assembler;
  private final KeyChanges changes;
  private final LongSupplier nanoTime;
  private final Map<Hash, Layer<R>> byLeaf = new HashMap<>();

  /** This node's latest draft, which comes back as a proposal. */
  private BlockAssembler.@Nullable Draft<R> draft;

  Speculation(
      RunFactory<R> runs,
      Versions versions,
      Signatures signatures,
      Admissions admissions,
      Quarantine quarantine,
      L1Entries l1,
      Switches switches,
      LongSupplier nanoTime) {
    this.runs = runs;
    this.versions = versions;
    this.signatures = signatures;
    this.quarantine = quarantine;
    this.l1 = l1;
    this.switches = switches;
    this.changes = admissions.changes();
    this.nanoTime = nanoTime;
    this.assembler = new BlockAssembler<>(signatures, admissions, quarantine, l1, nanoTime);
  }

  /** Builds a block from those of the pending requests that can run. */
  BlockDraft build(Slot slot, BuildContext context, boolean endsEpoch) throws DecodeException {
    Supplier<Optional<L1Entry>> entries = () -> l1.offer(slot, parentOf(slot), endsEpoch, context);
    OptionalInt rules = switches.offer(slot, parentOf(slot), context);
    BlockAssembler.Draft<R> built =
        rules.isPresent()
            ? new BlockAssembler.Draft<>(
                SwitchForm.encode(rules.getAsInt()),
                Bytes.EMPTY,
                switchRules(slot, rules.getAsInt(), Bytes.EMPTY, true))
            : assembler.draft(slot, interrupts -> begin(slot, interrupts), entries, context);
    draft = built;
    return new BlockDraft(built.payload(), built.layer().trie().commitment(), built.skipped());
  }

  /**
   * Returns the state after a block, and keeps it if the header commits to it.
   *
   * @param ownData finds this application's data in a header
   * @param budget the time for a vote; null for a block that must run to the end
   * @throws DecodeException if the block is invalid
   */
  Layer<R> execute(
      Block block,
      Slot slot,
      Payload payload,
      Function<BlockHeader, Bytes> ownData,
      @Nullable ValidationBudget budget)
      throws DecodeException {
    Layer<R> layer = byLeaf.get(block.commitment());
    if (layer != null) {
      return layer;
    }
    Optional<L1Entry> entry = EntryForm.entry(payload.transactions());
    Optional<String> excess =
        L1Step.objectionToCount(entry.isPresent() ? 1 : 0, block.header().end().isPresent());
    if (excess.isPresent()) {
      throw new DecodeException(excess.get());
    }
    Bytes skipped = ownData.apply(block.header());
    BlockAssembler.Draft<R> own = draft;
    OptionalInt rules = SwitchForm.rules(payload.transactions());
    if (own != null
        && own.layer().slot().equals(slot)
        && own.payload().equals(payload)
        && own.skipped().equals(skipped)) {
      layer = own.layer();
    } else if (rules.isPresent()) {
      layer = switchRules(slot, rules.getAsInt(), skipped, budget != null);
    } else {
      layer = run(slot, entry, EntryForm.requests(payload.transactions()), skipped, budget);
    }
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

  private Layer<R> switchRules(Slot slot, int rules, Bytes header, boolean isProposal)
      throws DecodeException {
    if (!header.isEmpty()) {
      throw new DecodeException("a block that switches the state rules has no calls to skip");
    }
    if (isProposal) {
      quarantine.onProposing(slot);
      return switchRules(slot, rules);
    }
    quarantine.onExecuting(slot);
    return LargeStack.ifNeeded(() -> switchRules(slot, rules));
  }

  private Layer<R> switchRules(Slot slot, int rules) throws DecodeException {
    BlockRun<R> run = begin(slot, () -> false);
    Optional<String> objection = run.switchRules(rules);
    if (objection.isPresent()) {
      throw new DecodeException(objection.get());
    }
    return run.finish();
  }

  private Layer<R> run(
      Slot slot,
      Optional<L1Entry> entry,
      List<Transaction> payload,
      Bytes header,
      @Nullable ValidationBudget budget)
      throws DecodeException {
    if (header.length() > Envelope.MAX_CALLS / Byte.SIZE) {
      throw new DecodeException("the header skips more calls than a request can have");
    }
    BitSet skipped = BitSet.valueOf(header.toByteArray());
    if (budget != null) {
      return run(slot, entry, openForVote(slot, entry, payload, skipped, budget), skipped, budget);
    }
    quarantine.onExecuting(slot);
    List<Envelope> requests = new ArrayList<>(payload.size());
    for (Transaction each : payload) {
      requests.add(signatures.open(each));
    }
    // Only an execution without a vote is retried on a larger stack. Building and voting keep the
    // normal stack, which bounds the call depth of a certified block.
    return LargeStack.ifNeeded(() -> run(slot, entry, requests, skipped, null));
  }

  private List<Envelope> openForVote(
      Slot slot,
      Optional<L1Entry> entry,
      List<Transaction> payload,
      BitSet skipped,
      ValidationBudget budget)
      throws DecodeException {
    quarantine.onProposing(slot);
    List<Envelope> requests = new ArrayList<>(payload.size());
    for (Transaction each : payload) {
      budget.beforeRequest(requests.size());
      requests.add(signatures.open(each));
    }
    Attempt attempt = new Attempt(slot, Attempt.hasMessages(entry), requests, skipped, false);
    quarantine.onAttempt(attempt);
    if (quarantine.hasHonestLeader(attempt)) {
      budget.onProvenCall();
    }
    return requests;
  }

  private Layer<R> run(
      Slot slot,
      Optional<L1Entry> entry,
      List<Envelope> requests,
      BitSet skippedOfLast,
      @Nullable ValidationBudget budget)
      throws DecodeException {
    BlockRun<R> run = begin(slot, () -> budget != null && budget.interrupts());
    Supplier<Optional<String>> beginning =
        () -> {
          run.begin();
          return entry.flatMap(run::deliver);
        };
    Optional<String> invalid = budget == null ? beginning.get() : budget.untimed(beginning);
    if (invalid.isPresent()) {
      throw new DecodeException(invalid.get());
    }
    long startNanos = nanoTime.getAsLong();
    for (int i = 0; i < requests.size(); i++) {
      Envelope request = requests.get(i);
      IntPredicate skips = i == requests.size() - 1 ? skippedOfLast::get : call -> false;
      Optional<String> objection =
          budget == null ? run.add(request, skips) : budget.add(run, i, request, skips);
      if (objection.isPresent()) {
        String why = request + " " + objection.get();
        quarantine.onMismatch(slot.height(), List.of(request.id()), why);
        throw new DecodeException(why);
      }
    }
    assembler.onExecuted(slot, run, requests, nanoTime.getAsLong() - startNanos);
    return run.finish();
  }

  private BlockRun<R> begin(Slot slot, BooleanSupplier interrupts) {
    return runs.begin(parentOf(slot), slot, interrupts);
  }

  private Trie parentOf(Slot slot) {
    Version applied = versions.current();
    Layer<R> parent = byLeaf.get(slot.parent());
    if (parent == null && !slot.parent().equals(applied.leaf())) {
      throw new HotShotException(
          "the block at height %s does not extend the state at height %s in %s"
              .formatted(slot.height(), applied.height(), versions));
    }
    return parent == null ? applied.trie() : parent.trie();
  }

  /** Frees the layers that do not descend from the applied block. */
  void prune() {
    quarantine.onDecided();
    Hash applied = versions.current().leaf();
    changes.onWritten(Objects.requireNonNull(byLeaf.remove(applied)).writes().keySet());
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
    quarantine.onDecided();
    changes.onReplaced();
    byLeaf.clear();
    draft = null;
  }

  int size() {
    return byLeaf.size();
  }
}
