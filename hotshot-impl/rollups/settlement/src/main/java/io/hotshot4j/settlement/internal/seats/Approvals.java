package io.hotshot4j.settlement.internal.seats;

import io.hotshot4j.api.crypto.Signer;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.Statement;
import io.hotshot4j.node.members.Change;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Collects the approvals of the changes of members that this node has recently offered to the
 * others. Not thread-safe.
 */
final class Approvals {
  private final Verifier verifier;

  /**
   * The changes of members that this node has offered, with their approvals, by hash, oldest first.
   */
  private final SequencedMap<Hash, Change> offered = new LinkedHashMap<>();

  private record Received(PublicKey publicKey, Signature signature) implements Signer {
    @Override
    public CompletionStage<Signature> sign(Statement statement) {
      return CompletableFuture.completedFuture(signature);
    }
  }

  Approvals(Verifier verifier) {
    this.verifier = verifier;
  }

  static Statement statement(Change change) {
    return Statement.approval(change.domain(), change.epoch(), change.hash());
  }

  /**
   * Starts collecting approvals for a change of members, and drops the changes that it makes
   * obsolete.
   */
  void open(Change change) {
    Change known = offered.remove(change.hash());
    offered
        .values()
        .removeIf(old ->
            old.number() != change.number()
                || !old.epoch().equals(change.epoch())
                || !old.expires().equals(change.expires()));
    offered.put(change.hash(), known == null ? change : known);
    if (offered.size() > Readiness.SPREAD_ROUNDS) {
      offered.pollFirstEntry();
    }
  }

  void clear() {
    offered.clear();
  }

  void add(PublicKey member, Frame.Consent consent) {
    Change change = offered.get(consent.change());
    if (change != null
        && change.notApproving().contains(member)
        && verifier.verify(member, statement(change), consent.signature())) {
      offered.put(consent.change(), change.approvedBy(new Received(member, consent.signature())));
    }
  }

  /**
   * Returns the latest offered change that a quorum has approved, or else the latest one offered.
   */
  Change best() {
    return offered.values().stream()
        .reduce((older, newer) -> hasQuorum(older) && !hasQuorum(newer) ? older : newer)
        .orElseThrow();
  }

  static boolean hasQuorum(Change change) {
    return change.approvedStake() >= change.current().quorum();
  }
}
