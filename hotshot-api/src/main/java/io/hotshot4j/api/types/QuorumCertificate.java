package io.hotshot4j.api.types;

/**
 * Certifies that a quorum of an epoch's committee voted for a leaf in a view.
 *
 * @param leaf the leaf commitment
 * @param view the view of the leaf and its votes
 * @param epoch the epoch of the votes
 * @param signers the members that voted
 * @param proof the quorum scheme's proof for the vote statement; empty only for the genesis
 */
public record QuorumCertificate(Hash leaf, View view, Epoch epoch, SignerSet signers, Bytes proof) {
  /** The maximum size of a proof. */
  public static final int MAX_PROOF_BYTES = 1 << 20;

  /** Returns the statement that every signer signed. */
  public Statement statement(SigningDomain domain) {
    return Statement.vote(domain, epoch, view, leaf);
  }

  /** Returns whether both certificates are for the same leaf, view and epoch. */
  public boolean certifiesSameAs(QuorumCertificate other) {
    return leaf.equals(other.leaf) && view.equals(other.view) && epoch.equals(other.epoch);
  }

  /** Writes the canonical encoding. */
  public CanonicalWriter write(CanonicalWriter writer) {
    return writer
        .hash(leaf)
        .i64(view.value())
        .i64(epoch.value())
        .bytes(signers.encoded())
        .bytes(proof);
  }

  /** Reads a value written by {@link #write}, without verifying it. */
  public static QuorumCertificate read(CanonicalReader reader) throws DecodeException {
    return new QuorumCertificate(
        reader.hash(),
        new View(reader.counter("view")),
        new Epoch(reader.counter("epoch")),
        SignerSet.decode(reader.bytes(Committee.MAX_MEMBERS / 8, "length of a bitmap of signers")),
        reader.bytes(MAX_PROOF_BYTES, "length of a proof"));
  }

  @Override
  public String toString() {
    return "QC of " + leaf.abbreviated() + " (view " + view + ")";
  }
}
