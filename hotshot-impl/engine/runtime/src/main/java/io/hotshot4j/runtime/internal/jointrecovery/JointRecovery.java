package io.hotshot4j.runtime.internal.jointrecovery;

import io.hotshot4j.api.RecoveryPlan;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.Recipients;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.core.safety.SafetyGuard;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.context.NodeEventReporter;
import io.hotshot4j.runtime.internal.context.RecoveryAdvice;
import io.hotshot4j.runtime.internal.context.ViewsAbandonedByRecovery;
import io.hotshot4j.runtime.internal.epochswitch.PendingEpochChangeTracker;
import io.hotshot4j.runtime.internal.health.ReadinessTracker;
import io.hotshot4j.runtime.internal.loop.ReplicaLoop;
import io.hotshot4j.runtime.internal.signing.AttestationSender;
import io.hotshot4j.runtime.internal.verify.EpochChangeMessageSink;
import io.hotshot4j.runtime.internal.wire.EpochChangeMessage;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.text.SettingName;
import io.hotshot4j.support.internal.time.LongWaitLogger;
import io.hotshot4j.transport.PeerId;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Runs this node's part in a joint recovery (the coordinated restart of a chain halted by lost
 * safety records) until a later block is decided. Recovery messages travel as epoch messages, so
 * this class wraps the sink for those and picks out its own. Runs on the replica thread unless
 * stated otherwise.
 */
public final class JointRecovery implements EpochChangeMessageSink {
  private static final long TICK_NANOS = 250_000_000L;

  /**
   * The number of timer ticks that a round of requests to all participants may take before the node
   * reports which members have not answered.
   */
  private static final int USUAL_TICKS = 8;

  private final NodeContext node;
  private final RecoveryPlan plan;
  private final ReplicaLoop loop;
  private final SafetyGuard guard;
  private final AttestationSender attestationSender;
  private final PendingEpochChangeTracker change;
  private final ReadinessTracker readiness;
  private final RestoredBlockCertifier restored;
  private final EpochChangeMessageSink others;
  private final LongWaitLogger log;
  private final Hash start;
  private final long startNanos;

  // The members asked, and those answered, in this tick. They limit each participant's cost to
  // one verification and one signature per tick.
  private final BitSet asked = new BitSet();
  private final BitSet answered = new BitSet();

  private Hash nonce;
  private long roundTicks;
  private String roundResult = "asking the other members";
  private Map<Integer, SafetyRecordSummary> previous = new TreeMap<>();
  private Map<Integer, SafetyRecordSummary> round = new TreeMap<>();

  /** Creates the recovery, which begins when the loop starts. */
  public JointRecovery(
      NodeContext node,
      RecoveryPlan plan,
      ReplicaLoop loop,
      SafetyGuard guard,
      AttestationSender attestationSender,
      PendingEpochChangeTracker change,
      ReadinessTracker readiness,
      RestoredBlockCertifier restored,
      EpochChangeMessageSink others) {
    this.node = node;
    this.plan = plan;
    this.loop = loop;
    this.guard = guard;
    this.attestationSender = attestationSender;
    this.change = change;
    this.readiness = readiness;
    this.restored = restored;
    this.others = others;
    log = new LongWaitLogger(node::nanoTime, node.reporter()::info, node.reporter()::warn);
    start = node.scheduling().nonce();
    nonce = node.scheduling().nonce();
    startNanos = node.nanoTime();
    if (plan.isFromBackups() && !isOver()) {
      node.reporter()
          .warn(
              ("%s gives up all blocks above height %s, and their changes of members. Anyone who has a signed"
                      + " state of such a block can post it until L1 passes that block's height")
                  .formatted(RecoveryAdvice.setting(plan), plan.height()));
    }
    loop.execute(this::tick);
  }

  private boolean isOver() {
    return loop.status().decided().height().isAfter(plan.height());
  }

  private void tick() {
    if (isOver()) {
      readiness.setRecovery(Optional.empty());
      node.reporter()
          .info(
              "%s has no more effect, because the later block %s is decided"
                  .formatted(
                      RecoveryAdvice.setting(plan), RecoveryAdvice.name(loop.status().decided())));
      return;
    }
    answered.clear();
    if (!node.isMember()) {
      readiness.setRecovery(Optional.empty());
    } else if (isDurable()) {
      String progress = "joint recovery: " + obstacle().orElseGet(this::continueRound);
      readiness.setRecovery(Optional.of(progress));
      log.warn(progress + ". See doc/network/recovery.md#several-lost-disks");
    }
    loop.after(TICK_NANOS, this::tick);
  }

