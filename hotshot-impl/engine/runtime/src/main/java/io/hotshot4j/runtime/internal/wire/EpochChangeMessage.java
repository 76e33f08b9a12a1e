package io.hotshot4j.runtime.internal.wire;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.Signature;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** A message about the boundary between epochs. The replica never sees one. */
public sealed interface EpochChangeMessage {

  /**
   * Carries announcements that members are ready for the next epoch. It is sent by the member
   * itself or relayed by a leader.
   *
   * @param next the epoch that they are ready for
   */
  record Ready(Epoch next, List<Announcement> announcements) implements EpochChangeMessage {
    /** The maximum number of announcements in a message. */
    public static final int MAX_ANNOUNCEMENTS = 128;

    /** Copies the list. */
    public Ready {
      announcements = List.copyOf(announcements);
    }
  }

  /**
   * A signed {@linkplain io.hotshot4j.api.types.Statement#ready statement} that a member is ready.
   *
   * @param committee the hash of the next committee
   * @param protocolVersion the highest version that the member allows
   */
  record Announcement(PublicKey signer, Hash committee, int protocolVersion, Signature signature) {}

  /**
   * Requests the ends of epochs, that is, the proofs of how each epoch ended.
   *
   * @param from the first epoch whose end the sender lacks
   * @param below the height below which it lacks that epoch's closing leaves (those after its last
   *     block, which prove that block final), or the genesis height if it has none of them
   */
  record EndsRequest(Epoch from, BlockHeight below) implements EpochChangeMessage {}

  /**
   * A response with the ends of consecutive epochs: the last block of each, with its proof.
   *
   * @param latest the latest epoch that the sender knows, or 0 if it {@linkplain #unconfirmed
   *     cannot tell}
   */
  record Ends(Epoch latest, List<Piece> pieces) implements EpochChangeMessage {
    /** The maximum number of epoch ends, or parts of them, in a message. */
    public static final int MAX_PIECES = 64;

    /** Copies the list. */
    public Ends {
      pieces = List.copyOf(pieces);
    }

    /**
     * Returns the response to send if the sender's own state may be stale: if it carries no proof
     * of an ended epoch, {@code latest} becomes 0, meaning unknown. The receiver can verify such
     * proofs itself, but a stale sender must not assure it that no later epoch exists.
     */
    public Ends unconfirmed() {
      return pieces.isEmpty() ? new Ends(new Epoch(0), pieces) : this;
    }
  }

  /**
   * An epoch's last block with the proof that it is final, or a part of that if the proof has many
   * closing leaves (the leaves between that block and the certificate). Parts go from the
   * certificate downwards, so each can be verified when it arrives.
   *
   * @param descending consecutive closing leaves, highest first
   * @param block the epoch's last block, if it is the parent of the lowest leaf
   */
  record Piece(QuorumCertificate certificate, List<Leaf> descending, Optional<Block> block) {
    /** The maximum number of leaves in one piece of the proof that an epoch has ended. */
    public static final int MAX_LEAVES = 256;

    /** Copies the list. */
    public Piece {
      descending = List.copyOf(descending);
    }

    /**
     * Returns the epoch's last block with its proof, unverified, if this piece claims to contain
     * the whole proof.
     */
    public Optional<EpochEnd> whole() {
      List<Leaf> closing = new ArrayList<>(descending);
      Collections.reverse(closing);
      return block
          .filter(last -> last.header().end().isPresent() && !closing.isEmpty())
          .map(last -> new EpochEnd(last, closing, certificate));
    }
  }
}
