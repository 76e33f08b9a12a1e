package io.hotshot4j.runtime.internal.start;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.runtime.internal.application.ApplicationDivergenceCheck;
import io.hotshot4j.runtime.internal.application.PossiblyAppliedBlocks;
import io.hotshot4j.runtime.internal.application.TimeLimitedDecidedBlockValidator;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.lane.Lane;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.support.internal.text.FailureText;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Compares the application's state with the stored chain. On the thread that starts the node. */
public record StartupAppStateChainCheck(NodeContext node, BlockLogReader log) {

  /**
   * Checks the application's state commitment against the stored chain, and returns the
   * configuration for checking later blocks for divergence.
   *
   * @param applied the height at which the application resumes
   * @param known the commitment, if the application has already reported it
   * @param isDatabaseEmpty whether it resumes at height 0 on a database that has reported no state
   * @throws DivergenceException if the application reports the commitment to another state
   * @throws HotShotException if it has no state although the genesis declares one
   */
  public ApplicationDivergenceCheck.Setting run(
      BlockHeight applied, Optional<Hash> known, boolean isDatabaseEmpty, Lane applicationLane) {
    CompletableFuture<Optional<Hash>> asked =
        CompletableFuture.supplyAsync(
            () -> known.or(node.components().application()::stateCommitmentAtStart),
            applicationLane::execute);
    Optional<Hash> state =
        node.await(asked, "The node cannot start without the commitment of its state");
    if (state.isEmpty() && isDatabaseEmpty) {
      requireNoInitialState();
    }
    PossiblyAppliedBlocks appliedRange =
        state.flatMap(reported -> verify(applied, reported)).orElseGet(this::unverified);
    TimeLimitedDecidedBlockValidator validations =
        new TimeLimitedDecidedBlockValidator(node.scheduling(), node::fail);
    node.onClose(validations::close);
    return new ApplicationDivergenceCheck.Setting(
        node.isMember(),
        node.components().genesis().initialState(),
        appliedRange,
        this::block,
        validations,
        node.reporter()::trouble,
        node::fail);
  }

  /**
   * Throws if the genesis declares a state: members on empty databases could decide a wrong one.
   */
  private void requireNoInitialState() {
    Hash expected = node.components().genesis().initialState();
    if (!expected.equals(Hash.ZERO)) {
      throw new HotShotException(
          ("The genesis declares the initial state %s, but the application's durableState reports"
                  + " none. Check the path of its database. Load the agreed state and report it at"
                  + " height 0, or use a copy of another node's database%s")
              .formatted(
                  expected,
                  node.components().supportsSnapshots()
                      ? ". A node with empty storage can also start from a snapshot, once a member"
                          + " that has one is reachable"
                      : ""));
    }
  }

  /** Throws unless a state at height 0 is the one that the genesis declares, if it declares one. */
  static void requireInitialState(Genesis genesis, Hash reported) {
    Hash expected = genesis.initialState();
    if (!expected.equals(Hash.ZERO) && !expected.equals(reported)) {
      throw new DivergenceException(
          ("The application's state does not belong to this chain: it starts with the state"
                  + " commitment %s, but the genesis has %s. Start it from the state that the members"
                  + " have agreed on; for a moved chain, that is the state after the last old block")
              .formatted(reported, expected),
          BlockHeight.GENESIS,
          expected,
          Optional.of(reported));
    }
  }

  /**
   * Compares the application's reported state commitment with the chain's, and returns where the
   * application resumes. Returns empty if there is nothing to compare with, and throws if they
   * differ.
   */
  private Optional<PossiblyAppliedBlocks> verify(BlockHeight applied, Hash reported) {
    // Also accepts the state after the next block: after a crash, an application may have applied
    // one block more than it reports (application rule A4).
    BlockHeight next = applied.next();
    Optional<Hash> after = commitment(next);
    if (after.equals(Optional.of(reported))) {
      return Optional.of(PossiblyAppliedBlocks.verified(next));
    }
    Optional<Hash> expected = commitment(applied);
    if (expected.equals(Optional.of(reported))) {
      return Optional.of(PossiblyAppliedBlocks.verified(applied));
    }
    boolean undeclared =
        applied.equals(BlockHeight.GENESIS) && expected.equals(Optional.of(Hash.ZERO));
    boolean nextUnreadable = after.isEmpty() && log.lastDecided().isAfter(applied);
    if (expected.isEmpty() || undeclared || nextUnreadable) {
      return Optional.empty();
    }
    throw new DivergenceException(
        ("The application's state does not belong to this chain: it resumes at height %s with"
                + " state commitment %s, but the chain has %s at that height. %s")
            .formatted(
                applied, reported, expected.get(), FailureText.divergenceAdvice(applied.value())),
        applied,
        expected.get(),
        Optional.of(reported));
  }

  private PossiblyAppliedBlocks unverified() {
    BlockHeight stored = log.lastDecided();
    return stored.equals(BlockHeight.GENESIS) || node.start().hasLostRecord()
        ? PossiblyAppliedBlocks.onReplacedStorage(stored, node.scheduling().wallMillis())
        : PossiblyAppliedBlocks.onIntactStorage(stored);
  }

  private Optional<Hash> commitment(BlockHeight height) {
    return block(height).map(block -> block.header().stateCommitment());
  }

  /** Returns a decided block, unless it is pruned or unreadable. Any thread. */
  private Optional<Block> block(BlockHeight height) {
    if (height.equals(BlockHeight.GENESIS)) {
      return Optional.of(node.components().genesis().block());
    }
    Block last = log.last();
    if (!last.height().isAfter(height)) {
      return Optional.of(last).filter(block -> block.height().equals(height));
    }
    // An unreadable block is not an error here: the application's state is then checked against the
    // next block instead.
    return log.readable(height).map(stored -> stored.record().block());
  }
}
