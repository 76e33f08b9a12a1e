package io.hotshot4j.api.types;

import java.util.ArrayList;
import java.util.List;

/**
 * Certifies that a quorum timed out in a view. Each signer signed the view of its highest quorum
 * certificate, and the highest of those certificates is included (as in Jolteon and DiemBFT v4).
 *
 * @param view the view that timed out
 * @param epoch the epoch of that view
 * @param groups the signers, grouped by the view they signed, in strictly ascending order
 * @param highQc a quorum certificate for exactly the highest signed view
 */
public record TimeoutCertificate(
    View view, Epoch epoch, List<Group> groups, QuorumCertificate highQc) {

  /**
   * The signers whose highest quorum certificates are for the same view.
   *
   * @param highQcView the view they signed
   * @param signers the members in the group
   * @param proof the quorum scheme's proof for their timeout statement
   */
  public record Group(View highQcView, SignerSet signers, Bytes proof) {}

  /** Creates a certificate with a copy of the list. */
  public TimeoutCertificate {
    groups = List.copyOf(groups);
  }

  /**
   * Returns the highest quorum certificate view that any signer reported in its timeout. The next
   * leader may not extend a lower certificate.
   */
  public View highestSignedView() {
    return groups.isEmpty() ? View.GENESIS : groups.getLast().highQcView();
  }

  /** Returns the statement that the members of a group signed. */
  public Statement statement(SigningDomain domain, Group group) {
    return Statement.timeout(domain, epoch, view, group.highQcView());
  }

  /** Returns the signers of all groups. */
  public SignerSet signers() {
    SignerSet all = SignerSet.NONE;
    for (Group group : groups) {
      all = all.union(group.signers());
    }
    return all;
  }

  /** Writes the canonical encoding. */
  public CanonicalWriter write(CanonicalWriter writer) {
    writer.i64(view.value()).i64(epoch.value()).i32(groups.size());
    for (Group group : groups) {
      writer.i64(group.highQcView().value());
      writer.bytes(group.signers().encoded()).bytes(group.proof());
    }
    return highQc.write(writer);
  }

  /** Reads a value written by {@link #write}, without verifying it. */
  public static TimeoutCertificate read(CanonicalReader reader) throws DecodeException {
    View view = new View(reader.counter("view"));
    Epoch epoch = new Epoch(reader.counter("epoch"));
    int count = reader.count(Committee.MAX_MEMBERS, "number of groups");
    List<Group> groups = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      groups.add(
          new Group(
              new View(reader.counter("high QC view")),
              SignerSet.decode(
                  reader.bytes(Committee.MAX_MEMBERS / 8, "length of a bitmap of signers")),
              reader.bytes(QuorumCertificate.MAX_PROOF_BYTES, "length of a proof")));
    }
    return new TimeoutCertificate(view, epoch, groups, QuorumCertificate.read(reader));
  }

  @Override
  public String toString() {
    return "TC of view " + view;
  }
}