  private boolean isDurable() {
    return attestationSender.lane().size() == 0 && !attestationSender.lane().isRejoining();
  }

  /**
   * Returns why this member can neither send nor answer recovery requests, or empty if it can. The
   * plan's block must be its last decided one, in an epoch that has not ended (rule R1), and the
   * participants must be a quorum (R3).
   */
  private Optional<String> obstacle() {
    Block decided = loop.status().decided();
    if (ViewsAbandonedByRecovery.of(loop.status().record(), decided, Optional.empty()).isPresent()
        && !(plan.isFromBackups() && decided.commitment().equals(plan.leaf()))) {
      return Optional.of(
          "refused: this member has begun to recover with %s. To give that up, stop it and use %s"
              .formatted(
                  SettingName.RECOVER_FROM_BACKUPS.with(RecoveryAdvice.name(decided)),
                  SettingName.REJOIN));
    }
    if (!decided.height().equals(plan.height()) || !decided.commitment().equals(plan.leaf())) {
      return Optional.of(
          ("waiting for block %s:%s, but the last decided block is %s. If this lasts, check"
                  + " %s and the connections")
              .formatted(
                  plan.height(),
                  plan.leaf(),
                  RecoveryAdvice.name(decided),
                  RecoveryAdvice.setting(plan)));
    }
    Epoch epoch = membership().epoch();
    if (membership().isEndedBy(decided)
        || !epoch.equals(node.epochs().latest())
        || !epoch.equals(guard.record().epoch())) {
      return Optional.of("catching up with the end of epoch " + epoch);
    }
    Committee committee = membership().committee();
    return plan.absent().stream()
        .filter(key -> key.equals(node.components().self()) || committee.indexOf(key).isEmpty())
        .findFirst()
        .map(key ->
            "the absent key %s is not that of another member of epoch %s".formatted(key, epoch))
        .or(() -> RecoveryRule.objection(committee, participants()))
        .map(why -> "refused: " + why + " (check the absent members)")
        .or(() ->
            plan.isFromBackups() ? restored.obstacle(decided, participants()) : Optional.empty());
  }

  /**
   * Takes the next recovery step if all participants have answered, asks those whose answers are
   * missing, and returns a progress message.
   */
  private String continueRound() {
    SafetyRecord record = loop.status().record();
    Duration running = Duration.ofNanos(node.nanoTime() - startNanos);
    round
        .values()
        .removeIf(summary ->
            !RecoveryRule.counts(summary, record, running)
                && !(plan.isFromBackups()
                    && RecoveryRule.countsUpTo(summary, record, clock().value())));
    restored.sign(this::onSignerFailed);
    if (missing().isEmpty()) {
      roundResult = finishRound(record);
      roundTicks = 0;
    } else if (++roundTicks > USUAL_TICKS) {
      roundResult =
          "waiting for %s to be started after the same %s, with the same absent members"
                  .formatted(names(missing()), RecoveryAdvice.setting(plan))
              + (plan.isFromBackups()
                  ? ". If they do, read their readiness, and compare the clocks"
                  : "");
    }
    var request = new SafetySummaryMessage(planHash(), nonce, Optional.empty());
    for (int member : missing()) {
      asked.set(member);
      send(key(member).toPeerId(), request, SafetySummaryMessage.UNSIGNED);
    }
    return roundResult;
  }

  private String finishRound(SafetyRecord record) {
    SafetyRecordSummary own = summary();
    round.put(self(), own);
    var step =
        plan.isFromBackups()
            ? RecoveryRule.nextFromBackups(
                membership(), loop.status().decided(), clock(), record, own, previous, round)
            : RecoveryRule.next(membership().committee(), record, own, previous, round);
    previous = round;
    round = new TreeMap<>();
    nonce = node.scheduling().nonce();
    switch (step) {
      case RecoveryRule.Refuse refusal -> {
        return "refused: " + refusal.reason();
      }
      case RecoveryRule.Store store -> {
        loop.step(new Input.RecordAdopted(store.record()));
        attestationSender.lane().recover(store.record());
        node.reporter()
            .info("joint recovery: signs only in views above " + store.record().silentUpTo());
      }
      case RecoveryRule.Skip skip -> loop.step(new Input.SkippedTo(skip.view()));
      case RecoveryRule.Wait _ -> {}
    }
    change.requestBlocks(1);
    return step instanceof RecoveryRule.Wait wait && !wait.members().isEmpty()
        ? "waiting for %s to stop signing in earlier views".formatted(names(wait.members()))
        : "all participants have answered; waiting for the next block";
  }

