package io.hotshot4j.query.store;

import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.light.NamespaceTree;
import io.hotshot4j.light.NamespacedTransaction;
import io.hotshot4j.query.BlockArchive;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * An application that orders transactions by namespace and executes nothing. Its state is the
 * Merkle tree over all earlier blocks ({@link BlockTree}). Each header holds that tree's root, so a
 * proof of one block proves every older one. Decided blocks go to a {@link BlockArchive}, which
 * also determines the height at which to resume after a restart. A payload whose namespaces are not
 * in order counts as empty.
 */
public class SequencerApplication implements DispersedApplication {
  private final BlockArchive archive;

  private BlockTree decided = BlockTree.EMPTY;
  private boolean ignoresHeaderData;

  /** Creates the application, which stores decided blocks in {@code archive}. */
  public SequencerApplication(BlockArchive archive) {
    this.archive = archive;
  }

  /** The tree over the blocks below the last one that was given to {@link #onDecide}. */
  final BlockTree decided() {
    return decided;
  }

  /**
   * Stops this application from checking the application data in block headers, so that an
   * application that wraps it can use that field. Otherwise the field must be empty. Call it before
   * the node starts, on all nodes of a network or on none.
   */
  public final SequencerApplication ignoreHeaderData() {
    ignoresHeaderData = true;
    return this;
  }

  /** Replaces the block tree with one that was restored from a snapshot. */
  final void resumeFrom(BlockTree tree) {
    decided = tree;
  }

  @Override
  public void setEpochHistory(EpochHistory epochs) {
    archive.follow(epochs);
  }

  @Override
  public BlockHeight onStart(BlockHeight lastDecided) {
    // The archive may be ahead of the log if that lost unsynced blocks. They are delivered again.
    long height = archive.resumeFrom(lastDecided.value());
    decided = archive.treeBelow(height);
    archive.expect(lastDecided.value());
    return new BlockHeight(height);
  }

  @Override
  public List<BlockHeight> missingPayloads(int limit) {
    return archive.missingPayloads(limit).stream().map(BlockHeight::new).toList();
  }

  @Override
  public Optional<BlockHeight> oldestNeededBlock() {
    return Optional.of(new BlockHeight(archive.neededFrom()));
  }

  @Override
  public Hash commit(Payload payload) {
    return NamespaceTree.of(payload).commitment();
  }

  /**
   * Returns the transaction's namespace as its quota key, so that each namespace has its own share
   * of the mempool. Namespace 0 maps to -1, because the key 0 means no quota.
   */
  @Override
  public long quotaKey(Transaction transaction) {
    long namespace = NamespacedTransaction.namespaceOf(transaction);
    return namespace == 0 ? -1 : namespace;
  }

  @Override
  public Optional<String> objectionTo(Transaction transaction) {
    return NamespacedTransaction.hasNamespace(transaction)
        ? Optional.empty()
        : Optional.of(
            "a transaction must start with an 8-byte namespace, but its length is "
                + transaction.bytes().length());
  }

  @Override
  public CompletionStage<BlockDraft> build(BuildContext context) {
    List<Transaction> grouped = new ArrayList<>(context.pending());
    grouped.removeIf(transaction -> !NamespacedTransaction.hasNamespace(transaction));
    grouped.sort((one, other) ->
        Long.compareUnsigned(
            NamespacedTransaction.namespaceOf(one), NamespacedTransaction.namespaceOf(other)));
    Hash root = treeBelowChild(context.parent().leaf(), context.parentState()).root();
    return CompletableFuture.completedStage(new BlockDraft(Payload.of(grouped), root, Bytes.EMPTY));
  }

  @Override
  public CompletionStage<Verdict> validate(ProposedBlock block) {
    String orderError = NamespaceTree.orderError(block.payload());
    return CompletableFuture.completedStage(
        orderError.isEmpty()
            ? headerVerdict(block.block(), block.parentState())
            : Verdict.reject(orderError));
  }

  @Override
  public CompletionStage<Verdict> validateHeader(Block block, StateRef parentState) {
    return CompletableFuture.completedStage(headerVerdict(block, parentState));
  }

  /** Stores a decided block together with its payload. */
  @Override
  public CompletionStage<@Nullable Void> onDecide(DecidedBlock block) {
    grow(block.block());
    return archive.add(block);
  }

  @Override
  public CompletionStage<@Nullable Void> onDecideHeader(Block block, CommitProof proof) {
    grow(block);
    return archive.addHeader(block, proof);
  }

  /**
   * Returns the payload, or an empty one if its namespaces are out of order. With a DA committee,
   * members can vote on the header alone, so the order may not have been checked.
   */
  @Override
  public Payload effective(Payload payload) {
    return NamespaceTree.orderError(payload).isEmpty() ? payload : Payload.EMPTY;
  }

  @Override
  public CompletionStage<@Nullable Void> onPayload(BlockHeight height, Payload payload) {
    return archive.addPayload(height.value(), payload);
  }

  private void grow(Block block) {
    if (block.height().value() == decided.size() + 1) {
      decided = decided.append(block.leaf().parent());
    }
  }

  /**
   * Validates a block's header without its payload, by checking its application data and its block
   * tree root.
   */
  private Verdict headerVerdict(Block block, StateRef parentState) {
    BlockHeader header = block.header();
    if (!ignoresHeaderData && !header.application().isEmpty()) {
      return Verdict.reject("the header's application data must be empty");
    }
    BlockTree below =
        treeBelow(block.height().value() - 1, parentState).append(block.leaf().parent());
    Hash said = header.stateCommitment();
    // The engine proposes an empty block on an unchanged state for a leader whose build is late.
    boolean unchanged = header.payloadLength() == 0 && said.equals(parentState.commitment());
    if (!said.equals(below.root()) && !unchanged) {
      return Verdict.reject(
          "the block tree root in the header is " + said + ", expected " + below.root());
    }
    return Verdict.accept(new StateRef(said, below));
  }

  private BlockTree treeBelowChild(Leaf parent, StateRef parentState) {
    return treeBelow(parent.height().value(), parentState).append(parent.commitment());
  }

  /**
   * Returns the tree over the blocks below {@code height}, given the state after the block at that
   * height.
   */
  private BlockTree treeBelow(long height, StateRef state) {
    BlockTree tree = state.reference() instanceof BlockTree known ? known : decided;
    if (tree.size() != height) {
      throw new IllegalStateException(
          "the block tree at height " + height + " has the wrong size: " + tree.size());
    }
    return tree;
  }
}
