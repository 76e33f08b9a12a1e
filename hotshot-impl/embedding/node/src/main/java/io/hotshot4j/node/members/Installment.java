package io.hotshot4j.node.members;

import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import java.util.List;

/**
 * The part of a change that one header carries. The approvals come first, and then the members.
 *
 * @param descriptor which change it belongs to
 * @param approvals none once a quorum has been reached
 * @param seats the next of the named members; none before a quorum has been reached
 * @param rest the hash of the members that follow; zero if there are none
 */
record Installment(
    ChangeDescriptor descriptor, List<ChangeApproval> approvals, List<Seat> seats, Hash rest) {
  /** The most approvals in one header. An installment with fewer must complete a quorum. */
  static final int FULL = 230;

  /** The space for approvals and seats in a header, after everything of fixed length. */
  private static final int SPACE = BlockHeader.MAX_APPLICATION_BYTES - 256;

  /**
   * Returns the most approvals that fit in one header: {@link #FULL}, or fewer if these signatures
   * are too long for that.
   */
  static int full(List<ChangeApproval> approvals) {
    return Math.min(FULL, SPACE / ChangeApproval.maxBytes(approvals));
  }

  /**
   * Returns the part of a change for one header: these approvals, and as many of the proposed
   * members from index {@code from} on as fit.
   */
  static Installment of(Change change, List<ChangeApproval> approvals, int from) {
    List<Seat> all = change.next().seats();
    int limits = change.limits().isPresent() ? ChangeDescriptor.LIMITS_BYTES : 0;
    int room = SPACE - limits - approvals.size() * ChangeApproval.maxBytes(approvals);
    int to = Math.min(all.size(), from + room / Seat.maxBytes(all));
    return new Installment(
        change.descriptor(),
        approvals,
        all.subList(from, to),
        Roster.chain(all.subList(to, all.size()), Hash.ZERO));
  }

  /**
   * Returns a part of a change with only approvals and no proposed members, for a header in which
   * the approvals do not yet reach a quorum.
   */
  static Installment ofApprovals(ChangeDescriptor descriptor, List<ChangeApproval> approvals) {
    return new Installment(descriptor, approvals, List.of(), descriptor.roster());
  }

  CanonicalWriter write(CanonicalWriter writer) {
    return Seat.writeAll(ChangeApproval.writeAll(descriptor.write(writer), approvals), seats)
        .hash(rest);
  }

  static Installment read(CanonicalReader reader, int members) throws DecodeException {
    return new Installment(
        ChangeDescriptor.read(reader),
        ChangeApproval.readAll(reader, members),
        Seat.readAll(reader),
        reader.hash());
  }
}
