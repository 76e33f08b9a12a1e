package io.hotshot4j.core;

import io.hotshot4j.api.types.CommitCertificate;
import io.hotshot4j.api.types.DaCertificate;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.CommitVote;
import io.hotshot4j.core.message.DaVote;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.Vote;
import java.util.OptionalInt;

/**
 * Detects signatures of this member that its safety record lacks. They cannot be forged, so either
 * the record was rolled back or another node has the key.
 */
final class OwnDoubleSignDetector {
  private final ReplicaState state;
  private boolean told;
  private OptionalInt retired = OptionalInt.empty();

  OwnDoubleSignDetector(ReplicaState state) {
    this.state = state;
  }

  /**
   * Remembers this member's index when it stops signing at the end of its epoch. Its signatures can
   * still be checked, because its safety record still covers that epoch.
   */
  void onRetired() {
    retired = state.self;
  }

  private OptionalInt self() {
    return state.self.isPresent() ? state.self : retired;
  }

  void check(QuorumCertificate qc) {
    if (self().isPresent() && qc.signers().contains(self().getAsInt())) {
      check("vote", qc.view(), state.record.lastVotedView());
    }
  }

  void check(TimeoutCertificate tc) {
    if (self().isPresent() && tc.signers().contains(self().getAsInt())) {
      check("timeout", tc.view(), state.record.lastTimeoutView());
    }
  }

  void check(Vote vote) {
    if (self().isPresent() && vote.signer() == self().getAsInt()) {
      check("vote", vote.view(), state.record.lastVotedView());
    }
  }

  void check(CommitVote vote) {
    if (self().isPresent() && vote.signer() == self().getAsInt()) {
      check("commit vote", vote.view(), state.lastCommitView);
    }
  }

  void check(CommitCertificate certificate) {
    if (self().isPresent() && certificate.signers().contains(self().getAsInt())) {
      check("commit vote", certificate.view(), state.lastCommitView);
    }
  }

  void check(Timeout timeout) {
    if (self().isPresent() && timeout.signer() == self().getAsInt()) {
      check("timeout", timeout.view(), state.record.lastTimeoutView());
    }
  }

  void check(DaVote vote) {
    if (self().isPresent() && vote.signer() == self().getAsInt()) {
      check("DA vote", vote.view(), state.record.lastDaVotedView());
    }
  }

  void check(DaCertificate certificate) {
    if (self().isPresent() && certificate.signers().contains(self().getAsInt())) {
      check("DA vote", certificate.view(), state.record.lastDaVotedView());
    }
  }

  private void check(String what, View view, View known) {
    if (!told && view.isAfter(known) && view.isAfter(state.record.floor())) {
      told = true;
      state.trace(new TraceEvent.Forgotten(what, view, known));
      state.emit(new Effect.Halt(what, view, known));
    }
  }
}
