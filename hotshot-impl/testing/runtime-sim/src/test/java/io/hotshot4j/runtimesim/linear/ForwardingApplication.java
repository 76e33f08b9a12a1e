package io.hotshot4j.runtimesim.linear;

import io.hotshot4j.api.app.Screening;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.internal.app.StateApplication;
import io.hotshot4j.state.internal.wire.SignedRequest;
import java.time.Duration;
import java.util.Optional;

/** Passes on the calls that honest and Byzantine nodes treat alike. */
abstract class ForwardingApplication implements StreamingSnapshotApplication {
  final StateApplication<Long> real;

  ForwardingApplication(StateApplication<Long> real) {
    this.real = real;
  }

  static SignedRequest open(Transaction request) {
    try {
      return SignedRequest.decode(request);
    } catch (DecodeException e) {
      throw new IllegalArgumentException(e);
    }
  }

  @Override
  public void setEpochHistory(EpochHistory epochs) {
    real.setEpochHistory(epochs);
  }

  @Override
  public Optional<Committee> committee(StateRef after) {
    return real.committee(after);
  }

  @Override
  public Optional<BlockLimits> limits(StateRef after) {
    return real.limits(after);
  }

  @Override
  public BlockHeight onStart(BlockHeight lastDecided) {
    return real.onStart(lastDecided);
  }

  @Override
  public Optional<Hash> stateCommitmentAtStart() {
    return real.stateCommitmentAtStart();
  }

  @Override
  public long quotaKey(Transaction transaction) {
    return real.quotaKey(transaction);
  }

  @Override
  public Optional<String> objectionTo(Transaction transaction) {
    return real.objectionTo(transaction);
  }

  @Override
  public Optional<Duration> validationSpread() {
    return real.validationSpread();
  }

  @Override
  public Optional<Screening> screening() {
    return real.screening();
  }

  @Override
  public Optional<String> objectionToPending(Transaction transaction) {
    return real.objectionToPending(transaction);
  }
}
