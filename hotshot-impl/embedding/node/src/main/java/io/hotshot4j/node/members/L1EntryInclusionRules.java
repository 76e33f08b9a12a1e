package io.hotshot4j.node.members;

import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.L1Rules;
import io.hotshot4j.l1.L1Source;
import io.hotshot4j.l1.internal.L1Step;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Builds and validates the L1 entries (signed batches of L1 messages) and positions (how far the
 * chain has followed L1) in blocks of {@link ChainFormat#BLOCK_TREE}, as
 * doc/spec/l1.md#l1-in-the-sequencer describes. In the other formats there is no position and no
 * source of entries, so this class changes nothing. Only {@code objectionToSubmitted} and {@code
 * objectionToPending} may be called off the application thread.
 */
final class L1EntryInclusionRules {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(L1EntryInclusionRules.class);

  private static final Optional<String> RESERVED =
      Optional.of(
          "namespace %d is reserved for messages from L1: use another"
              .formatted(L1Entry.NAMESPACE));

  private final Genesis genesis;
  private final Optional<L1Source> source;
  private final L1Rules rules;
  private volatile Optional<L1Position> decided = Optional.empty();
  private boolean hasReported;
  private boolean hasWarned;

  L1EntryInclusionRules(Genesis genesis, Optional<L1Source> source) {
    this.genesis = genesis;
    this.source = source;
    this.rules = new L1Rules(genesis, Ed25519.verifier());
  }

  /**
   * Throws if this node reads L1, and the largest possible batch with the signatures of an epoch's
   * members would not fit in a block.
   */
  void requireCapacity(Membership epoch) {
    if (source.isPresent()) {
      var largest =
          new L1Step.Size(
              ExpandedL1Entry.MAX_TRANSACTIONS, ExpandedL1Entry.maxBytes(epoch.committee().size()));
      L1Step.requireCapacity(epoch.limits(), largest, NodeException::new);
    }
  }

  /**
   * Records how far the decided chain has followed L1, and tells the source of L1 messages if that
   * has changed. Called after each applied block, and after the start or a restore.
   */
  void onDecided(Optional<L1Position> position) {
    if (!hasReported || !position.equals(decided)) {
      hasReported = true;
      decided = position;
      source.ifPresent(it -> it.onDecided(position));
    }
  }

  Optional<String> objectionToSubmitted(Transaction transaction) {
    return source.isPresent() && L1Entry.isIn(transaction)
        ? RESERVED
        : objectionToPending(transaction);
  }

  /**
   * Returns a rejection reason for a pending transaction in the reserved L1 namespace. Until the
   * first batch of L1 messages is decided, such a transaction may still be included.
   */
  Optional<String> objectionToPending(Transaction transaction) {
    return decided.isPresent() && L1Entry.isIn(transaction) ? RESERVED : Optional.empty();
  }

  /**
   * The L1 content and the header prefix that a leader adds to its application's draft.
   *
   * @param rest the context in which the application builds that draft
   */
  record Plan(BuildContext rest, ExpandedL1Entry content, Bytes prefix) {
    BlockDraft complete(BlockDraft draft) {
      return prefix.isEmpty()
          ? draft
          : new BlockDraft(
              content.addedTo(draft.payload()),
              draft.stateCommitment(),
              ChainFormat.concat(prefix, draft.header()));
    }
  }

  /**
   * Chooses the L1 messages for a new block, and the header prefix with its L1 position (how far
   * the chain has followed L1). A block that ends its epoch gets neither; its position is in {@code
   * HeaderPart.Ending}.
   */
  Plan plan(BuildContext context, MembersState parent, boolean ends) {
    boolean mayHaveEntry =
        context.maxTransactions() > 0 && parent.membership().supportsSettlement();
    Optional<L1Entry> entry = source.filter(_ -> mayHaveEntry).flatMap(step(parent, ends)::choose);
    ExpandedL1Entry content = entry.map(ExpandedL1Entry::of).orElse(ExpandedL1Entry.NONE);
    if (entry.isPresent() && !fits(entry.get(), content, context)) {
      entry = Optional.empty();
      content = ExpandedL1Entry.NONE;
    }
    if (entry.isPresent() && genesis.availability().isDispersed()) {
      // Allow no transactions besides those from L1, to keep the payload small: every member must
      // fetch all of it before voting.
      return new Plan(
          content.rest(context, 0), content, entry.get().batch().position().announcingPrefix());
    }
    Optional<L1Position> position = L1Step.after(entry, parent.position());
    return new Plan(
        position.isPresent() ? content.rest(context) : context,
        content,
        position.filter(_ -> !ends).map(L1Position::headerPrefix).orElse(Bytes.EMPTY));
  }

  private static L1Step step(MembersState parent, boolean ends) {
    return new L1Step(parent.position(), parent.membership().committee(), ends);
  }

  /**
   * Returns whether the entry's content fits in the block, and warns once if not. It can fail to
   * fit only if the committee has grown since the node's start.
   */
  private boolean fits(L1Entry entry, ExpandedL1Entry content, BuildContext context) {
    boolean fits = L1Step.Size.of(content.transactions()).fits(context);
    if (!fits && !hasWarned) {
      LOG.get()
          .warn(
              "the L1 batch from message {} does not fit in a block with its {} signatures:"
                  + " reduce the number of members. Its messages wait until then",
              entry.batch().first(),
              entry.signatures().size());
    }
    hasWarned = !fits;
    return fits;
  }

  /**
   * Returns why a block's L1 messages or L1 position (how far the chain has followed L1) are
   * invalid, or empty.
   *
   * @param payload null if the block is validated by its header
   * @param isFallback whether the block repeats its parent's state, and so names no position
   * @param named the position in the header
   */
  Optional<String> objectionTo(
      Block block,
      @Nullable Payload payload,
      MembersState parent,
      boolean isFallback,
      Optional<L1Position> named) {
    if (named.isEmpty() && parent.position().isEmpty()) {
      return Optional.empty();
    }
    if (!parent.membership().supportsSettlement()) {
      return Optional.of("a network with a DA committee needs protocol version 3 to follow L1");
    }
    boolean isDispersed = genesis.availability().isDispersed();
    boolean announces = ChainFormat.BLOCK_TREE.announcesEntry(block.header());
    if (!isDispersed && (announces || payload == null)) {
      return Optional.of(
          "without a DA committee, only the payload shows whether a block has an L1 entry");
    }
    boolean hasEntry =
        isDispersed
            ? announces
            : payload != null && payload.transactions().stream().anyMatch(L1Entry::isIn);
    if (!hasEntry) {
      return isFallback || named.equals(parent.position())
          ? Optional.empty()
          : Optional.of("a block without an L1 entry must name its parent's L1 position");
    }
    // Without the payload, accept the block: its voters had to fetch the payload and validate the
    // L1 messages in it (rule W2 in doc/spec/committee.md).
    return payload == null ? Optional.empty() : objectionToEntry(block, payload, parent, named);
  }

  private Optional<String> objectionToEntry(
      Block block, Payload payload, MembersState parent, Optional<L1Position> named) {
    List<Transaction> entries = payload.transactions().stream().filter(L1Entry::isIn).toList();
    if (entries.isEmpty()) {
      return Optional.of("the header announces an L1 entry, but the payload has none");
    }
    L1Step step = step(parent, block.header().end().isPresent());
    Optional<String> excess = L1Step.objectionToCount(entries.size(), step.endsEpoch());
    if (excess.isPresent()) {
      return excess;
    }
    try {
      L1Entry entry = L1Entry.of(entries.getFirst());
      if (!named.equals(Optional.of(entry.batch().position()))) {
        return Optional.of("the header must name the L1 position after the block's entry");
      }
      return ExpandedL1Entry.of(entry)
          .objectionTo(payload)
          .or(() -> step.objectionTo(entry, rules));
    } catch (DecodeException e) {
      return Optional.of("the L1 entry is malformed: " + e.getMessage());
    }
  }
}
