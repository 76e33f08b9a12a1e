package io.hotshot4j.sim.check;

import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.core.Limits;
import io.hotshot4j.core.ReplicaStatus;
import io.hotshot4j.core.TraceEvent;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.CommitVote;
import io.hotshot4j.core.message.DaCertified;
import io.hotshot4j.core.message.DaVote;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.PayloadMessage;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RequestMessage;
import io.hotshot4j.core.message.ResponseMessage;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.ViewMessage;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.core.rules.LeaderSchedule;
import io.hotshot4j.sim.kit.Violation;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * I-15: who is accused is guilty, and anybody can check it by the evidence alone; who was seen to
 * vote twice in a view is accused.
 */
final class EvidenceChecker {
  private static final String NAME = "I-15 evidence";

  private final Membership membership;
  private final LeaderSchedule leaders;
  private final Verifier signatures;
  private final BitSet byzantine;
  private final Map<Seen, Message> first = new HashMap<>();
  private final Set<Accusation> accused = new HashSet<>();

  private record Seen(int node, int signer, long view, boolean commit) {}

  private record Signed(int signer, Statement statement, Signature signature) {}

  private record Accusation(int node, int member) {}

  EvidenceChecker(
      Membership membership, LeaderSchedule leaders, Verifier signatures, BitSet byzantine) {
    this.membership = membership;
    this.leaders = leaders;
    this.signatures = signatures;
    this.byzantine = byzantine;
  }

  /** Clears a node's record of messages, which it loses in a restart. */
  void onStarted(int node) {
    first.keySet().removeIf(seen -> seen.node() == node);
    accused.removeIf(accusation -> accusation.node() == node);
  }

  void onEquivocation(int node, TraceEvent.Equivocation told) {
    int member = told.member();
    Violation.unless(
        byzantine.get(member), NAME, () -> "node " + node + " accused honest member " + member);
    Statement one = signed(told.first()).statement();
    Statement other = signed(told.second()).statement();
    Violation.unless(
        one.type() == other.type()
            && one.view().equals(other.view())
            && one.epoch().equals(other.epoch())
            && !one.body().equals(other.body()),
        NAME,
        () -> "the statements in the evidence do not conflict: " + told);
    Violation.unless(
        isSignedBy(member, signed(told.first())) && isSignedBy(member, signed(told.second())),
        NAME,
        () -> "the evidence is not validly signed: " + told);
    accused.add(new Accusation(node, member));
  }

  /** A node is about to take a verified message. */
  void before(int node, Message message, ReplicaStatus status) {
    if (isKeptVote(message, status)) {
      first.putIfAbsent(seen(node, message), message);
    }
  }

  /** It has taken it. */
  void after(int node, Message message, ReplicaStatus before) {
    Message known = isKeptVote(message, before) ? first.get(seen(node, message)) : null;
    if (known != null
        && !known.equals(message)
        && !signed(known).statement().equals(signed(message).statement())) {
      Violation.unless(
          accused.contains(new Accusation(node, signed(message).signer())),
          NAME,
          () ->
              "node %s saw %s and %s but reported no equivocation".formatted(node, known, message));
    }
  }

  private Seen seen(int node, Message vote) {
    return new Seen(
        node,
        signed(vote).signer(),
        ((ViewMessage) vote).view().value(),
        vote instanceof CommitVote);
  }

  private boolean isKeptVote(Message message, ReplicaStatus status) {
    return switch (message) {
      case CommitVote vote ->
          vote.view().isAfter(status.decided().view()) && isInWindow(vote, status);
      case Vote vote ->
          vote.view().isAfter(status.record().highQc().view()) && isInWindow(vote, status);
      case ViewMessage _, Certificates _, PayloadMessage _, RequestMessage _, ResponseMessage _ ->
          false;
    };
  }

  /** A replica that has decided the end of its epoch takes no more input. */
  private boolean isInWindow(ViewMessage vote, ReplicaStatus status) {
    long view = vote.view().value();
    long current = status.view().value();
    return !membership.isEndedBy(status.decided())
        && view > current - Limits.VIEW_MEMORY
        && view <= current + Limits.VIEW_WINDOW;
  }

  private boolean isSignedBy(int member, Signed signed) {
    PublicKey key = membership.committee().member(member).key();
    return signed.signer() == member
        && signatures.verify(key, signed.statement(), signed.signature());
  }

  private Signed signed(Message message) {
    SigningDomain domain = membership.domain();
    return switch (message) {
      case Vote vote -> new Signed(vote.signer(), vote.statement(domain), vote.signature());
      case CommitVote vote -> new Signed(vote.signer(), vote.statement(domain), vote.signature());
      case DaVote vote -> new Signed(vote.signer(), vote.statement(domain), vote.signature());
      case Timeout timeout ->
          new Signed(timeout.signer(), timeout.statement(domain), timeout.signature());
      case Proposal proposal ->
          new Signed(
              leaders.leader(proposal.view()), proposal.statement(domain), proposal.signature());
      case DaCertified _, Certificates _, PayloadMessage _, RequestMessage _, ResponseMessage _ ->
          throw new IllegalArgumentException("not a signed statement: " + message);
    };
  }
}
