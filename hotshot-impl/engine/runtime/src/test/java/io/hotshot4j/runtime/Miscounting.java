package io.hotshot4j.runtime;

import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Hash;
import java.util.concurrent.CompletionStage;

/** A tally that computes a wrong commitment for the block that holds its n-th transaction. */
class Miscounting extends Tally {
  static final Hash WRONG = new State(Hash.ZERO, -1).commitment();

  private final long count;

  Miscounting(long count) {
    this.count = count;
  }

  @Override
  public CompletionStage<Verdict> validate(ProposedBlock block) {
    return super.validate(block)
        .thenApply(verdict ->
            ((Verdict.Accepted) verdict).state().reference() instanceof State next
                    && next.count() >= count
                ? Verdict.accept(StateRef.of(WRONG))
                : verdict);
  }
}
