package io.hotshot4j.sim.internal.fairness;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.Limits;
import io.hotshot4j.core.message.BlockResponse;
import io.hotshot4j.core.message.Certificates;
import io.hotshot4j.core.message.CommitVote;
import io.hotshot4j.core.message.DaProposal;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Proposal;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.message.Timeout;
import io.hotshot4j.core.message.Vote;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.safety.Unsigned.UnsignedTimeout;
import io.hotshot4j.core.votes.VoteCollector;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.sim.kit.VirtualTime;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Controls the faulty members according to the {@link Tactics} of each view. It sees the views and
 * timers of honest members, and faulty members hear each other without delay. Faulty leaders never
 * include an honest member's transaction.
 */
final class Coalition {
  private static final long HEARTBEAT_NANOS = 100 * VirtualTime.MILLI;
  private static final long LATE_ANSWER_NANOS = 450 * VirtualTime.MILLI;
  private static final int MAX_PLANTED = 16;
  private static final int RECONNECTIONS = 10;
  private static final long RECONNECTION_NANOS = 15 * VirtualTime.MILLI;

  private final FairnessRun run;
  private final Seating seating;
  private final Dice dice;
  private final List<Integer> faulty;

  /** The honest members, in the order in which they become permanent victims. */
  private final List<Integer> honest;

  private final List<LateMessages> late = new ArrayList<>();
  private final Map<Long, List<Integer>> victims = new HashMap<>();
  private final VoteCollector secretVotes;
  private final BitSet planted = new BitSet();
  private long secretlyCertified;

  Coalition(FairnessRun run, Dice dice) {
    this.run = run;
    this.dice = dice;
    seating = run.plan.seating;
    faulty = seating.faulty();
    honest = new ArrayList<>(seating.honest());
    Collections.rotate(honest, dice.below(honest.size()));
    for (int member = 0; member < seating.size(); member++) {
      late.add(new LateMessages(run, member));
    }
    secretVotes =
        new VoteCollector(Membership.of(run.genesis), run.crypto, run.genesis.committee().quorum());
  }

  private boolean leads(long view) {
    return seating.isFaulty(run.leader(view));
  }

  // ---------------------------------------------------------------- victims

  private List<Integer> victims(long view) {
    return victims.computeIfAbsent(view, this::chooseVictims);
  }

  private List<Integer> chooseVictims(long view) {
    Tactics.Victims choice = run.plan.tactics(view).victims();
    IntStream candidates =
        switch (choice) {
          case ONE, MANY -> honest.stream().mapToInt(Integer::intValue);
          case NEXT_LEADER, NEXT_LEADERS ->
              IntStream.rangeClosed(1, seating.size()).map(ahead -> run.leader(view + ahead));
          // Requests for a block go to its leader, and then start at the seat view + member.
          case FIRST_TO_ASK, ALL_THAT_ASK ->
              faulty.stream().mapToInt(seat -> Math.floorMod(seat - view, seating.size()));
        };
    boolean single =
        choice == Tactics.Victims.ONE
            || choice == Tactics.Victims.NEXT_LEADER
            || choice == Tactics.Victims.FIRST_TO_ASK;
    List<Integer> chosen = new ArrayList<>();
    long room = seating.spareStake();
    for (int member : candidates.distinct().toArray()) {
      if (!seating.isFaulty(member)
          && seating.stake(member) <= room
          && (!single || chosen.isEmpty())) {
        chosen.add(member);
        room -= seating.stake(member);
      }
    }
    return chosen;
  }

  private boolean isVictim(int member, long view) {
    return victims(view).contains(member);
  }

  // ---------------------------------------------------------------- what faulty members send

  /**
   * Returns whether a statement that a faulty member has signed is hidden even from its own
   * replica.
   */
  boolean keepsSecret(Message message) {
    if (message instanceof Vote vote && !leads(vote.view().value())) {
      collect(vote);
      return run.plan.tactics(vote.view().value()).voting() == Tactics.Voting.ABSTAIN;
    }
    return false;
  }

  /** Sends, delays or drops a faulty member's message. */
  void send(Packet packet, int to) {
    Message message = packet.message;
    long current = run.node(packet.from).view();
    if (seating.isFaulty(to)) {
      run.network.deliverAfter(0, packet, to);
    } else if (message instanceof Proposal proposal) {
      lead(packet, to, proposal.view().value(), false);
    } else if (message instanceof DaProposal payload) {
      lead(packet, to, payload.view().value(), true);
    } else if (message instanceof BlockResponse || message instanceof RangeResponse) {
      Tactics.Answers answers = run.plan.tactics(current).answers();
      if (answers != Tactics.Answers.NEVER) {
        run.network.deliverAfter(
            answers == Tactics.Answers.LATE ? LATE_ANSWER_NANOS : 0, packet, to);
      }
    } else if (passes(message, to, current)) {
      run.network.send(packet, to);
    }
  }

