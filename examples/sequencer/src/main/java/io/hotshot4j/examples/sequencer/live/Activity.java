package io.hotshot4j.examples.sequencer.live;

import io.hotshot4j.api.NodeEvent;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.transport.PeerId;
import java.time.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Collects statistics for the status web page: decided blocks, and each member's votes, views as
 * leader and timeouts. Keeps only a few minutes of history, however long the node runs.
 */
public final class Activity {
  private static final int CERTIFICATES = 40;
  private static final int LEADERS = 64;

  private final Clock clock;
  private final long since;

  // Guarded by this.
  private @Nullable Committee committee;
  private Epoch epoch = Epoch.FIRST;
  private final DecidedBlocks decided;
  private final Deque<Certificate> certificates = new ArrayDeque<>();
  private final SequencedMap<View, PublicKey> leaders = new LinkedHashMap<>();
  private final Set<PeerId> present = new HashSet<>();

  /**
   * Each member's statistics as leader, and whether it has equivocated. Keyed by public key,
   * because an index changes with the epoch.
   */
  private final Map<PublicKey, Tally> tallies = new HashMap<>();

  private static final class Tally {
    private long led;
    private long failed;
    private boolean contradicted;
  }

  private record Certificate(QuorumCertificate votes, boolean isOfCommitVotes) {}

  /** Creates an empty record of activity. */
  public Activity(Clock clock) {
    this.clock = clock;
    this.since = clock.millis();
    this.decided = new DecidedBlocks(since);
  }

  /** Returns the Unix time in milliseconds at which the record began. */
  public long since() {
    return since;
  }

  /** Sets the committee of the first epoch. Later calls have no effect. */
  public synchronized void learn(Committee members) {
    if (committee == null) {
      committee = members;
    }
  }

  /** Moves on to a later epoch, and drops the counts of the members that have left. */
  private void enter(Epoch next, Committee members) {
    if (next.compareTo(epoch) > 0) {
      epoch = next;
      committee = members;
      tallies.keySet().removeIf(key -> members.indexOf(key).isEmpty());
    }
  }

  /** Records that a peer has become reachable or unreachable. */
  public synchronized void onPeer(PeerId peer, boolean isPresent) {
    if (isPresent) {
      present.add(peer);
    } else {
      present.remove(peer);
    }
  }

  /** Returns whether a peer can be reached. */
  public synchronized boolean isPresent(PeerId peer) {
    return present.contains(peer);
  }

  /** Records a decided block. */
  public synchronized void decided(Block block, @Nullable CommitProof proof) {
    decided.add(block, leaders.get(block.view()), clock.millis());
    // Blocks that were decided together have the same certificate. Commit votes count as votes.
    if (proof != null && isNew(proof.childQc())) {
      certificates.addLast(new Certificate(proof.childQc(), proof.commitCertificate().isPresent()));
      if (certificates.size() > CERTIFICATES) {
        certificates.removeFirst();
      }
    }
  }

  /**
   * Returns whether a certificate is newer than the last one recorded. Views are compared only
   * within an epoch, because an epoch may reuse the last views of the previous one.
   */
  private boolean isNew(QuorumCertificate certificate) {
    Certificate last = certificates.peekLast();
    return last == null
        || !last.votes().epoch().equals(certificate.epoch())
        || certificate.view().isAfter(last.votes().view());
  }

  // ---------------------------------------------------------------- the node's events

  /** Updates the statistics from a consensus event, such as a new view or a timeout. */
  public synchronized void onNext(NodeEvent event) {
    switch (event) {
      case NodeEvent.ViewEntered entered -> {
        tally(entered.leader()).led++;
        leaders.put(entered.view(), entered.leader());
        if (leaders.size() > LEADERS) {
          leaders.pollFirstEntry();
        }
      }
      case NodeEvent.ViewTimedOut timedOut -> {
        @Nullable PublicKey leader = leaders.get(timedOut.view());
        if (leader != null) {
          tally(leader).failed++;
        }
      }
      case NodeEvent.Equivocation equivocation -> tally(equivocation.culprit()).contradicted = true;
      case NodeEvent.EpochBegun begun -> enter(begun.epoch(), begun.committee());
      case NodeEvent.BlockDecided _,
          NodeEvent.ForkSeen _,
          NodeEvent.ConnectionChanged _,
          NodeEvent.ChangeDue _,
          NodeEvent.VersionUnknown _,
          NodeEvent.Trouble _ -> {}
    }
  }

  private Tally tally(PublicKey member) {
    return tallies.computeIfAbsent(member, _ -> new Tally());
  }

  // ---------------------------------------------------------------- results

  /** Returns the block totals for each recent second in which a block was decided, oldest first. */
  public synchronized List<Second> seconds() {
    return decided.seconds(clock.millis());
  }

  /** The latest blocks, the newest first. */
  public synchronized List<RecentBlock> blocks() {
    return decided.blocks(this::indexOf);
  }

  private int indexOf(@Nullable PublicKey key) {
    return committee == null || key == null ? -1 : committee.indexOf(key).orElse(-1);
  }

  /**
   * Returns the activity of each member of the current epoch. Switches to that epoch first, in case
   * no event has reported it.
   *
   * @param self this node's key; it counts as present
   */
  public synchronized List<MemberActivity> members(Membership now, Optional<PublicKey> self) {
    enter(now.epoch(), now.committee());
    List<MemberActivity> members = new ArrayList<>();
    for (int member = 0; member < now.committee().size(); member++) {
      PublicKey key = now.committee().member(member).key();
      StringBuilder votes = new StringBuilder();
      for (Certificate each : certificates) {
        if (each.votes().epoch().equals(now.epoch())) {
          char missed = each.isOfCommitVotes() ? '-' : '0';
          votes.append(each.votes().signers().contains(member) ? '1' : missed);
        }
      }
      Tally tally = tallies.getOrDefault(key, new Tally());
      members.add(
          new MemberActivity(
              self.equals(Optional.of(key)) || present.contains(key.toPeerId()),
              votes.toString(),
              tally.led,
              tally.failed,
              tally.contradicted));
    }
    return members;
  }
}
