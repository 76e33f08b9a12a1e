package io.hotshot4j.explore;

import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.StatementType;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Effect;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.Recovered;
import io.hotshot4j.core.Replica;
import io.hotshot4j.core.ReplicaConfig;
import io.hotshot4j.core.TimerKind;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.rules.Ruleset;
import io.hotshot4j.core.safety.SafetyGuard;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.safety.Unsigned;
import io.hotshot4j.core.safety.Unsigned.UnsignedCommitVote;
import io.hotshot4j.core.safety.Unsigned.UnsignedDaVote;
import io.hotshot4j.core.safety.Unsigned.UnsignedProposal;
import io.hotshot4j.core.safety.Unsigned.UnsignedReport;
import io.hotshot4j.core.safety.Unsigned.UnsignedTimeout;
import io.hotshot4j.core.safety.Unsigned.UnsignedVote;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One real replica behind its real guard, from a restart to the one thing that the adversary wants
 * of it. The Byzantine member leads every view, and the application accepts every block.
 */
final class Conversation {
  private static final long HOUR_NANOS = 3_600_000_000_000L;

  private final Evidence evidence;
  private final PublicKey self;
  private final List<String> complaints;
  private final SafetyGuard guard;
  private final SafetyRecord record;
  private final Replica replica;
  private final Deque<Effect.Attest> attested = new ArrayDeque<>();

  /** A commit vote that precedes another statement is withheld; an act of its own sends it. */
  private final Map<Statement, SafetyRecord> commitVotes = new HashMap<>();

  private Optional<Effect.Return> returned = Optional.empty();
  private boolean begun;

  /**
   * Starts a node in the epoch of the evidence.
   *
   * @param durable its safety record, of any epoch; empty if it has none
   * @param stored its undecided blocks, of any epoch
   * @param complaints receives what must never happen inside a replica
   */
  Conversation(
      Evidence evidence,
      PublicKey self,
      Optional<SafetyRecord> durable,
      Ruleset rules,
      List<Recovered.Undecided> stored,
      List<String> complaints) {
    this.evidence = evidence;
    this.self = self;
    this.complaints = complaints;
    Membership membership = evidence.membership;
    guard = evidence.mutant.guard(durable, membership);
    record = guard.record();
    Recovered recovered = evidence.mutant.recovered(membership, guard, stored);
    for (Recovered.Undecided each : recovered.undecided()) {
      if (!each.block().leaf().epoch().equals(membership.epoch())
          && evidence.mutant == Mutant.NONE) {
        complaints.add("a replica resumes with a block of another epoch: " + each.block());
      }
    }
    replica =
        new Replica(
            ReplicaConfig.of(
                    membership,
                    self,
                    guard.maySignIn(membership.epoch()),
                    Timing.defaults(),
                    evidence.crypto.quorums)
                .withRules(rules)
                .withLeaders(_ -> Evidence.BYZANTINE),
            recovered);
  }

  /** Delivers what makes a member sign, if its rules allow that. */
  void bringTo(long act) {
    if (Act.learnt(act) > 0) {
      show(Act.learnt(act) - 1);
    }
    int view = Act.view(act);
    int kind = Act.kind(act);
    switch (kind) {
      case Act.VOTE -> {
        Evidence source = (act & Act.OLD_TC) == 0 ? evidence : evidence.previous();
        Optional<TimeoutCertificate> tc =
            Act.tcLeaf(act) == 0
                ? Optional.empty()
                : Optional.of(source.tc(view - 1, Act.tcLeaf(act) - 1));
        BlockHeader header = evidence.leaves.block(Act.leaf(act)).header();
        deliver(evidence.proposal(Act.leaf(act), tc));
        if (header.payloadLength() > 0) {
          input(
              0,
              new Input.PayloadAvailable(
                  new View(view),
                  header.payloadCommitment(),
                  header.vidCommitment(),
                  header.payloadLength(),
                  header.transactionCount()));
        }
      }
      case Act.COMMIT -> showCommitVote(Evidence.BYZANTINE, Act.leaf(act));
      case Act.TIMEOUT_AFTER_QC, Act.COMMIT_AFTER_QC -> show(Act.leaf(act));
      case Act.TIMEOUT_AFTER_TC ->
          deliver(
              new Certificates(
                  evidence.qc(evidence.root), Optional.of(evidence.tc(view - 1, Act.leaf(act)))));
      case Act.JOIN -> {
        int other = self.equals(evidence.key(1)) ? 0 : 1;
        deliver(evidence.timeout(other, Act.other(act), Act.leaf(act)));
        deliver(evidence.timeout(Evidence.BYZANTINE, view, evidence.root));
      }
      default -> {
        // It gives up where it is.
      }
    }
    if (kind != Act.VOTE && kind != Act.JOIN && !Act.commits(act)) {
      input(HOUR_NANOS, new Input.TimerFired(TimerKind.VIEW));
    }
  }

  /** Delivers the certificate of a leaf. */
  void show(int leaf) {
    deliver(new Certificates(evidence.qc(leaf), Optional.empty()));
  }

  /** Delivers a member's commit vote for a leaf. */
  void showCommitVote(int signer, int leaf) {
    deliver(evidence.key(signer), evidence.commitVote(signer, leaf));
  }

  private void deliver(Message message) {
    deliver(evidence.key(Evidence.BYZANTINE), message);
  }

  /** Delivers a message if the verifier accepts it. */
  void deliver(PublicKey from, Message message) {
    begin();
    evidence.verified(from, message).ifPresent(passed -> input(0, new Input.Received(passed)));
  }

