package io.hotshot4j.sim.check;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.core.Effect.Decided;
import io.hotshot4j.core.Footprint;
import io.hotshot4j.core.ReplicaStatus;
import io.hotshot4j.core.TraceEvent;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.rules.LeaderSchedule;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.safety.Unsigned;
import io.hotshot4j.core.safety.Unsigned.UnsignedCommitVote;
import io.hotshot4j.core.safety.Unsigned.UnsignedDaVote;
import io.hotshot4j.core.safety.Unsigned.UnsignedProposal;
import io.hotshot4j.core.safety.Unsigned.UnsignedReport;
import io.hotshot4j.core.safety.Unsigned.UnsignedTimeout;
import io.hotshot4j.core.safety.Unsigned.UnsignedVote;
import io.hotshot4j.sim.kit.FakeCrypto;
import io.hotshot4j.sim.kit.FakeVid;
import io.hotshot4j.sim.kit.Violation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Passes the actions of honest nodes to all checkers, which may throw a {@link Violation}. */
public final class Checkers {
  public final Ledger ledger;
  public final AgreementChecker agreement = new AgreementChecker();
  public final DeliveryChecker delivery;
  public final DurabilityChecker durability;
  public final AccountingChecker accounting;

  /** Checks the first epoch; {@link #onFootprint} checks any. */
  public final BoundsChecker bounds;

  public final CatchUpChecker catchUp = new CatchUpChecker(agreement);
  public final ExactlyOnceChecker exactlyOnce;
  public final IdempotenceChecker idempotence = new IdempotenceChecker();
  public final LivenessChecker liveness;
  public final LimitsChecker limits;

  /** Checks the first epoch; {@link #onStored} and {@link #onFinished} check any. */
  public final AvailabilityChecker availability;

  private final FakeCrypto crypto;
  private final FakeVid vid;
  private final BitSet byzantine;
  private final List<EpochCheckers> epochs = new ArrayList<>();

  /** The epoch of each node's replica. */
  private final EpochCheckers[] current;

  private final ChainChecker chain;
  private final BoundaryChecker boundary;
  private final MonotoneChecker monotone;
  private final Map<LimitsChecker.Coverage, Long> coverage =
      new EnumMap<>(LimitsChecker.Coverage.class);
  private long proposals;
  private long decidedByCommitVotes;

  /** Creates checkers for a network whose first epoch has this leader schedule. */
  public Checkers(
      Genesis genesis,
      FakeCrypto crypto,
      int nodes,
      BitSet byzantine,
      LeaderSchedule leaders,
      FakeVid vid) {
    this.crypto = crypto;
    this.vid = vid;
    this.byzantine = byzantine;
    int members = genesis.committee().size();
    ledger = new Ledger(genesis.block());
    EpochCheckers first =
        new EpochCheckers(
            Membership.of(genesis),
            IntStream.range(0, members).boxed().toList(),
            leaders,
            byzantine,
            crypto,
            vid,
            ledger);
    epochs.add(first);
    delivery = new DeliveryChecker(nodes);
    durability = new DurabilityChecker(nodes);
    chain = new ChainChecker(nodes, first.proofs);
    boundary = new BoundaryChecker(ledger);
    monotone = new MonotoneChecker(nodes);
    accounting = new AccountingChecker(byzantine);
    bounds = first.bounds;
    exactlyOnce =
        new ExactlyOnceChecker(
            (Block block) -> in(block.leaf().epoch()).leader(block.view()), byzantine);
    liveness = new LivenessChecker(members);
    limits = new LimitsChecker(genesis, reached -> coverage.merge(reached, 1L, Long::sum));
    availability = first.availability;
    current = new EpochCheckers[nodes];
    Arrays.fill(current, first);
  }

  private EpochCheckers in(Epoch epoch) {
    long index = epoch.value() - Epoch.FIRST.value();
    Violation.unless(
        index >= 0 && index < epochs.size(),
        BoundaryChecker.NAME,
        () -> "epoch " + epoch + " has not begun");
    return epochs.get((int) index);
  }

  /** Called once for each epoch after the first, in order, with the node in each of its seats. */
  public void onEpoch(Membership membership, List<Integer> nodes) {
    ledger.add(membership.root());
    limits.onEnd(membership.root());
    limits.onMembership(membership);
    epochs.add(
        new EpochCheckers(
            membership, nodes, LeaderSchedule.of(membership), byzantine, crypto, vid, ledger));
    liveness.onCommittee(nodes.size());
  }

  /** Called when a node takes an epoch for ended. */
  public void onEnd(int node, EpochEnd end) {
    boundary.onEnd(node, end);
    in(end.epoch()).certificates.onBelieved(end.certificate());
  }

