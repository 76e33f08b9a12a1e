package io.hotshot4j.runtimesim.check;

import io.hotshot4j.api.crypto.Epochs;
import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.api.types.StatementType;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.runtimesim.plan.Succession;
import io.hotshot4j.sim.check.LimitsChecker;
import io.hotshot4j.sim.kit.Violation;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Follows the epochs. Each has one end, for which quorums of both committees were ready and which
 * names the committee that the application named. A raise needs all next members. A node signs in
 * ascending epochs, and only as a member.
 */
public final class BoundaryWatch {
  /** The note for an end that changes the members or version without the raise that is named. */
  public static final String RAISE_LEFT_OUT = "limits: ends without the named raise";

  private static final String NAME = "boundary";

  private final List<PublicKey> keys;
  private final Optional<Succession> succession;
  private final QuorumScheme quorums;
  private final BitSet tampered;
  private final Epochs history;
  private final LimitsChecker limits;
  private final Consumer<String> notes;
  private final List<EpochWatch> epochs = new ArrayList<>();

  /** The latest epoch in which each node has signed since it last lost its disk. */
  private final Map<Integer, Epoch> signedIn = new HashMap<>();

  /** The announcements, each with the number of those before it. */
  private final Map<Ready, Integer> ready = new HashMap<>();

  /** The ending and closing blocks that have been proposed, and the announcements until then. */
  private final Map<Hash, Integer> lastBlocks = new HashMap<>();

  private record Ready(int node, Statement statement) {}

  BoundaryWatch(
      Genesis genesis,
      List<PublicKey> keys,
      Optional<Succession> succession,
      QuorumScheme quorums,
      BitSet tampered,
      Consumer<String> notes) {
    this.keys = keys;
    this.notes = notes;
    limits =
        new LimitsChecker(
            genesis, reached -> notes.accept(note(reached, genesis.availability().isDispersed())));
    this.succession = succession;
    this.quorums = quorums;
    this.tampered = tampered;
    history = new Epochs(genesis, quorums, Integer.MAX_VALUE);
    epochs.add(new EpochWatch(history.latest(), keys, quorums));
  }

  /** Returns the changes that the application names, if there are any. */
  public Optional<Succession> succession() {
    return succession;
  }

  /** Returns the note for a case of the limits that a run has reached. */
  public static String note(LimitsChecker.Coverage reached, boolean dispersed) {
    return "limits: " + reached + (dispersed ? ", with dispersed payloads" : "");
  }

  /** Returns the checker of the limits. */
  public LimitsChecker limits() {
    return limits;
  }

  /** Returns the epochs that any node knows. */
  public EpochHistory history() {
    return history;
  }

  EpochWatch of(Epoch epoch) {
    Violation.unless(
        history.membership(epoch).isPresent(),
        NAME,
        () -> "a node is in epoch " + epoch + ", but no node has stored the previous end");
    return epochs.get((int) (epoch.value() - Epoch.FIRST.value()));
  }

  void onTampered(int node) {
    epochs.forEach(epoch -> epoch.onTampered(node));
  }

  void onWiped(int node) {
    signedIn.remove(node);
    epochs.forEach(epoch -> epoch.onWiped(node));
  }

  /** A node is about to store an end. */
  public void onEnd(int node, EpochEnd end) {
    EpochWatch ended = of(end.epoch());
    history
        .objectionTo(ended.membership, end)
        .or(() -> history.add(end))
        .ifPresent(why -> {
          throw new Violation(NAME, "node " + node + " accepted the " + end + ": " + why);
        });
    ended.certificates.onBelieved(end.certificate());
    if (history.latest().epoch().value() > epochs.size()) {
      epochs.add(new EpochWatch(history.latest(), keys, quorums));
      tampered.stream().forEach(this::onTampered);
      requireReady(end, ended.membership.committee());
      requireReady(end, end.next().committee());
      limits.onEnd(end.block());
      limits.onMembership(history.latest());
      end.next().raisedLimits().ifPresent(raise -> requireAllReady(end, raise));
    }
  }

  private void requireAllReady(EpochEnd end, BlockLimits raise) {
    for (Member member : end.next().committee().members()) {
      int node = keys.indexOf(member.key());
      boolean isShort =
          succession
              .orElseThrow()
              .shortage()
              .filter(it -> it.node() == node && !it.allows(raise))
              .isPresent();
      Violation.unless(
          wasReady(node, end, end.next()) && !isShort,
          LimitsChecker.NAME,
          () -> "node " + node + (isShort ? " cannot take " : " was not ready for ") + raise);
    }
  }

  private void requireReady(EpochEnd end, Committee committee) {
    long stake =
        committee.members().stream()
            .filter(member -> wasReady(keys.indexOf(member.key()), end))
            .mapToLong(Member::stake)
            .sum();
    Violation.unless(
        stake >= committee.quorum(),
        NAME,
        () -> "only stake " + stake + " of " + committee + " was ready for the " + end);
  }

