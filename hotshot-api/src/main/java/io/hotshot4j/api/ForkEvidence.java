package io.hotshot4j.api;

import io.hotshot4j.api.types.CommitCertificate;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.TimeoutCertificate;
import io.hotshot4j.api.types.View;
import java.util.List;

/**
 * Proof that members holding at least a third of the stake are Byzantine. Members that lost their
 * records of what they had signed and were misled by such a group into signing again are
 * indistinguishable from Byzantine ones. Every certificate has been verified; anyone with the
 * genesis can verify it again.
 *
 * @param what a description of the conflict
 * @param accusations the conflicting statements; incomplete or empty if this node lacks the
 *     certificates
 */
public record ForkEvidence(String what, List<Accusation> accusations) {
  /** Creates the evidence with a copy of the list. */
  public ForkEvidence {
    accusations = List.copyOf(accusations);
  }

  /** Returns the indices of all members that are proven to be Byzantine. */
  public SignerSet culprits() {
    SignerSet all = SignerSet.NONE;
    for (Accusation accusation : accusations) {
      all = all.union(accusation.culprits());
    }
    return all;
  }

  /** Two statements that no honest member signs together. */
  public sealed interface Accusation {
    /** Returns the indices of the members that signed both statements. */
    SignerSet culprits();
  }

  /**
   * Two blocks were certified in the same view. Members that voted for both are Byzantine.
   *
   * @param first the certificate of one block
   * @param second the certificate of a different block in the same view
   */
  public record DoubleCertificate(QuorumCertificate first, QuorumCertificate second)
      implements Accusation {
    @Override
    public SignerSet culprits() {
      return first.signers().intersection(second.signers());
    }
  }

  /**
   * Members voted for a block, so they knew its parent's quorum certificate, but they reported a
   * lower certificate when they timed out in that view or a later one.
   *
   * @param parent the leaf whose certificate was ignored
   * @param child a leaf that extends the parent
   * @param childQc the child's certificate
   * @param timeouts a timeout certificate for the child's view or a later one
   */
  public record ForgottenLock(
      Leaf parent, Leaf child, QuorumCertificate childQc, TimeoutCertificate timeouts)
      implements Accusation {
    @Override
    public SignerSet culprits() {
      return signedBelow(parent.view(), timeouts).intersection(childQc.signers());
    }
  }

  /**
   * Members cast a commit vote for a block, but they reported a lower certificate when they timed
   * out in that view or a later one.
   *
   * @param commits the block's commit certificate
   * @param timeouts a timeout certificate for the block's view or a later one
   */
  public record BrokenCommit(CommitCertificate commits, TimeoutCertificate timeouts)
      implements Accusation {
    @Override
    public SignerSet culprits() {
      return signedBelow(commits.view(), timeouts).intersection(commits.signers());
    }
  }

  private static SignerSet signedBelow(View lock, TimeoutCertificate timeouts) {
    SignerSet signers = SignerSet.NONE;
    for (TimeoutCertificate.Group group : timeouts.groups()) {
      if (lock.isAfter(group.highQcView())) {
        signers = signers.union(group.signers());
      }
    }
    return signers;
  }
}
