package io.hotshot4j.runtime.internal.epoch;

import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.runtime.internal.application.EpochEndEligibility;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.Announcement;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage.Ready;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Decides when this node proposes or votes for a block that ends the epoch. Runs on the
 * application's thread.
 */
public final class EpochEndVotingPolicy implements EpochEndEligibility {
  private static final int MAX_TURNS_SKIPPED = 64;

  private final EpochHistory epochs;
  private final NextEpochQuery named;
  private final Supplier<EpochChangeReadiness> books;
  private final Consumer<EpochChangeMessage> broadcast;

  // Exponential backoff for proposing the epoch's end. Voters may hold the end back, or may have
  // just restarted, so this leader does not propose the end in every view that it leads.
  private Epoch attempted = Epoch.FIRST;
  private int backoff;
  private int turnsToSkip;
  private boolean attemptedRaise;

  /**
   * Creates the rules of one node; {@code books} gives the record of which members are ready to end
   * the replica's epoch.
   */
  public EpochEndVotingPolicy(
      EpochHistory epochs,
      NextEpochQuery named,
      Supplier<EpochChangeReadiness> books,
      Consumer<EpochChangeMessage> broadcast) {
    this.epochs = epochs;
    this.named = named;
    this.books = books;
    this.broadcast = broadcast;
  }

  @Override
  public Membership after(Block parent) {
    return epochs.membership(EpochTable.after(parent)).orElseThrow();
  }

  @Override
  public Optional<NextEpoch> endToPropose(Epoch epoch, StateRef parentState) {
    EpochChangeReadiness book = books.get();
    if (!book.isDue() || !book.membership().epoch().equals(epoch)) {
      return Optional.empty();
    }
    if (!epoch.equals(attempted)) {
      attempted = epoch;
      backoff = 0;
      turnsToSkip = 0;
      attemptedRaise = false;
    }
    Optional<NextEpoch> end =
        named.in(book.membership(), parentState).flatMap(it -> nextAttempt(book, it));
    if (end.isEmpty() || skipsTurn()) {
      return Optional.empty();
    }
    attemptedRaise = end.get().raisedLimits().isPresent();
    // Relay the readiness announcements, because a faulty member may have sent its own to only
    // some voters.
    List<Announcement> heard =
        List.copyOf(book.announcements(end.get().withoutRaise(), true).values());
    for (int from = 0; from < heard.size(); from += Ready.MAX_ANNOUNCEMENTS) {
      broadcast.accept(
          new Ready(
              epoch.next(),
              heard.subList(from, Math.min(heard.size(), from + Ready.MAX_ANNOUNCEMENTS))));
    }
    return end;
  }

  /**
   * Returns the end to propose. After an attempt with a raise, the next is without it if anything
   * else changes: a faulty member could freeze the committee by announcing the raise only to the
   * leader of the moment.
   */
  private Optional<NextEpoch> nextAttempt(EpochChangeReadiness book, NextEpoch wanted) {
    Membership current = book.membership();
    Optional<NextEpoch> withoutRaise =
        attemptedRaise ? book.proposal(wanted.committee(), current.limits()) : Optional.empty();
    return withoutRaise.or(() -> book.proposal(wanted.committee(), current.limitsAfter(wanted)));
  }

  private boolean skipsTurn() {
    if (turnsToSkip > 0) {
      turnsToSkip--;
      return true;
    }
    backoff = Math.min(2 * backoff + 1, MAX_TURNS_SKIPPED);
    turnsToSkip = backoff;
    return false;
  }

  @Override
  public Optional<Objection> objectionToEnd(Block ending, StateRef parentState) {
    EpochChangeReadiness book = books.get();
    NextEpoch next = ending.header().end().orElseThrow();
    if (!book.membership().isEndedBy(ending)) {
      return Optional.of(new Objection("its epoch is over", false));
    }
    NextEpoch expected = named.in(book.membership(), parentState).orElse(null);
    if (expected == null || !expected.committee().equals(next.committee())) {
      return invalid("another committee than the application names");
    }
    if (next.raisedLimits().isPresent() && !next.raisedLimits().equals(expected.raisedLimits())) {
      return invalid("other limits than the application names");
    }
    // The scheme comes last, because an honest leader may use one of a later protocol version.
    return book.objection(next)
        .map(why -> "V7: " + why.text)
        .or(() -> book.heldBack(next))
        .map(why -> new Objection(why, false))
        .or(() ->
            next.hasKnownScheme() ? Optional.empty() : invalid("an unknown certificate scheme"));
  }

  private static Optional<Objection> invalid(String what) {
    return Optional.of(new Objection("V5: it ends the epoch with " + what, true));
  }
}