  /** Tells the replica that the application names this node as a future member. */
  void name(PublicKey node) {
    input(0, new Input.MembersNamed(Set.of(node.toPeerId())));
  }

  /** Returns whether the replica signs something new as soon as it starts. */
  boolean signsAtOnce() {
    begun = true;
    input(0, new Input.Started());
    attested.removeIf(said -> said.after().equals(record));
    return !attested.isEmpty();
  }

  /** Bit 0: the stored vote is said again; bit 1: the stored timeout is. */
  long restated() {
    long said = 0;
    begun = true;
    input(0, new Input.Started());
    for (Effect.Attest restated : attested) {
      said |= restated.statement() instanceof UnsignedVote ? 1 : 2;
    }
    return said;
  }

  private void begin() {
    if (begun) {
      return;
    }
    begun = true;
    input(0, new Input.Started());
    for (Member member : evidence.membership.committee().members()) {
      if (!member.key().equals(self)) {
        input(0, new Input.PeerChanged(member.key().toPeerId(), true));
      }
    }
    for (Effect.Attest restated : attested) {
      if (!restated.after().equals(record)) {
        complaints.add("a restart changes what was signed: " + restated.statement());
      }
    }
    attested.clear();
  }

  private void input(long now, Input first) {
    begin();
    Deque<Input> inputs = new ArrayDeque<>(List.of(first));
    while (!inputs.isEmpty()) {
      for (Effect effect : replica.step(now, inputs.remove())) {
        switch (effect) {
          case Effect.Attest attest -> onAttest(attest);
          case Effect.Return back -> returned = Optional.of(back);
          case Effect.Validate validate ->
              inputs.add(new Input.Validated(validate.block().commitment(), true));
          case Effect.Halt halt -> onHalt(halt);
          // The model has its own network, disk and time.
          case Effect.Send _,
              Effect.Disseminate _,
              Effect.StoreBlock _,
              Effect.Build _,
              Effect.Decide _,
              Effect.SeekSnapshot _,
              Effect.Redeliver _,
              Effect.SetTimer _,
              Effect.CancelTimer _,
              Effect.NextProposer _,
              Effect.Trace _,
              Effect.TrustQc _,
              Effect.EnterView _,
              Effect.StandBack _,
              Effect.Overdue _,
              Effect.Overrun _,
              Effect.EndEpoch _ -> {}
        }
      }
    }
  }

  private void onHalt(Effect.Halt halt) {
    if (!Evidence.mayHaveInvented(halt, evidence.membership.committee(), self)) {
      complaints.add("an honest member halts: " + halt);
    }
  }

  private void onAttest(Effect.Attest attest) {
    Statement statement = attest.statement().statement(evidence.membership.domain());
    if (statement.type() != StatementType.COMMIT) {
      attested.add(attest);
    } else if (!statement.domain().hasCommitVotes()) {
      complaints.add("a commit vote in protocol version 1: " + attest.statement());
    } else if (passesGuard(attest)) {
      commitVotes.put(statement, attest.after());
    }
  }

  /** Returns the statement that the replica signs besides commit votes, if any. */
  Optional<Effect.Attest> statement() {
    Effect.Attest attest = attested.poll();
    if (attest == null) {
      return Optional.empty();
    }
    Unsigned statement = attest.statement();
    if (!attested.isEmpty()) {
      complaints.add("one occasion, two statements: " + statement + ", " + attested);
    }
    return passesGuard(attest) ? Optional.of(attest) : Optional.empty();
  }

  private boolean passesGuard(Effect.Attest attest) {
    Unsigned statement = attest.statement();
    Optional<String> objection = guard.objection(attest.after(), statement);
    if (objection.isPresent() && evidence.mutant == Mutant.NONE) {
      complaints.add("the guard objects to " + statement + ": " + objection.get());
    }
    // The other mutants change rules that the guard enforces too, and stand for both being wrong.
    return objection.isEmpty() || !evidence.mutant.needsBoundary();
  }

  /** Returns the new record if the replica has made the statement of this act. */
  Optional<SafetyRecord> recordAfter(long act) {
    if (Act.commits(act)) {
      return Optional.ofNullable(commitVotes.get(evidence.commit(Act.leaf(act))));
    }
    return statement().filter(attest -> isOf(attest.statement(), act)).map(Effect.Attest::after);
  }

  private boolean isOf(Unsigned statement, long act) {
    boolean wanted =
        switch (statement) {
          case UnsignedVote vote ->
              Act.kind(act) == Act.VOTE
                  && vote.leaf().equals(evidence.leaves.block(Act.leaf(act)).commitment());
          case UnsignedTimeout _ -> Act.kind(act) != Act.VOTE;
          case UnsignedProposal _, UnsignedCommitVote _, UnsignedDaVote _, UnsignedReport _ ->
              false;
        };
    return wanted && statement.view().value() == Act.view(act);
  }

  /** Returns the new record if the reports so far have let the node rejoin. */
  Optional<SafetyRecord> recordAfterReports() {
    Committee committee = evidence.membership.committee();
    int seat = committee.indexOf(self).orElse(-1);
    returned
        .flatMap(back -> guard.objectionToReturn(back.after(), back.reports(), committee, seat))
        .ifPresent(objection -> complaints.add("the guard objects to a rejoin: " + objection));
    return returned.map(Effect.Return::after);
  }

  int view() {
    return (int) replica.status().view().value();
  }

  Block decided() {
    return replica.status().decided();
  }

  Optional<EpochEnd> end() {
    return replica.end();
  }
}