  /** Only an announcement that preceded the ending block counts. */
  private boolean wasReady(int node, EpochEnd end) {
    return wasReady(node, end, end.next().withoutRaise());
  }

  private boolean wasReady(int node, EpochEnd end, NextEpoch next) {
    int before = lastBlocks.getOrDefault(end.block().commitment(), ready.size());
    SigningDomain domain = of(end.epoch()).membership.domain();
    return ready.entrySet().stream()
        .filter(each -> each.getKey().node() == node && each.getValue() < before)
        .map(each -> each.getKey().statement())
        .filter(said -> said.domain().equals(domain) && said.epoch().equals(end.epoch().next()))
        .anyMatch(said -> covers(said, next));
  }

  /** An announcement counts for smaller committees, lower versions and lower limits too. */
  private boolean covers(Statement announcement, NextEpoch next) {
    ByteBuffer body = ByteBuffer.wrap(announcement.body().toByteArray());
    byte[] committee = new byte[Hash.LENGTH];
    return body.get(committee).getInt() >= next.protocolVersion()
        && succession.orElseThrow().covers(Hash.of(committee), next);
  }

  /** Returns whether a node has announced that it is ready for the latest epoch. */
  public boolean wasReady(int node) {
    return history
        .end(history.latest().root().leaf().epoch())
        .filter(end -> wasReady(node, end))
        .isPresent();
  }

  boolean isUsable(SafetyRecord record) {
    return history
        .end(record.epoch())
        .filter(end -> !record.isGoodAfter(end.block().view()))
        .isEmpty();
  }

  void onReady(int node, Statement statement) {
    ready.putIfAbsent(new Ready(node, statement), ready.size());
  }

  /** A node signs as a member. Returns the checkers of that epoch. */
  EpochWatch onSigned(int node, Statement statement) {
    EpochWatch epoch = of(statement.epoch());
    Violation.unless(
        epoch.seat(node) >= 0 && statement.domain().equals(epoch.membership.domain()),
        NAME,
        () -> "node " + node + " signed " + statement + ", which is not for " + epoch.membership);
    Epoch before = signedIn.getOrDefault(node, Epoch.FIRST);
    Violation.unless(
        before.compareTo(statement.epoch()) <= 0,
        NAME,
        () -> "node " + node + " signed in epoch " + statement.epoch() + " after epoch " + before);
    if (statement.type() != StatementType.REPORT
        && statement.type() != StatementType.BLANK_REPORT) {
      signedIn.put(node, statement.epoch());
    }
    return epoch;
  }

  /** Returns whether a node has signed in an epoch since it last lost its disk, and in no later. */
  public boolean signsIn(int node, Epoch epoch) {
    return epoch.equals(signedIn.get(node));
  }

  void onProposed(Block block) {
    limits.onAccepted(block);
    if (block.header().end().isPresent() || block.header().isClosing()) {
      lastBlocks.putIfAbsent(block.commitment(), ready.size());
    }
  }

  /** Returns whether signing this is a step from one epoch to the next. */
  public boolean crosses(int node, Statement statement) {
    return !statement.epoch().equals(Epoch.FIRST) && !signsIn(node, statement.epoch())
        || statement.type() == StatementType.VOTE
            && lastBlocks.containsKey(Hash.of(statement.body().toByteArray()));
  }

  /** An ending block declares the committee that its parent's state names, and no other limits. */
  void requireNamed(Block block, Block parent) {
    Optional<Committee> declared = block.header().end().map(NextEpoch::committee);
    Hash state = parent.header().stateCommitment();
    Violation.unless(
        declared.isEmpty() || declared.equals(succession.map(steps -> steps.committeeOf(state))),
        NAME,
        () -> block + " ends its epoch with a committee that the application did not name");
    if (declared.isPresent()) {
      Optional<BlockLimits> named = succession.orElseThrow().limitsOf(state);
      Optional<BlockLimits> raise = block.header().end().flatMap(NextEpoch::raisedLimits);
      Violation.unless(
          raise.isEmpty() || raise.equals(named),
          LimitsChecker.NAME,
          () -> block + " raises to limits that the application did not name");
      if (raise.isEmpty()
          && named.filter(it -> limits.isPossible(block.leaf().epoch(), it)).isPresent()) {
        notes.accept(RAISE_LEFT_OUT);
      }
    }
  }

  /** A node applies a block. Returns the checkers of its epoch. */
  EpochWatch onDecided(int node, Block block) {
    Membership membership = history.at(block.height());
    Optional<Block> end = history.end(membership.epoch()).map(EpochEnd::block);
    boolean isLast = end.filter(last -> last.height().equals(block.height())).isPresent();
    Violation.unless(
        block.leaf().epoch().equals(membership.epoch())
            && !block.header().isClosing()
            && (isLast ? end.get().equals(block) : block.header().end().isEmpty()),
        NAME,
        () -> "node " + node + " decided " + block + ", which is not a block of " + membership);
    limits.onDecided(block);
    return of(membership.epoch());
  }
}
