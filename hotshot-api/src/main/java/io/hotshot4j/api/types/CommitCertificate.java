package io.hotshot4j.api.types;

/**
 * The commit votes (second-round votes) of a quorum for one leaf, which decide that leaf and its
 * ancestors. It is valid only in an epoch whose protocol version {@linkplain
 * SigningDomain#hasCommitVotes has commit votes}, and never counts as a {@link QuorumCertificate}.
 *
 * @param leaf the leaf commitment
 * @param view the view of the leaf
 * @param epoch the epoch of the leaf
 * @param signers the members that cast a commit vote
 * @param proof the quorum scheme's proof for the commit statement
 */
public record CommitCertificate(Hash leaf, View view, Epoch epoch, SignerSet signers, Bytes proof) {
  /** Returns the statement that every signer signed. */
  public Statement statement(SigningDomain domain) {
    return Statement.commit(domain, epoch, view, leaf);
  }

  @Override
  public String toString() {
    return "commit certificate of " + leaf.abbreviated() + " (view " + view + ")";
  }
}