  private boolean passes(Message message, int to, long current) {
    if (message instanceof CommitVote vote) {
      long view = vote.view().value();
      return switch (run.plan.commitVotesTo) {
        case EVERYONE -> true;
        case NOBODY -> false;
        case VICTIMS -> isVictim(to, view);
        case OTHERS -> !isVictim(to, view);
        case NEXT_LEADER -> to == run.leader(view + 1);
      };
    }
    if (message instanceof Vote vote) {
      long view = vote.view().value();
      Tactics tactics = run.plan.tactics(view);
      return !isVictim(to, view)
          || (leads(view)
              ? tactics.collecting() != Tactics.Collecting.NOT_TO_VICTIMS
              : tactics.voting() != Tactics.Voting.NOT_TO_VICTIMS);
    }
    if (message instanceof Timeout timeout) {
      return run.plan.tactics(timeout.view().value()).timeouts() == Tactics.Timeouts.WHEN_DUE;
    }
    return !(message instanceof Certificates)
        || run.plan.tactics(current).collecting() == Tactics.Collecting.PROMPT
        || run.plan.tactics(current).collecting() == Tactics.Collecting.NOT_TO_VICTIMS
            && !isVictim(to, current);
  }

  private void lead(Packet packet, int to, long view, boolean payload) {
    Tactics.Leading leading = run.plan.tactics(view).leading();
    boolean withheld =
        switch (leading) {
          case SILENT -> true;
          case ONLY_FOR_VICTIMS -> !isVictim(to, view);
          case NO_PAYLOAD -> payload;
          case NO_PAYLOAD_FOR_VICTIMS -> payload && isVictim(to, view);
          case NO_PROPOSAL_FOR_VICTIMS, LATE_AND_NOT_FOR_VICTIMS -> isVictim(to, view);
          case PROMPT, LATE_PAYLOAD, LATE_PROPOSAL, LATE_FOR_VICTIMS -> false;
        };
    if (leading == Tactics.Leading.LATE_PROPOSAL
        || leading == Tactics.Leading.LATE_AND_NOT_FOR_VICTIMS && !withheld
        || leading == Tactics.Leading.LATE_PAYLOAD && payload
        || leading == Tactics.Leading.LATE_FOR_VICTIMS && isVictim(to, view)) {
      late.get(to).hold(packet, view);
    } else if (!withheld) {
      run.network.send(packet, to);
    }
  }

  void onDeadline(int member, long atNanos) {
    late.get(member).onDeadline(atNanos);
  }

  /**
   * Returns the transactions of a faulty leader's block. A payload can only be withheld if there is
   * one.
   */
  BitSet transactionsFor(View view) {
    BitSet transactions = new BitSet();
    if (run.plan.tactics(view.value()).leading() != Tactics.Leading.PROMPT || dice.chance(0.5)) {
      transactions.set(run.contents.newTransaction());
    }
    return transactions;
  }

  // ---------------------------------------------------------------- certificates held back

  private boolean holdsBack(long view) {
    Tactics.Collecting collecting = run.plan.tactics(view).collecting();
    return !leads(view)
        && collecting != Tactics.Collecting.PROMPT
        && collecting != Tactics.Collecting.NOT_TO_VICTIMS;
  }

  /**
   * Returns what a faulty replica gets to see of a message, or null. A replica that has a
   * certificate builds on it, so the votes for one that is held back go to the coalition instead.
   */
  @Nullable Packet admit(Packet packet, Node to) {
    boolean collectors = seating.size() > Limits.VOTE_TO_EVERYONE_MEMBERS;
    if (packet.message instanceof Vote vote && holdsBack(vote.view().value())) {
      collect(vote);
      return collectors ? null : packet;
    }
    if (collectors && to.view() == secretlyCertified && isVictim(packet.from, secretlyCertified)) {
      return null;
    }
    if (collectors
        && packet.message instanceof Timeout timeout
        && timeout.vote().isPresent()
        && holdsBack(timeout.view().value())) {
      collect(timeout.vote().get());
      return new Packet(
          packet.from,
          new Timeout(
              timeout.view(),
              timeout.epoch(),
              timeout.signer(),
              timeout.highQc(),
              timeout.timeoutCertificate(),
              Optional.empty(),
              timeout.signature()));
    }
    return packet;
  }

  private void collect(Vote vote) {
    long view = vote.view().value();
    if (view > secretlyCertified && holdsBack(view)) {
      secretVotes.add(vote);
      secretVotes.certificate(vote.view(), vote.leaf()).ifPresent(this::onSecretCertificate);
    }
  }

