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
import io.hotshot4j.state.internal.exec.BlockContext;
import io.hotshot4j.state.internal.exec.BlockExecutor;
import io.hotshot4j.state.internal.exec.ExecutedRequest;
import io.hotshot4j.state.internal.exec.SpeculativeState;
import io.hotshot4j.state.internal.store.StateVersion;
import io.hotshot4j.state.internal.store.VersionedStore;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.state.internal.wire.L1EntryCodec;
import io.hotshot4j.state.internal.wire.RulesUpgradeCodec;
import io.hotshot4j.state.internal.wire.SignedRequest;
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
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds and executes undecided blocks, each only once, and keeps the resulting states (layers)
 * until a block is decided.
 */
final class SpeculativeExecutor<R> {
  /** Begins the execution of a block on its parent's state. */
  interface RunFactory<R> {
    BlockExecutor<R> begin(Trie parent, BlockContext blockContext, BooleanSupplier interrupts);
  }

  private final RunFactory<R> runs;
  private final RequestQuarantine quarantine;
  private final L1EntrySelector l1;
  private final RulesUpgradeProposer upgradeProposer;
  private final VersionedStore versions;
  private final RequestSignatureCache signatures;
  private final BlockAssembler<R> assembler;
  private final RequestAdmission admission;
  private final LongSupplier nanoTime;
  private final Map<Hash, SpeculativeState<R>> byLeaf = new HashMap<>();

  /**
   * The block that this node has built last. It is kept so that validating the node's own proposal
   * need not execute it again.
   */
  private BlockAssembler.@Nullable Draft<R> draft;

  SpeculativeExecutor(
      RunFactory<R> runs,
      VersionedStore versions,
      RequestSignatureCache signatures,
      RequestAdmission requestAdmission,
      RequestQuarantine quarantine,
      L1EntrySelector l1,
      RulesUpgradeProposer upgradeProposer,
      LongSupplier nanoTime) {
    this.runs = runs;
    this.versions = versions;
    this.signatures = signatures;
    this.quarantine = quarantine;
    this.l1 = l1;
    this.upgradeProposer = upgradeProposer;
    this.admission = requestAdmission;
    this.nanoTime = nanoTime;
    this.assembler = new BlockAssembler<>(requestAdmission, quarantine, l1, nanoTime);
  }

