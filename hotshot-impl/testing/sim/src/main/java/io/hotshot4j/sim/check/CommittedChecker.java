package io.hotshot4j.sim.check;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.View;
import io.hotshot4j.sim.kit.Violation;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * I-1: the core safety property, checked even before any node decides. A leaf is certifiable once
 * its honest votes and all Byzantine members form a quorum. A leaf is committed if it has a
 * certifiable child in the next view, or if its commit votes form a quorum in the same way, and
 * every certifiable leaf of a later view must extend it.
 */
public final class CommittedChecker {
  private static final String NAME = "I-1 committed";

  private final Committee committee;
  private final BitSet byzantine;
  private final Ledger ledger;
  private final long byzantineWeight;
  private final Map<Vote, BitSet> votes = new HashMap<>();
  private final Map<Vote, BitSet> commitVotes = new HashMap<>();
  private final List<Leaf> certifiable = new ArrayList<>();
  private Leaf committed;

  private record Vote(View view, Hash leaf) {}

  public CommittedChecker(Committee committee, BitSet byzantine, Ledger ledger, Leaf genesis) {
    this.committee = committee;
    this.byzantine = byzantine;
    this.ledger = ledger;
    this.committed = genesis;
    this.byzantineWeight =
        byzantine.stream().mapToLong(index -> committee.member(index).stake()).sum();
  }

  public void onVote(int member, View view, Hash commitment) {
    Leaf leaf =
        ledger
            .leaf(commitment)
            .orElseThrow(() -> new Violation(NAME, "a vote for a leaf that no node has stored"));
    Violation.unless(
        leaf.view().equals(view),
        NAME,
        () -> "member " + member + " voted in view " + view + " for " + leaf);
    if (completesQuorum(votes, new Vote(view, commitment), member)) {
      onCertifiable(leaf);
    }
  }

  /**
   * Checks that a commit vote is for a certifiable block below the end of its epoch (C1), and
   * counts it.
   */
  public void onCommitVote(int member, View view, Hash commitment) {
    Vote vote = new Vote(view, commitment);
    Violation.unless(
        weight(votes.getOrDefault(vote, new BitSet())) >= committee.quorum(),
        NAME,
        () -> "member " + member + " cast a commit vote without a certificate: " + vote);
    Block block = ledger.block(commitment).orElseThrow();
    Violation.unless(
        block.header().end().isEmpty() && !block.header().isClosing(),
        BoundaryChecker.NAME,
        () -> "member " + member + " cast a commit vote for the ending or closing " + block);
    if (completesQuorum(commitVotes, vote, member)) {
      onCommitted(block.leaf());
    }
  }

  private boolean completesQuorum(Map<Vote, BitSet> cast, Vote vote, int member) {
    if (byzantine.get(member)) {
      return false;
    }
    BitSet voters = cast.computeIfAbsent(vote, _ -> new BitSet());
    long before = weight(voters);
    voters.set(member);
    return before < committee.quorum() && weight(voters) >= committee.quorum();
  }

  private long weight(BitSet voters) {
    return byzantineWeight
        + voters.stream().mapToLong(index -> committee.member(index).stake()).sum();
  }

  private void onCertifiable(Leaf leaf) {
    for (Leaf other : certifiable) {
      Violation.unless(
          !other.view().equals(leaf.view()),
          NAME,
          () -> leaf + " and " + other + " are certifiable in the same view");
    }
    checkExtends(leaf);
    certifiable.add(leaf);
    Leaf parent =
        ledger.leaf(leaf.parent()).orElseThrow(() -> new Violation(NAME, "unknown parent"));
    if (leaf.view().follows(parent.view())) {
      onCommitted(parent);
    }
  }

  private void onCommitted(Leaf leaf) {
    if (!leaf.view().isAfter(committed.view())) {
      Violation.unless(
          ledger.isOrExtends(committed, leaf),
          NAME,
          () -> leaf + " and " + committed + " conflict and are both committed");
      return;
    }
    Violation.unless(
        ledger.isOrExtends(leaf, committed), NAME, () -> leaf + " conflicts with " + committed);
    committed = leaf;
    certifiable.forEach(this::checkExtends);
    certifiable.removeIf(old -> committed.view().value() - old.view().value() > 100);
  }

  private void checkExtends(Leaf leaf) {
    Violation.unless(
        !leaf.view().isAfter(committed.view()) || ledger.isOrExtends(leaf, committed),
        NAME,
        () -> leaf + " can be certified and does not extend the committed " + committed);
  }
}
