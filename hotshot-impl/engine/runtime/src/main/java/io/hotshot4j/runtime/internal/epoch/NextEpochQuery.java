package io.hotshot4j.runtime.internal.epoch;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.support.internal.text.FailureText;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Asks the application which committee and limits the network should have. An impossible answer is
 * replaced by the current value, in the same way on every node. Runs on the application lane.
 */
public final class NextEpochQuery {
  private final Application application;
  private final Verifier keys;
  private final Consumer<String> trouble;

  /** The last answer that was checked, because the same one comes after every block. */
  private @Nullable Checked checked;

  private boolean failing;

  private record Answer(Membership in, Committee committee, BlockLimits limits) {}

  private record Checked(Answer answer, NextEpoch counted) {}

  /** Creates the component for one application. */
  public NextEpochQuery(Application application, Verifier keys, Consumer<String> trouble) {
    this.application = application;
    this.keys = keys;
    this.trouble = trouble;
  }

  /**
   * Returns the committee and limits for a state in an epoch, with that epoch's protocol version,
   * or empty if the application has failed. The result need not be a change.
   */
  public Optional<NextEpoch> in(Membership membership, StateRef state) {
    return in(membership, state, null);
  }

  /** The same for the state after a decided block, and reports a failure. */
  public Optional<NextEpoch> after(Membership membership, Block decided) {
    return in(membership, StateRef.of(decided.header().stateCommitment()), decided);
  }

  private Optional<NextEpoch> in(Membership membership, StateRef state, @Nullable Block decided) {
    Answer answer;
    String asked = "committee";
    try {
      Committee committee = application.committee(state).orElse(membership.committee());
      asked = "limits";
      answer =
          new Answer(membership, committee, application.limits(state).orElse(membership.limits()));
    } catch (RuntimeException e) {
      // Failure policy: the current epoch continues.
      if (!failing && decided != null) {
        failing = true;
        trouble.accept(
            "the application failed to name the %s: %s after height %s"
                    .formatted(asked, FailureText.describe(e), decided.height())
                + ". The current committee continues; fix the application");
      }
      return Optional.empty();
    }
    failing = false;
    Checked last = checked;
    if (last == null || !last.answer().equals(answer)) {
      Committee committee = possibleCommittee(membership, answer.committee());
      BlockLimits limits = possibleLimits(answer, last == null ? null : last.answer());
      last =
          new Checked(
              answer, membership.nextEpoch(membership.protocolVersion(), committee, limits));
      checked = last;
    }
    return Optional.of(last.counted());
  }

  private Committee possibleCommittee(Membership membership, Committee named) {
    Optional<String> objection = objection(membership, named);
    objection.ifPresent(why ->
        trouble.accept(
            "the application names a committee that cannot take over: "
                + why
                + ". The current committee continues until the application names a valid one"));
    return objection.isEmpty() ? named : membership.committee();
  }

  /**
   * Reports impossible limits once in an epoch, although the committee may change in every block.
   */
  private BlockLimits possibleLimits(Answer answer, @Nullable Answer before) {
    Optional<String> objection = answer.in().objectionToLimits(answer.limits());
    if (objection.isEmpty()) {
      return answer.limits();
    }
    if (before == null
        || !before.in().equals(answer.in())
        || !before.limits().equals(answer.limits())) {
      trouble.accept(
          "the application names limits that cannot take effect: "
              + objection.get()
              + ". The current limits stay");
    }
    return answer.in().limits();
  }

  private Optional<String> objection(Membership membership, Committee named) {
    if (named.equals(membership.committee())) {
      return Optional.empty();
    }
    for (Member member : named.members()) {
      if (!keys.isValidKey(member.key())) {
        return Optional.of(member.key() + " is not a valid key");
      }
    }
    return membership.objectionTo(NextEpoch.of(membership.protocolVersion(), named));
  }
}
