package io.hotshot4j.sim.world;

import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.api.types.StatementType;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.Recovered;
import io.hotshot4j.core.Replica;
import io.hotshot4j.core.ReplicaConfig;
import io.hotshot4j.core.Tuning;
import io.hotshot4j.core.rules.Ruleset;
import io.hotshot4j.core.safety.SafetyGuard;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.safety.Unsigned;
import io.hotshot4j.sim.internal.pacing.PacingPlan;
import io.hotshot4j.sim.internal.pacing.TimeScale;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.Violation;
import io.hotshot4j.sim.kit.VirtualTime;
import io.hotshot4j.sim.mutant.Mutant;
import io.hotshot4j.sim.plan.FaultKind;
import io.hotshot4j.sim.plan.Role;
import io.hotshot4j.transport.PeerId;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Takes a running node from epoch to epoch, as the runtime does: it keeps the chain of ends,
 * exchanges them with peers, and creates the replica of each epoch.
 */
final class Handover {
  private static final long ANSWER_PAUSE_NANOS = 500 * VirtualTime.MILLI;
  private static final long LONGEST_REPEAT_NANOS = 8_000 * VirtualTime.MILLI;

  private final World world;
  private final Cluster cluster;
  private final Incarnation incarnation;
  private final SimNode node;
  private final Persistence persistence;
  private final Dice dice;
  private final Mutant mutant;
  private final Epochs epochs;
  private final Set<PeerId> present = new LinkedHashSet<>();

  /** When each peer was last sent ends or asked for them because of one of its messages. */
  private final Map<Integer, Long> answered = new HashMap<>();

  private SafetyGuard guard;
  private Membership membership;
  private boolean named;

  Handover(
      World world,
      Cluster cluster,
      Incarnation incarnation,
      Persistence persistence,
      Recovered stored) {
    this.world = world;
    this.cluster = cluster;
    this.incarnation = incarnation;
    this.node = incarnation.node();
    this.persistence = persistence;
    this.dice = incarnation.dice();
    this.mutant = world.config.mutant();
    boolean recordLost = node.disk.isRecordLost() && mutant != Mutant.SIGNS_WITHOUT_RECORD;
    guard =
        recordLost ? SafetyGuard.withoutRecord(stored.record()) : new SafetyGuard(stored.record());
    epochs = new Epochs(world.genesis, world.crypto, Integer.MAX_VALUE);
    node.disk.ends().forEach(epochs::addVerified);
    Block decided = stored.decided();
    membership = epochs.at(decided.height().next());
    Violation.unless(
        membership.root().equals(decided)
            || membership.epoch().equals(decided.leaf().epoch()) && !membership.isEndedBy(decided),
        "I-8 durability",
        () -> "node " + node.index + " has decided " + decided + " but lacks an end");
  }

  Membership membership() {
    return membership;
  }

  SafetyGuard guard() {
    return guard;
  }

  /** Returns the peers that the node takes for reachable. */
  Set<PeerId> present() {
    return present;
  }

  void onPeer(Input.PeerChanged changed) {
    if (changed.present()) {
      present.add(changed.peer());
    } else {
      present.remove(changed.peer());
    }
  }

  Ruleset rules() {
    Committee committee =
        mutant == Mutant.OLD_THRESHOLDS ? world.genesis.committee() : membership.committee();
    return mutant.withLimits(mutant.rules(committee), world.genesis);
  }

  /** The option may change at every start of a replica. In version 1 it must have no effect. */
  private boolean castsCommitVotes() {
    return !membership.domain().hasCommitVotes()
        || !world.plan.strikes(FaultKind.COMMIT_VOTES_OFF, 0.5, dice);
  }

  boolean sendsBeforeDurable(Unsigned unsigned) {
    return mutant == Mutant.SEND_BEFORE_DURABLE
        || mutant == Mutant.COMMIT_VOTE_BEFORE_DURABLE
            && unsigned.statement(membership.domain()).type() == StatementType.COMMIT;
  }

  /** Creates the replica for the epoch that follows the stored chain. */
  Replica replica(Recovered stored) {
    membership = epochs.at(stored.decided().height().next());
    node.epoch = membership.epoch();
    named = false;
    boolean resets =
        guard.hasRecord()
            ? mutant == Mutant.RECORD_RESET_AT_RESTART
            : mutant == Mutant.CLEAN_BY_CATCHING_UP && world.seat(membership, node) >= 0;
    if (resets && !membership.epoch().equals(Epoch.FIRST)) {
      guard = new SafetyGuard(SafetyRecord.initial(membership.rootCertificate()));
    }
    guard.enter(membership, epoch -> epochs.end(epoch).orElseThrow().block().view());
    PacingPlan pacing = PacingPlan.of(world.config.seed());
    return new Replica(
        ReplicaConfig.of(
                membership,
                node.key,
                guard.maySignIn(membership.epoch()),
                pacing.timing(node.index, world.scenario.timing),
                world.crypto)
            .withRules(castsCommitVotes() ? mutant.withCommitVotes(rules()) : rules())
            .withTuning(
                Tuning.NONE.withPacing(pacing.spacing(node.index), pacing.trails(node.index))),
        stored.in(membership, guard, () -> Sha256.hash(Bytes.ofUtf8("start " + dice.number()))));
  }