  private void onSecretCertificate(QuorumCertificate qc) {
    long view = qc.view().value();
    secretlyCertified = view;
    secretVotes.forgetUpTo(qc.view());
    Tactics.Collecting collecting = run.plan.tactics(view).collecting();
    if (collecting == Tactics.Collecting.HOLD_BACK || victims(view).isEmpty()) {
      return;
    }
    Packet packet = new Packet(faulty.getFirst(), new Certificates(qc, Optional.empty()));
    int victim = victims(view).getFirst();
    if (collecting == Tactics.Collecting.SHOW_ONE_LATE) {
      late.get(victim).hold(packet, view);
    } else {
      run.network.deliverAfter(0, packet, victim);
    }
  }

  // ---------------------------------------------------------------- at the start of a view

  /** The first honest member has entered a view. */
  void onViewEntered(long view) {
    if (faulty.isEmpty()) {
      return;
    }
    Tactics tactics = run.plan.tactics(view);
    if (tactics.planting() != Tactics.Planting.NOBODY && planted.cardinality() < MAX_PLANTED) {
      BitSet transaction = new BitSet();
      transaction.set(run.contents.newTransaction());
      planted.or(transaction);
      for (int member : honest) {
        if (isVictim(member, view) == (tactics.planting() == Tactics.Planting.VICTIMS)) {
          run.time.after(0, () -> run.node(member).onForwarded(transaction));
        }
      }
    }
    if (tactics.reconnects() && leads(view + 1)) {
      PeerId next = run.node(run.leader(view + 1)).peer;
      for (int member : honest) {
        run.time.after(0, () -> run.node(member).step(new Input.PeerChanged(next, false)));
        run.time.after(0, () -> run.node(member).step(new Input.PeerChanged(next, true)));
      }
    }
    if (tactics.reconnects() && !leads(view)) {
      for (int i = 1; i <= RECONNECTIONS; i++) {
        run.time.after(i * RECONNECTION_NANOS, () -> reconnectLeader(view));
      }
    }
    if (tactics.heartbeats() == Tactics.Heartbeats.ALL) {
      faulty.forEach(this::sendCertificates);
    }
    if (tactics.heartbeats() != Tactics.Heartbeats.NOBODY && leads(view)) {
      beat(view, HEARTBEAT_NANOS / 2);
    }
  }

  /** A leader's messages over a new connection must not pass for a heartbeat. */
  private void reconnectLeader(long view) {
    Node leader = run.node(run.leader(view));
    for (int member : honest) {
      if (member != leader.index && run.highestView() == view) {
        leader.step(new Input.PeerChanged(run.node(member).peer, true));
      }
    }
  }

  void onDecided(BitSet transactions) {
    planted.andNot(transactions);
  }

  private void beat(long view, long afterNanos) {
    run.time.after(
        afterNanos,
        () -> {
          if (run.highestView() == view) {
            sendCertificates(run.leader(view));
            beat(view, HEARTBEAT_NANOS);
          }
        });
  }

  private void sendCertificates(int sender) {
    SafetyRecord record = run.node(sender).record();
    Packet packet = new Packet(sender, new Certificates(record.highQc(), record.highTc()));
    honest.forEach(member -> run.network.deliverAfter(0, packet, member));
  }

  /**
   * Sends a premature timeout in an honest leader's view, and makes a faulty leader propose at
   * once.
   */
  void onFaultyMemberEntered(Node node) {
    long view = node.view();
    if (run.leader(view) == node.index
        && run.plan.tactics(view).leading() != Tactics.Leading.PROMPT) {
      node.pretendToBeBusy();
    }
    Tactics.Timeouts timeouts = run.plan.tactics(view).timeouts();
    SafetyRecord record = node.record();
    if (leads(view)
        || timeouts == Tactics.Timeouts.WHEN_DUE
        || timeouts == Tactics.Timeouts.NEVER
        || record.highQc().view().value() >= view) {
      return;
    }
    Packet packet =
        new Packet(
            node.index,
            node.sign(
                new UnsignedTimeout(
                    new View(view),
                    Epoch.FIRST,
                    node.index,
                    record.highQc(),
                    record.highTc().filter(tc -> tc.view().value() == view - 1),
                    Optional.empty())));
    for (int member : honest) {
      boolean told =
          switch (timeouts) {
            case AT_ONCE_TO_VICTIMS -> isVictim(member, view);
            case AT_ONCE_TO_OTHERS -> !isVictim(member, view);
            case AT_ONCE_NOT_TO_LEADER -> member != run.leader(view);
            case AT_ONCE, WHEN_DUE, NEVER -> true;
          };
      if (told) {
        run.network.deliverAfter(0, packet, member);
      }
    }
  }
}