  private View clock() {
    return ViewsAbandonedByRecovery.floorAt(node.scheduling().wallMillis());
  }

  /** Returns whether a verified message is for the recovery instead of the replica. */
  public boolean takes(Message message) {
    return message instanceof Vote vote && restored.count(vote);
  }

  private void onSignerFailed(Throwable cause) {
    log.warn(
        "joint recovery: the signer failed: "
            + FailureText.describe(cause)
            + ". The node tries again; check the device that holds the key");
  }

  private String names(List<Integer> members) {
    return NodeEventReporter.names(members.stream().map(this::key), members.size());
  }

  @Override
  public void onEpochMessage(PeerId from, EpochChangeMessage message) {
    others.onEpochMessage(from, message);
    if (message instanceof EpochChangeMessage.Ready frame && !isOver() && node.isMember()) {
      SafetySummaryMessage.in(frame).ifPresent(content -> onMessage(from, content, frame));
    }
  }

  private void onMessage(
      PeerId from, SafetySummaryMessage message, EpochChangeMessage.Ready frame) {
    int member = node.epochs().current().peers().indexOf(from);
    if (member < 0 || plan.absent().contains(key(member)) || !message.plan().equals(planHash())) {
      return;
    }
    if (message.summary().isEmpty()) {
      if (!answered.get(member)) {
        answered.set(member);
        answer(from, message);
      }
    } else if (asked.get(member) && message.nonce().equals(nonce)) {
      asked.clear(member);
      if (node.components()
          .crypto()
          .verifier()
          .verify(
              key(member),
              message.statement(membership().domain()),
              SafetySummaryMessage.signature(frame))) {
        round.put(member, message.summary().get());
      } else {
        node.net().rejections().add(from, "standing failed verification");
      }
    }
  }

  private void answer(PeerId peer, SafetySummaryMessage request) {
    Block decided = loop.status().decided();
    if (plan.height().isAfter(decided.height())) {
      // Fetch the plan's block from the peer, which has it. In a halted network, nothing else
      // may show that the block is decided.
      node.net().askForRange(peer, new RangeRequest(decided.height().next()));
    } else if (obstacle().isEmpty() && isDurable()) {
      SafetyRecord record = loop.status().record();
      node.net().outbound().send(peer, new Certificates(record.highQc(), record.highTc()));
      restored.ownVote().ifPresent(vote -> node.net().outbound().send(peer, vote));
      var answer =
          new SafetySummaryMessage(request.plan(), request.nonce(), Optional.of(summary()));
      attestationSender
          .lane()
          .signReady(
              answer.statement(membership().domain()),
              signature -> send(peer, answer, signature),
              this::onSignerFailed);
    }
  }

  private void send(PeerId peer, SafetySummaryMessage message, Signature signature) {
    node.net()
        .outbound()
        .send(Recipients.only(peer), message.frame(node.components().self(), signature));
  }

  private SafetyRecordSummary summary() {
    return SafetyRecordSummary.of(loop.status().record(), !guard.hasRecord(), start);
  }

  private Hash planHash() {
    String tag =
        plan.isFromBackups() ? "hotshot4j/backup-recovery-plan" : "hotshot4j/recovery-plan";
    var content = CanonicalWriter.tagged(tag, 256).hash(plan.leaf());
    participants().forEach(content::i32);
    return content.sha256();
  }

  private List<Integer> participants() {
    return IntStream.range(0, membership().committee().size())
        .filter(member -> !plan.absent().contains(key(member)))
        .boxed()
        .toList();
  }

  private List<Integer> missing() {
    return participants().stream()
        .filter(member -> member != self() && !round.containsKey(member))
        .toList();
  }

  private int self() {
    return node.epochs().current().assignment().self();
  }

  private PublicKey key(int member) {
    return membership().committee().member(member).key();
  }

  private Membership membership() {
    return node.epochs().current().membership();
  }

  @Override
  public void onEpochSeen(PeerId from, Epoch epoch) {
    others.onEpochSeen(from, epoch);
  }

  @Override
  public void onReportRequest(PeerId from) {
    others.onReportRequest(from);
  }
}