  /** Builds a block from those of the pending requests that can run. */
  BlockDraft build(BlockContext blockContext, BuildContext context, boolean endsEpoch)
      throws DecodeException {
    Supplier<Optional<L1Entry>> entries =
        () -> l1.offer(blockContext, parentOf(blockContext), endsEpoch, context);
    OptionalInt rules = upgradeProposer.offer(blockContext, parentOf(blockContext), context);
    BlockAssembler.Draft<R> built =
        rules.isPresent()
            ? new BlockAssembler.Draft<>(
                RulesUpgradeCodec.encode(rules.getAsInt()),
                Bytes.EMPTY,
                switchRules(blockContext, rules.getAsInt(), Bytes.EMPTY, true))
            : assembler.draft(
                blockContext, interrupts -> begin(blockContext, interrupts), entries, context);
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
  SpeculativeState<R> execute(
      Block block,
      BlockContext blockContext,
      Payload payload,
      Function<BlockHeader, Bytes> ownData,
      @Nullable ValidationBudget budget)
      throws DecodeException {
    SpeculativeState<R> layer = byLeaf.get(block.commitment());
    if (layer != null) {
      return layer;
    }
    Optional<L1Entry> entry = L1EntryCodec.entry(payload.transactions());
    Optional<String> excess =
        L1Step.objectionToCount(entry.isPresent() ? 1 : 0, block.header().end().isPresent());
    if (excess.isPresent()) {
      throw new DecodeException(excess.get());
    }
    Bytes skipped = ownData.apply(block.header());
    BlockAssembler.Draft<R> own = draft;
    OptionalInt rules = RulesUpgradeCodec.rules(payload.transactions());
    if (own != null
        && own.layer().slot().equals(blockContext)
        && own.payload().equals(payload)
        && own.skipped().equals(skipped)) {
      layer = own.layer();
    } else if (rules.isPresent()) {
      layer = switchRules(blockContext, rules.getAsInt(), skipped, budget != null);
    } else {
      layer =
          run(blockContext, entry, L1EntryCodec.requests(payload.transactions()), skipped, budget);
    }
    Hash claimed = block.header().stateCommitment();
    Hash computed = layer.trie().commitment();
    if (computed.equals(claimed)) {
      byLeaf.put(block.commitment(), layer);
    } else {
      quarantine.onMismatch(
          blockContext.height(),
          layer.executed().stream().map(ExecutedRequest::request).toList(),
          "the proposer computed " + claimed + " and this node " + computed);
    }
    return layer;
  }

  /**
   * Executes a proposal's messages and requests once more, for a report, and changes nothing. Like
   * a voter, it begins no call beyond the block's work limit.
   */
  SpeculativeState<R> repeat(
      Block block, BlockContext blockContext, Payload payload, Function<BlockHeader, Bytes> ownData)
      throws DecodeException {
    BitSet skipped = BitSet.valueOf(ownData.apply(block.header()).toByteArray());
    List<Transaction> requests = L1EntryCodec.requests(payload.transactions());
    BlockExecutor<R> run = begin(blockContext, () -> false);
    Optional<String> objection = L1EntryCodec.entry(payload.transactions()).flatMap(run::deliver);
    for (int i = 0; objection.isEmpty() && i < requests.size(); i++) {
      IntPredicate skips = i == requests.size() - 1 ? skipped::get : _ -> false;
      SignedRequest request = signatures.open(requests.get(i));
      objection =
          run.isOverLimit() && !request.calls().isEmpty()
              ? Optional.of(request + " exceeds the block's work limit")
              : run.add(request, call -> skips.test(call) || run.isOverLimit());
    }
    if (objection.isPresent()) {
      throw new DecodeException(objection.get());
    }
    return run.finish();
  }

  private SpeculativeState<R> switchRules(
      BlockContext blockContext, int rules, Bytes header, boolean isProposal)
      throws DecodeException {
    if (!header.isEmpty()) {
      throw new DecodeException("a block that switches the state rules has no calls to skip");
    }
    if (isProposal) {
      quarantine.onProposing(blockContext);
      return switchRules(blockContext, rules);
    }
    quarantine.onExecuting(blockContext);
    return StackOverflowRetry.ifNeeded(() -> switchRules(blockContext, rules));
  }

  private SpeculativeState<R> switchRules(BlockContext blockContext, int rules)
      throws DecodeException {
    BlockExecutor<R> run = begin(blockContext, () -> false);
    Optional<String> objection = run.switchRules(rules);
    if (objection.isPresent()) {
      throw new DecodeException(objection.get());
    }
    return run.finish();
  }

  private SpeculativeState<R> run(
      BlockContext blockContext,
      Optional<L1Entry> entry,
      List<Transaction> payload,
      Bytes header,
      @Nullable ValidationBudget budget)
      throws DecodeException {
    if (header.length() > SignedRequest.MAX_CALLS / Byte.SIZE) {
      throw new DecodeException("the header skips more calls than a request can have");
    }
    BitSet skipped = BitSet.valueOf(header.toByteArray());
    if (budget == null) {
      quarantine.onExecuting(blockContext);
      List<SignedRequest> requests = open(payload, _ -> {});
      // Only an execution without a vote is retried on a larger stack. Building and voting keep the
      // normal stack, which bounds the call depth of a certified block.
      return StackOverflowRetry.ifNeeded(() -> run(blockContext, entry, requests, skipped, null));
    }
    quarantine.onProposing(blockContext);
    List<SignedRequest> requests = open(payload, budget::beforeRequest);
    ProposedBlockSummary attempt =
        new ProposedBlockSummary(
            blockContext, ProposedBlockSummary.hasMessages(entry), requests, skipped, false);
    quarantine.onAttempt(attempt);
    if (quarantine.hasHonestLeader(attempt)) {
      budget.onProvenCall();
    }
    return run(blockContext, entry, requests, skipped, budget);
  }

  private List<SignedRequest> open(List<Transaction> payload, IntConsumer beforeRequest)
      throws DecodeException {
    List<SignedRequest> requests = new ArrayList<>(payload.size());
    for (Transaction each : payload) {
      beforeRequest.accept(requests.size());
      requests.add(signatures.open(each));
    }
    return requests;
  }

  private SpeculativeState<R> run(
      BlockContext blockContext,
      Optional<L1Entry> entry,
      List<SignedRequest> requests,
      BitSet skippedOfLast,
      @Nullable ValidationBudget budget)
      throws DecodeException {
    BlockExecutor<R> run = begin(blockContext, () -> budget != null && budget.interrupts());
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
      SignedRequest request = requests.get(i);
      IntPredicate skips = i == requests.size() - 1 ? skippedOfLast::get : _ -> false;
      Optional<String> objection =
          budget == null ? run.add(request, skips) : budget.add(run, i, request, skips);
      if (objection.isPresent()) {
        String why = request + " " + objection.get();
        quarantine.onMismatch(blockContext.height(), List.of(request.id()), why);
        throw new DecodeException(why);
      }
    }
    assembler.onExecuted(blockContext, run, requests, nanoTime.getAsLong() - startNanos);
    return run.finish();
  }

  private BlockExecutor<R> begin(BlockContext blockContext, BooleanSupplier interrupts) {
    return runs.begin(parentOf(blockContext), blockContext, interrupts)
        .hashingOn(admission.blockWorkers());
  }

  private Trie parentOf(BlockContext blockContext) {
    StateVersion applied = versions.current();
    SpeculativeState<R> parent = byLeaf.get(blockContext.parent());
    if (parent == null && !blockContext.parent().equals(applied.leaf())) {
      throw new HotShotException(
          "the block at height %s does not extend the state at height %s in %s"
              .formatted(blockContext.height(), applied.height(), versions));
    }
    return parent == null ? applied.trie() : parent.trie();
  }

  /** Discards the speculative states of blocks that do not descend from the last applied block. */
  void prune() {
    quarantine.onDecided();
    Hash applied = versions.current().leaf();
    admission.changes().onWritten(Objects.requireNonNull(byLeaf.remove(applied)).writes().keySet());
    Predicate<SpeculativeState<R>> isOrphan =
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

  /** Discards the speculative states of all undecided blocks. */
  void clear() {
    quarantine.onDecided();
    admission.changes().onReplaced();
    byLeaf.clear();
    draft = null;
  }

  int size() {
    return byLeaf.size();
  }
}