  /** Gives the replica the end of its epoch and the latest committee, if that end is known. */
  void passEnd() {
    Committee latest =
        (mutant == Mutant.ASKS_ONLY_FORMER_MEMBERS ? membership : epochs.latest()).committee();
    epochs
        .end(membership.epoch())
        .ifPresent(end -> incarnation.tell(new Input.EndReceived(end, latest, present)));
  }

  /** Tells the replica whom the application names, once its decided state makes a change due. */
  void name() {
    Optional<NextEpoch> due = world.due(membership, incarnation.status().decided().height().next());
    if (!named && due.isPresent()) {
      named = true;
      Set<PeerId> peers = new LinkedHashSet<>();
      world.nodes(due.get().committee()).forEach(member -> peers.add(member.peer));
      incarnation.tell(new Input.MembersNamed(peers));
    }
  }

  /** Sends the end that began the epoch to both committees until a block of it is certified. */
  void announce() {
    if (!membership.epoch().equals(Epoch.FIRST)) {
      announce(membership, TimeScale.nanos(world.scenario.viewTimeoutNanos));
    }
  }

  private void announce(Membership begun, long pauseNanos) {
    if (!begun.equals(epochs.latest())) {
      return;
    }
    if (!isAtBoundary()) {
      cluster.mayLeave(node, begun);
      return;
    }
    Epoch ended = begun.root().leaf().epoch();
    Stream.of(epochs.membership(ended).orElseThrow(), begun)
        .flatMap(each -> world.members(each).stream())
        .distinct()
        .filter(member -> !member.equals(node))
        .forEach(member -> send(member, ended));
    long longer = Math.min(2 * pauseNanos, LONGEST_REPEAT_NANOS);
    world.time.after(pauseNanos, () -> incarnation.whenAwake(() -> announce(begun, longer)));
  }

  /** Returns whether an epoch has ended and the node knows no certified block of the next one. */
  boolean isAtBoundary() {
    return !membership.equals(epochs.latest())
        || !membership.epoch().equals(Epoch.FIRST)
            && incarnation.status().record().highQc().equals(membership.rootCertificate());
  }

  /**
   * Stores a verified end unless it is known. The replica then learns whom else to ask for blocks.
   */
  void keep(EpochEnd end) {
    if (epochs.end(end.epoch()).isEmpty()) {
      world.onEnd(node, end);
      epochs.addVerified(end);
      if (mutant != Mutant.END_NOT_STORED) {
        persistence.write(disk -> disk.append(end));
      }
      world.time.after(0, () -> incarnation.whenAwake(this::passEnd));
    }
  }

  /** Answers a message of an earlier epoch with ends, and one of a later epoch with a request. */
  void onOtherEpoch(SimNode from, Epoch claimed) {
    boolean earlier = claimed.compareTo(membership.epoch()) < 0;
    Long last = answered.get(from.index);
    if (!earlier && epochs.membership(claimed).isPresent()
        || last != null && world.time.nowNanos() - last < ANSWER_PAUSE_NANOS) {
      return;
    }
    answered.put(from.index, world.time.nowNanos());
    if (earlier) {
      send(from, claimed);
    } else {
      Epoch latest = epochs.latest().epoch();
      cluster.post(node, from, peer -> peer.send(node, latest));
    }
  }

  private void send(SimNode to, Epoch from) {
    List<EpochEnd> ends = epochs.ends(from, Integer.MAX_VALUE);
    boolean withheld =
        mutant == Mutant.END_NEVER_SENT
            || world.role(node.index) == Role.TRAITOR
                && world.plan.strikes(FaultKind.WITHHELD_END, 1, dice);
    if (!withheld && !ends.isEmpty()) {
      cluster.sendEnds(node, to, ends);
    }
  }

  /** Verifies and stores the ends that a peer has sent. */
  void onEnds(SimNode from, List<EpochEnd> ends) {

    for (EpochEnd end : ends) {
      int order = end.epoch().compareTo(epochs.latest().epoch());
      if (order > 0) {
        onOtherEpoch(from, end.epoch());
      } else if (order == 0 && incarnation.isAlive()) {
        Optional<String> objection = epochs.objectionTo(end).filter(_ -> !isOverlooked(end));
        Violation.unless(
            objection.isEmpty() || world.byzantine.get(from.index),
            "I-19 accounting",
            () -> "the " + end + " from honest node " + from.index + " was rejected: " + objection);
        if (objection.isEmpty()) {
          keep(end);
        }
      }
    }
  }

  private boolean isOverlooked(EpochEnd end) {
    return !world.byzantine.get(node.index)
        && (mutant == Mutant.END_UNCHECKED && end.isLinked()
            || mutant == Mutant.END_ACROSS_VIEW_GAP && epochs.isCertified(end.certificate()));
  }
}
