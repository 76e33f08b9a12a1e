package io.hotshot4j.node.members;

import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Signature;
import io.hotshot4j.api.types.SignerSet;
import io.hotshot4j.api.types.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * A current member's signature on a change. {@code member} is the signer's index in the committee.
 */
record ChangeApproval(int member, Signature signature) {
  static final int SIGNATURE_BYTES = 64;

  /**
   * Verifies the approvals, which are in ascending order of their members, and throws at the first
   * invalid one.
   */
  static void verify(
      List<ChangeApproval> approvals, Committee committee, Statement statement, Verifier verifier) {
    for (ChangeApproval approval : approvals) {
      PublicKey key = committee.member(approval.member).key();
      if (!verifier.verify(key, statement, approval.signature)) {
        throw new ChangeException(
            "invalid_approval",
            ("the approval of %s does not match the change, so the file was altered after it was"
                    + " signed: approve an unaltered copy, or propose again")
                .formatted(key));
      }
    }
  }

  static SignerSet signers(List<ChangeApproval> approvals) {
    return SignerSet.of(approvals.stream().mapToInt(ChangeApproval::member).toArray());
  }

  static KeyOrSignatureListCodec format(List<ChangeApproval> approvals) {
    return KeyOrSignatureListCodec.of(
        approvals.stream().map(each -> each.signature.encoded()).toList(), SIGNATURE_BYTES);
  }

  /** Returns the most bytes that one of these approvals takes in a list. */
  static int maxBytes(List<ChangeApproval> approvals) {
    return Integer.BYTES + format(approvals).maxBytes(Signature.MAX_LENGTH);
  }

  static CanonicalWriter writeAll(CanonicalWriter writer, List<ChangeApproval> approvals) {
    KeyOrSignatureListCodec format = format(approvals);
    format.write(writer);
    approvals.forEach(each -> format.writeValue(writer.i32(each.member), each.signature.encoded()));
    return writer;
  }

  /** Reads the approvals of distinct members of a committee, in ascending order. */
  static List<ChangeApproval> readAll(CanonicalReader reader, int members) throws DecodeException {
    List<ChangeApproval> approvals = new ArrayList<>();
    int previous = -1;
    KeyOrSignatureListCodec format =
        KeyOrSignatureListCodec.read(reader, members, SIGNATURE_BYTES, "number of approvals");
    for (int i = format.count(); i > 0; i--) {
      int member = reader.count(members - 1, "index of an approving member");
      if (member <= previous) {
        throw new DecodeException("approvals must be from distinct members, in ascending order");
      }
      previous = member;
      approvals.add(
          new ChangeApproval(
              member, new Signature(format.readValue(reader, Signature.MAX_LENGTH))));
    }
    format.require(format(approvals));
    return approvals;
  }
}
