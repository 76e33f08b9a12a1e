package io.hotshot4j.runtime.internal.signing;

import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.StatementType;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Effect;
import io.hotshot4j.core.Recipients;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.core.safety.SafetyGuard;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.safety.Unsigned.UnsignedCommitVote;
import io.hotshot4j.core.safety.Unsigned.UnsignedDaVote;
import io.hotshot4j.core.safety.Unsigned.UnsignedProposal;
import io.hotshot4j.core.safety.Unsigned.UnsignedReport;
import io.hotshot4j.core.safety.Unsigned.UnsignedTimeout;
import io.hotshot4j.core.safety.Unsigned.UnsignedVote;
import io.hotshot4j.runtime.internal.context.ViewsAbandonedByRecovery;
import io.hotshot4j.runtime.internal.lane.CompletionStages;
import io.hotshot4j.runtime.internal.record.StartInstructions;
import io.hotshot4j.runtime.internal.record.StoredSafety;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the replica's requests to sign statements, strictly in order: check with the safety
 * guard, make the safety record durable, sign, hand over for sending. The records of several
 * statements may be being written at once; only the oldest statement that is durable is signed.
 */
public final class PersistThenSignQueue {
  /**
   * Receives the results of the replica's requests to sign statements. Called on the replica
   * thread.
   */
  public interface Outcome {
    /**
     * Called when a statement is durable and signed. The implementation sends it and then informs
     * the replica.
     */
    void attested(Recipients to, Message message);

    /**
     * Called when the new safety record of a rejoining member is durable, so that the member may
     * sign again.
     */
    void returned();

    /** The signer failed; the statement is not sent. */
    void unsigned(Effect.Attest effect, Throwable cause);

    /** The node must stop, because it could otherwise contradict an earlier statement. */
    void fatal(Throwable cause);
  }

  private static final class Pending {
    final Effect.Attest effect;
    boolean durable;
    boolean signing;

    Pending(Effect.Attest effect) {
      this.effect = effect;
    }
  }

  /**
   * A vote or timeout is dropped unsigned once one for a view more than this many views later is
   * durable.
   */
  private static final int STALE_VIEWS = 2;

  private final Committee committee;
  private final SigningDomain domain;
  private final SafetyGuard guard;
  private final ConsensusStorage storage;
  private final Supplier<StartInstructions> remaining;
  private final Signer signer;
  private final Executor replicaThread;
  private final Outcome outcome;
  private final ArrayDeque<Pending> pending = new ArrayDeque<>();
  private boolean failed;
  private boolean rejoining;

  /** The highest view for which a timeout has been queued. */
  private View timedOut = View.GENESIS;

  /** The highest view of a durable vote or timeout. */
  private View durableView = View.GENESIS;

  /**
   * Creates the lane for one epoch.
   *
   * @param guard begins with the durable record, or knows that it is lost
   * @param remaining the operator's instructions that stay stored beside a new record
   * @param replicaThread runs the completions of the storage and the signer
   */
  public PersistThenSignQueue(
      Membership membership,
      SafetyGuard guard,
      ConsensusStorage storage,
      Supplier<StartInstructions> remaining,
      Signer signer,
      Executor replicaThread,
      Outcome outcome) {
    this.committee = membership.committee();
    this.domain = membership.domain();
    this.guard = guard;
    this.storage = storage;
    this.remaining = remaining;
    this.signer = signer;
    this.replicaThread = replicaThread;
    this.outcome = outcome;
  }

  /** Returns the number of statements that wait for the storage or the signer. */
  public int size() {
    return pending.size();
  }

  /** Drops the statements that are not sent yet, and signs nothing more: the epoch is over. */
  public void close() {
    failed = true;
    pending.clear();
  }

  /**
   * Signs this node's announcement that it is ready for the next epoch. This bypasses the safety
   * guard, because the statement cannot conflict with any other.
   */
  public void signReady(
      Statement statement, Consumer<Signature> signed, Consumer<Throwable> unsigned) {
    if (statement.type() != StatementType.READY) {
      throw new IllegalArgumentException("a " + statement.type() + " needs the safety guard");
    }
    sign(statement, signed, unsigned);
  }

  /**
   * Signs the vote for the block from which a recovery from backups continues the chain, if the
   * durable safety record holds such a vote. A quorum of them certifies that block again (rule B3).
   */
  public void signResetVote(int self, Consumer<Vote> signed, Consumer<Throwable> unsigned) {
    Epoch epoch = guard.record().epoch();
    ViewsAbandonedByRecovery.resetVote(guard.record())
        .filter(_ -> !failed && !rejoining)
        .ifPresent(vote ->
            sign(
                Statement.vote(domain, epoch, vote.view(), vote.leaf()),
                signature ->
                    signed.accept(new Vote(vote.view(), epoch, vote.leaf(), self, signature)),
                unsigned));
  }

  private void sign(Statement statement, Consumer<Signature> signed, Consumer<Throwable> unsigned) {
    await(() -> signer.sign(statement), replicaThread, signed, unsigned);
  }

  /** Calls a signer, which may throw or return null, and passes on its outcome. */
  static void await(
      Supplier<CompletionStage<Signature>> signing,
      Executor executor,
      Consumer<Signature> signed,
      Consumer<Throwable> unsigned) {
    CompletionStages.then(
        CompletionStages.called(signing),
        executor,
        (signature, failure) -> {
          if (signature != null) {
            signed.accept(signature);
          } else {
            unsigned.accept(
                failure == null ? new IllegalStateException("the signer returned null") : failure);
          }
        });
  }

