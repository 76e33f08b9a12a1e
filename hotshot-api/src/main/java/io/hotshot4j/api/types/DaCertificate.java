package io.hotshot4j.api.types;

/**
 * Certifies that a quorum of the data availability (DA) committee has stored a payload and verified
 * it against both commitments.
 *
 * @param payload the payload commitment
 * @param vid the commitment to the payload's shares
 * @param view the view of the proposal and its votes
 * @param epoch the epoch of the votes
 * @param signers the members that voted
 * @param proof the quorum scheme's proof for the vote statement
 */
public record DaCertificate(
    Hash payload, Hash vid, View view, Epoch epoch, SignerSet signers, Bytes proof) {
  /** Returns the statement that every signer signed. */
  public Statement statement(SigningDomain domain) {
    return Statement.daVote(domain, epoch, view, payload, vid);
  }

  /** Returns whether this certificate is for the payload of the given header. */
  public boolean certifies(BlockHeader header) {
    return payload.equals(header.payloadCommitment()) && vid.equals(header.vidCommitment());
  }

  /** Writes the canonical encoding. */
  public CanonicalWriter write(CanonicalWriter writer) {
    return writer
        .hash(payload)
        .hash(vid)
        .i64(view.value())
        .i64(epoch.value())
        .bytes(signers.encoded())
        .bytes(proof);
  }

  /** Reads a value written by {@link #write}, without verifying it. */
  public static DaCertificate read(CanonicalReader reader) throws DecodeException {
    return new DaCertificate(
        reader.hash(),
        reader.hash(),
        new View(reader.counter("view")),
        new Epoch(reader.counter("epoch")),
        SignerSet.decode(reader.bytes(Committee.MAX_MEMBERS / 8, "length of a bitmap of signers")),
        reader.bytes(QuorumCertificate.MAX_PROOF_BYTES, "length of a proof"));
  }

  @Override
  public String toString() {
    return "DA certificate of " + payload.abbreviated() + " (view " + view + ")";
  }
}
