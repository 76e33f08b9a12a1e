package io.hotshot4j.examples.registry;

import static java.util.Objects.requireNonNull;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Keeps the list of members, which an administrator changes with signed {@link Order}s. */
public final class Registry implements Application {
  private final Verifier verifier = Ed25519.verifier();
  private final PublicKey administrator;
  private @Nullable Membership first;
  private @Nullable State decided;
  private long height;

  /** The members that should run the network, after so many orders. */
  private record State(long orders, Committee members) {
    Hash commitment() {
      return orders == 0
          ? Hash.ZERO
          : new CanonicalWriter(40)
              .i64(orders)
              .hash(NextEpoch.of(1, members).committeeHash())
              .sha256();
    }

    /** An order that is out of sequence, or would leave no possible committee, has no effect. */
    State after(Order order) {
      List<Member> next = new ArrayList<>(members.members());
      next.removeIf(member -> member.key().equals(order.key()));
      if (order.stake() > 0) {
        next.add(new Member(order.key(), order.stake()));
      }
      return order.sequence() != orders || next.isEmpty() || next.size() > Committee.MAX_MEMBERS
          ? this
          : new State(orders + 1, Committee.of(next));
    }
  }

  /** Creates the application of one node. */
  public Registry(PublicKey administrator) {
    this.administrator = administrator;
  }

  // snippet:committee
  @Override
  public void setEpochHistory(EpochHistory epochs) {
    first = epochs.membership(Epoch.FIRST).orElseThrow();
    decided = new State(0, first.committee());
  }

  @Override
  public Optional<Committee> committee(StateRef after) {
    return Optional.of(stateOf(after).members());
  }

  private State stateOf(StateRef state) {
    return state.reference() instanceof State undecided ? undecided : requireNonNull(decided);
  }

  // end:committee

  @Override
  public CompletionStage<BlockDraft> build(BuildContext context) {
    Payload payload = Payload.of(context.pending());
    Hash after = execute(stateOf(context.parentState()), payload).commitment();
    return CompletableFuture.completedStage(new BlockDraft(payload, after, Bytes.EMPTY));
  }

  @Override
  public CompletionStage<Verdict> validate(ProposedBlock block) {
    State next = execute(stateOf(block.parentState()), block.payload());
    return CompletableFuture.completedStage(Verdict.accept(new StateRef(next.commitment(), next)));
  }

  @Override
  public CompletionStage<Void> onDecide(DecidedBlock block) {
    if (block.height().value() > height) {
      decided = execute(requireNonNull(decided), block.payload());
      height = block.height().value();
    }
    return CompletableFuture.completedStage(null);
  }

  private State execute(State before, Payload payload) {
    SigningDomain domain = requireNonNull(first).domain();
    State state = before;
    for (Transaction transaction : payload.transactions()) {
      state =
          Order.verified(transaction, administrator, domain, verifier)
              .map(state::after)
              .orElse(state);
    }
    return state;
  }
}