  /**
   * Checks a statement with the safety guard, persists the safety record, and queues the statement
   * for signing. A refusal by the guard is fatal.
   */
  public void attest(Effect.Attest effect) {
    if (!isAllowed(effect)) {
      return;
    }
    if (effect.statement() instanceof UnsignedTimeout timeout) {
      timedOut = View.max(timedOut, timeout.view());
    }
    Pending next = new Pending(effect);
    pending.add(next);
    if (effect.statement() instanceof UnsignedReport) {
      onDurable(next, null); // A report's content is durable by the time that it is signed.
    } else {
      CompletionStages.then(
          append(effect.after()), replicaThread, (_, failure) -> onDurable(next, failure));
    }
  }

  private boolean isAllowed(Effect.Attest effect) {
    if (failed) {
      return false;
    }
    Optional<String> objection = guard.objection(effect.after(), effect.statement());
    objection.ifPresent(
        why -> fail(new IllegalStateException("The safety guard refuses to sign: " + why)));
    return objection.isEmpty();
  }

  /** Stores the new safety record with which a rejoining member resumes signing. */
  public void rejoin(Effect.Return effect) {
    int self = committee.indexOf(signer.publicKey()).orElse(-1);
    store(
        effect.after(),
        guard.objectionToReturn(effect.after(), effect.reports(), committee, self),
        true);
  }

  /**
   * Checks and stores the safety record for a joint recovery, a coordinated restart after too many
   * members have lost their records. The record forbids signing up to some view.
   */
  public void recover(SafetyRecord record) {
    boolean returns = !guard.hasRecord();
    store(record, guard.objectionToRecovery(record), returns);
  }

  private void store(SafetyRecord record, Optional<String> objection, boolean returns) {
    if (failed || objection.isPresent()) {
      String why = objection.orElse("the node has already failed");
      fail(new IllegalStateException("The safety guard refuses to rejoin: " + why));
      return;
    }
    rejoining = true;
    CompletionStages.then(
        append(record),
        replicaThread,
        (_, failure) -> {
          if (failure != null) {
            fail(failure);
          } else if (!failed) {
            rejoining = false;
            if (returns) {
              outcome.returned();
            }
          }
        });
  }

  /**
   * Returns whether the new safety record of a rejoin or recovery is still being written to disk.
   */
  public boolean isRejoining() {
    return rejoining;
  }

  private CompletionStage<Void> append(SafetyRecord record) {
    StoredSafety stored =
        new StoredSafety(domain.genesis(), signer.publicKey(), Optional.of(record))
            .with(remaining.get());
    return storage.append(WriteBatch.ofSafetyRecord(stored.encoded()), Durability.SYNCED);
  }

  /**
   * Retries a statement that the signer has failed to sign. That is always safe, because the
   * statement is durable. Once this member has timed out in a view, only timeouts are retried for
   * it.
   */
  public void signAgain(Effect.Attest effect) {
    boolean isTooLate =
        !(effect.statement() instanceof UnsignedTimeout)
            && !effect.statement().view().isAfter(timedOut);
    if (!failed && !isTooLate) {
      Pending again = new Pending(effect);
      again.durable = true;
      pending.add(again);
      signNext();
    }
  }

  private void onDurable(Pending durable, @Nullable Throwable failure) {
    if (failure != null) {
      fail(failure);
      return;
    }
    durable.durable = true;
    durableView = isDroppable(durable) ? View.max(durableView, view(durable)) : durableView;
    signNext();
  }

  private static View view(Pending each) {
    return each.effect.statement().view();
  }

  /**
   * Returns whether a statement may be dropped once its view is long over. Proposals may not,
   * because a late one still shows that its leader is alive. Reports may not, because a peer waits
   * for them.
   */
  private static boolean isDroppable(Pending each) {
    return switch (each.effect.statement()) {
      case UnsignedVote _, UnsignedCommitVote _, UnsignedDaVote _, UnsignedTimeout _ -> true;
      case UnsignedProposal _, UnsignedReport _ -> false;
    };
  }

  /**
   * Signs the oldest statement, unless its view is long over. A signer that is slower than the
   * chain would otherwise never get to the current view.
   */
  private void signNext() {
    pending.removeIf(each ->
        each.durable
            && !each.signing
            && isDroppable(each)
            && durableView.value() - view(each).value() > STALE_VIEWS);
    Pending head = pending.peek();
    if (failed || head == null || !head.durable || head.signing) {
      return;
    }
    head.signing = true;
    CompletionStages.then(
        CompletionStages.called(() -> signer.sign(head.effect.statement().statement(domain))),
        replicaThread,
        (signature, failure) -> onSigned(head, signature, failure));
  }

  private void onSigned(
      Pending signed, @Nullable Signature signature, @Nullable Throwable failure) {
    if (failed) {
      return;
    }
    pending.remove();
    if (signature == null || failure != null) {
      outcome.unsigned(
          signed.effect,
          failure == null ? new IllegalStateException("the signer returned null") : failure);
    } else {
      outcome.attested(signed.effect.to(), signed.effect.statement().signed(signature));
    }
    signNext();
  }

  private void fail(Throwable cause) {
    if (!failed) {
      failed = true;
      pending.clear();
      outcome.fatal(cause);
    }
  }
}
