package io.hotshot4j.support.internal.chain;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Screening;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.app.VoteContext;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.ProposerSchedule;
import io.hotshot4j.api.types.Transaction;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A base for wrappers of an application. It forwards every call, so that a default method of the
 * interface cannot hide the wrapped application's override.
 */
public abstract class ForwardingApplication implements Application {
  private final Application inner;

  /** Wraps an application. */
  protected ForwardingApplication(Application inner) {
    this.inner = inner;
  }

  @Override
  public void setProposerSchedule(ProposerSchedule proposers) {
    inner.setProposerSchedule(proposers);
  }

  @Override
  public void setEpochHistory(EpochHistory epochs) {
    inner.setEpochHistory(epochs);
  }

  @Override
  public Optional<Committee> committee(StateRef after) {
    return inner.committee(after);
  }

  @Override
  public Optional<BlockLimits> limits(StateRef after) {
    return inner.limits(after);
  }

  @Override
  public BlockHeight onStart(BlockHeight lastDecided) {
    return inner.onStart(lastDecided);
  }

  @Override
  public Optional<Hash> stateCommitmentAtStart() {
    return inner.stateCommitmentAtStart();
  }

  @Override
  public Optional<String> unreadyReason() {
    return inner.unreadyReason();
  }

  @Override
  public Optional<BlockHeight> durableHeight() {
    return inner.durableHeight();
  }

  @Override
  public Optional<BlockHeight> oldestNeededBlock() {
    return inner.oldestNeededBlock();
  }

  @Override
  public Hash commit(Payload payload) {
    return inner.commit(payload);
  }

  @Override
  public long quotaKey(Transaction transaction) {
    return inner.quotaKey(transaction);
  }

  @Override
  public Optional<String> objectionTo(Transaction transaction) {
    return inner.objectionTo(transaction);
  }

  @Override
  public Optional<String> objectionToPending(Transaction transaction) {
    return inner.objectionToPending(transaction);
  }

  @Override
  public Optional<Screening> screening() {
    return inner.screening();
  }

  @Override
  public CompletionStage<BlockDraft> build(BuildContext context, BlockStamp stamp) {
    return inner.build(context, stamp);
  }

  @Override
  public CompletionStage<BlockDraft> build(BuildContext context) {
    return inner.build(context);
  }

  @Override
  public CompletionStage<Verdict> validate(ProposedBlock block) {
    return inner.validate(block);
  }

  @Override
  public CompletionStage<Verdict> validateForVote(ProposedBlock block, VoteContext vote) {
    return inner.validateForVote(block, vote);
  }

  @Override
  public Optional<Duration> validationSpread() {
    return inner.validationSpread();
  }

  @Override
  public CompletionStage<Void> onDecide(DecidedBlock block) {
    return inner.onDecide(block);
  }
}
