package io.hotshot4j.sim.check;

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
 * certifiable child in the next view, and every certifiable leaf of a later view must extend it.
 */
public final class CommittedChecker {
  private static final String NAME = "I-1 committed";

  private final Committee committee;
  private final BitSet byzantine;
  private final Ledger ledger;
  private final long byzantineWeight;
  private final Map<Vote, BitSet> votes = new HashMap<>();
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
    if (byzantine.get(member)) {
      return;
    }
    BitSet voters = votes.computeIfAbsent(new Vote(view, commitment), vote -> new BitSet());
    long before = weight(voters);
    voters.set(member);
    if (before < committee.quorum() && weight(voters) >= committee.quorum()) {
      onCertifiable(leaf);
    }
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