  /** Called when a node starts or restarts. */
  public void onStarted(int node, DurableState disk, SafetyRecord used, ReplicaStatus status) {
    durability.onRecovered(node, disk, used);
    chain.onStarted(node, status.decided().leaf());
    delivery.onStarted(node, status.decided().height().value());
    onReplica(node, status);
  }

  /** Called when a running node has replaced its replica with that of the next epoch. */
  public void onReplica(int node, ReplicaStatus status) {
    current[node] = in(status.record().epoch());
    monotone.onStarted(node, status);
    current[node].evidence.onStarted(node);
  }

  /** Called when a node's disk has been wiped. */
  public void onWiped(int node) {
    durability.onWiped(node);
    boundary.onWiped(node);
    for (EpochCheckers epoch : epochs) {
      if (epoch.seat(node) >= 0) {
        epoch.signatures.onWiped(epoch.seat(node));
      }
    }
  }

  /** Called when a statement has been signed and is about to be sent. */
  public void onSaid(int node, DurableState disk, Unsigned unsigned, Statement statement) {
    EpochCheckers epoch = in(statement.epoch());
    int seat = epoch.seat(node);
    Violation.unless(
        seat >= 0 && statement.domain().equals(epoch.membership.domain()),
        BoundaryChecker.NAME,
        () -> "node " + node + " may not sign " + statement + " in " + epoch.membership);
    if (unsigned instanceof UnsignedReport report) {
      epoch.signatures.onReported(seat, report.draft(), statement);
    } else {
      epoch.signatures.onSigned(seat, statement);
      durability.onSaid(node, disk, unsigned);
    }
    boundary.onSaid(node, epoch.membership, disk, unsigned);
    switch (unsigned) {
      case UnsignedVote vote -> {
        epoch.committed.onVote(seat, vote.view(), vote.leaf());
        epoch.availability.onVote(seat, disk, vote);
        ledger.block(vote.leaf()).ifPresent(limits::onAccepted);
      }
      case UnsignedDaVote vote -> epoch.availability.onDaVote(seat, disk, vote);
      case UnsignedProposal _ -> proposals++;
      case UnsignedCommitVote vote -> epoch.committed.onCommitVote(seat, vote.view(), vote.leaf());
      case UnsignedReport _, UnsignedTimeout _ -> {}
    }
  }

  /** Called when a node has verified a message and is about to process it. */
  public void onAccepted(int node, Message message, ReplicaStatus status) {
    current[node].authenticity.onAccepted(node, message);
    current[node].evidence.before(node, message, status);
  }

  /** Called when a node has processed a message without crashing. */
  public void onTaken(int node, Message message, ReplicaStatus before) {
    current[node].evidence.after(node, message, before);
  }

  /** Returns the number of proposals by honest leaders so far. */
  public long proposals() {
    return proposals;
  }

  public void onDecided(int node, Decided decided) {
    EpochCheckers epoch = current[node];
    agreement.onDecided(node, decided.block());
    chain.onDecided(node, decided, epoch.proofs);
    boundary.onDecided(node, epoch.membership, decided.block());
    limits.onDecided(decided.block());
    epoch.certificates.onBelieved(decided.proof());
    if (decided.proof().commitCertificate().isPresent()) {
      decidedByCommitVotes++;
    }
  }

  /** Returns how often the chain has reached each case of the limits. */
  public Map<LimitsChecker.Coverage, Long> limitsCoverage() {
    return Map.copyOf(coverage);
  }

  /** Returns how often an honest node has decided a block by a commit certificate. */
  public long decidedByCommitVotes() {
    return decidedByCommitVotes;
  }

  /** Checks that the members of a decided block's epoch that are not doomed store its payload. */
  public void onStored(Block block, List<? extends DurableState> disks, BitSet doomed) {
    EpochCheckers epoch = in(block.leaf().epoch());
    epoch.availability.onDecided(block, epoch.disks(disks), epoch.seats(doomed));
  }

  /** Checks the same for all decided blocks at the end of a run. */
  public void onFinished(List<? extends DurableState> disks, BitSet doomed) {
    epochs.forEach(epoch -> epoch.availability.onEnd(epoch.disks(disks), epoch.seats(doomed)));
  }

  /** Checks the sizes of a node's collections against the limits of its epoch. */
  public void onFootprint(int node, Footprint footprint, ReplicaStatus status) {
    current[node].bounds.onFootprint(node, footprint, status);
  }

  public void onStatus(int node, ReplicaStatus status) {
    if (!monotone.onStatus(node, status)) {
      return;
    }
    CertificateChecker certificates = current[node].certificates;
    certificates.onBelieved(status.record().highQc());
    status.record().highTc().ifPresent(certificates::onBelieved);
  }

  public void onTrace(int node, TraceEvent event) {
    if (event instanceof TraceEvent.Equivocation told) {
      current[node].evidence.onEquivocation(node, told);
    }
  }
}
