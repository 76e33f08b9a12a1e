package io.hotshot4j.sim.check;

import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.core.Effect.Decided;
import io.hotshot4j.core.verify.CommitProofVerifier;
import io.hotshot4j.sim.kit.Violation;

/** I-1: each node decides consecutive heights, linked by hash, with valid commit proofs. */
public final class ChainChecker {
  private static final String NAME = "I-1 chain";

  private final CommitProofVerifier firstProofs;
  private final Leaf[] last;

  /** Creates a checker with a separate verifier, because the nodes' own may be mutated. */
  public ChainChecker(int nodes, CommitProofVerifier proofs) {
    this.firstProofs = proofs;
    this.last = new Leaf[nodes];
  }

  public void onStarted(int node, Leaf decided) {
    last[node] = decided;
  }

  public void onDecided(int node, Decided decided) {
    onDecided(node, decided, firstProofs);
  }

  /** Checks a block with the verifier of its epoch. */
  void onDecided(int node, Decided decided, CommitProofVerifier proofs) {
    Leaf leaf = decided.block().leaf();
    Leaf before = last[node];
    Violation.unless(
        leaf.parent().equals(before.commitment())
            && leaf.height().equals(before.height().next())
            && leaf.view().isAfter(before.view()),
        NAME,
        () -> "node " + node + " decided " + leaf + " right after " + before);
    Violation.unless(
        isAbout(decided.proof(), leaf) && proofs.isValid(decided.proof()),
        NAME,
        () -> "node " + node + " decided " + leaf + " with an invalid commit proof");
    last[node] = leaf;
  }

  /** Far below a directly decided block there is no room for a proof of one's own. */
  private static boolean isAbout(CommitProof proof, Leaf leaf) {
    return proof.isAbout(leaf.commitment())
        || proof.path().size() == CommitProof.MAX_PATH
            && proof.subject().height().isAfter(leaf.height());
  }
}
