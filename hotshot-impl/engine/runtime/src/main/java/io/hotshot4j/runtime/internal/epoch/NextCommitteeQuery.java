package io.hotshot4j.runtime.internal.epoch;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.support.internal.text.FailureText;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Asks the application which committee should run the network. An invalid answer is replaced by the
 * current committee, in the same way on every node. Runs on the application lane.
 */
public final class NextCommitteeQuery {
  private final Application application;
  private final Verifier keys;
  private final Consumer<String> trouble;

  /** The last answer that was checked, because the same one comes after every block. */
  private @Nullable Checked checked;

  private boolean failing;

  private record Checked(Membership in, Committee named, Committee counted) {}

  /** Creates the component for one application. */
  public NextCommitteeQuery(Application application, Verifier keys, Consumer<String> trouble) {
    this.application = application;
    this.keys = keys;
    this.trouble = trouble;
  }

  /** Returns the committee for a state in an epoch, or empty if the application has failed. */
  public Optional<Committee> in(Membership membership, StateRef state) {
    return in(membership, state, null);
  }

  /** The same for the state after a decided block, and reports a failure. */
  public Optional<Committee> after(Membership membership, Block decided) {
    return in(membership, StateRef.of(decided.header().stateCommitment()), decided);
  }

  private Optional<Committee> in(Membership membership, StateRef state, @Nullable Block decided) {
    Committee named;
    try {
      named = application.committee(state).orElse(membership.committee());
    } catch (RuntimeException e) {
      // Failure policy: the current committee continues.
      if (!failing && decided != null) {
        failing = true;
        trouble.accept(
            "the application failed to name the committee: %s after height %s"
                    .formatted(FailureText.describe(e), decided.height())
                + ". The current committee continues; fix the application");
      }
      return Optional.empty();
    }
    failing = false;
    Checked last = checked;
    if (last == null || !last.in().equals(membership) || !last.named().equals(named)) {
      Optional<String> objection = objection(membership, named);
      objection.ifPresent(why ->
          trouble.accept(
              "the application names a committee that cannot take over: "
                  + why
                  + ". The current committee continues until the application names a valid one"));
      last = new Checked(membership, named, objection.isEmpty() ? named : membership.committee());
      checked = last;
    }
    return Optional.of(last.counted());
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
