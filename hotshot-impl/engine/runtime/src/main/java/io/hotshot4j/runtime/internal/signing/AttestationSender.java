package io.hotshot4j.runtime.internal.signing;

import io.hotshot4j.api.StepListener.Step;
import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Effect;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.Recipients;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.core.safety.SafetyGuard;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.safety.Unsigned;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.lane.CompletionStages;
import io.hotshot4j.runtime.internal.loop.ReplicaLoop;
import io.hotshot4j.runtime.internal.record.StartInstructions;
import io.hotshot4j.support.internal.text.FailureText;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;

/**
 * Owns the {@link PersistThenSignQueue} of the replica's epoch, and sends what it signs. On the
 * replica thread.
 */
public final class AttestationSender implements PersistThenSignQueue.Outcome {
  private static final long SIGN_AGAIN_NANOS = 1_000_000_000L;
  private static final long STUCK_NANOS = 1_000_000_000L;
  private static final long IDLE_POLL_NANOS = 2_000_000L;

  private final NodeContext node;
  private final ReplicaLoop loop;
  private final SafetyGuard guard;
  private PersistThenSignQueue lane;

  /** Whether an earlier run has logged that this key signs, so that this one need not wait. */
  private final boolean hasSignedBefore;

  private boolean hasAnnounced;

  /**
   * The time since which statements have been waiting without any being signed. Empty if none
   * waits.
   */
  private OptionalLong waitingSinceNanos = OptionalLong.empty();

  public AttestationSender(NodeContext node, ReplicaLoop loop, SafetyGuard guard) {
    this.node = node;
    this.loop = loop;
    this.guard = guard;
    this.hasSignedBefore = lastChoice(guard.record()).isPresent();
    this.lane = newLane(node.epochs().current().membership());
  }

  private PersistThenSignQueue newLane(Membership epoch) {
    NodeComponents own = node.components();
    ConsensusStorage storage =
        new ForwardingStorage(own.storage()) {
          @Override
          public CompletionStage<Void> append(WriteBatch batch, Durability durability) {
            if (!hasAnnounced && !hasSignedBefore) {
              // A later run takes a choice in the record as proof that the line has been written.
              lastChoice(guard.record()).ifPresent(AttestationSender.this::announce);
            }
            return node.steps().beginDelay(Step.SYNC).until(super.append(batch, durability));
          }
        };
    return new PersistThenSignQueue(
        epoch, guard, storage, this::remaining, new ObservedSigner(), loop, this);
  }

  /**
   * Returns the highest view of a record's votes and proposal. A timeout, or a vote that is not
   * above the signing floor, does not count, because a start or a recovery may store one unsigned.
   */
  private static Optional<View> lastChoice(SafetyRecord record) {
    View vote = View.max(record.lastVotedView(), record.lastDaVotedView());
    return Optional.of(View.max(vote, record.lastProposedView()))
        .filter(view -> view.isAfter(record.floor()));
  }

  private void announce(View view) {
    hasAnnounced = true;
    node.reporter().firstSignature(view, hasSignedBefore);
  }

  /** Returns what must last through a restart: the rejoins, and an unfinished joint recovery. */
  private StartInstructions remaining() {
    StartInstructions kept = StartInstructions.NONE.withRejoins(node.start().rejoins());
    return node.start().recovery().isEmpty()
        ? kept
        : kept.withRecovery(node.start().recoveryAt(loop.status().decided().height()));
  }

  /** Times each signature, and logs before the run's first one in a view, whoever sends it. */
  private final class ObservedSigner implements Signer {
    private final Signer signer = node.components().crypto().signer();

    @Override
    public PublicKey publicKey() {
      return signer.publicKey();
    }

    @Override
    public CompletionStage<Signature> sign(Statement statement) {
      if (!hasAnnounced && statement.view().isAfter(View.GENESIS)) {
        announce(statement.view());
      }
      return node.steps()
          .beginDelay(Step.SIGN)
          .until(CompletionStages.called(() -> signer.sign(statement)));
    }
  }

  /** Begins another epoch, and drops the unsent statements of the previous one. */
  public void begin(Membership epoch) {
    lane.close();
    lane = newLane(epoch);
  }

  /** Runs a task on the replica's thread, once no statement waits to be signed. Any thread. */
  public void whenIdle(Runnable task) {
    loop.execute(() -> {
      if (lane.size() == 0) {
        task.run();
      } else {
        loop.after(IDLE_POLL_NANOS, () -> whenIdle(task));
      }
    });
  }

  /**
   * Returns whether statements have waited too long to be signed, because the disk or the signer
   * hangs. It must be called after each iteration of the replica's event loop, to time the wait.
   */
  public boolean isStuck() {
    long now = node.nanoTime();
    long since = waitingSinceNanos.orElse(now);
    waitingSinceNanos = lane.size() == 0 ? OptionalLong.empty() : OptionalLong.of(since);
    return lane.size() > 0 && now - since > STUCK_NANOS;
  }

  public PersistThenSignQueue lane() {
    return lane;
  }

  @Override
  public void returned() {
    loop.step(new Input.Returned());
  }

  @Override
  public void attested(Recipients to, Message message) {
    waitingSinceNanos = OptionalLong.empty();
    node.net().outbound().send(to, message);
    if (message instanceof Vote vote) {
      node.steps().onVote(node.components().self(), vote.view());
    }
    loop.step(new Input.Attested(message));
  }

  @Override
  public void unsigned(Effect.Attest effect, Throwable cause) {
    View view = effect.statement().view();
    node.reporter()
        .trouble(
            "the signer failed in view "
                + view
                + ": "
                + FailureText.describe(cause)
                + ". Check the device that holds the key");
    if (effect.statement() instanceof Unsigned.UnsignedReport) {
      return; // No retry: the requester asks again, and by then the report has changed.
    }
    // Retry the same statement later. Nothing else may be signed in its place, and without it
    // the other members may wait forever.
    PersistThenSignQueue failed = lane;
    loop.after(
        SIGN_AGAIN_NANOS,
        () -> {
          if (!loop.status().view().isAfter(view)) {
            failed.signAgain(effect);
          }
        });
  }

  @Override
  public void fatal(Throwable cause) {
    node.fail(cause);
  }
}
