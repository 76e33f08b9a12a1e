package io.hotshot4j.core.tree;

import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Hash;
import java.util.Comparator;

/**
 * Identifies the payload or share that a node stores for a block.
 *
 * @param payload the payload's commitment; {@link Hash#ZERO} for a share
 * @param vid the commitment to its shares; {@link Hash#ZERO} without dispersal
 * @param length its size in bytes, or {@link #ANY} if validation or reconstruction checks that
 * @param transactions the number of transactions, or {@link #ANY}
 */
public record PayloadKey(Hash payload, Hash vid, int length, int transactions)
    implements Comparable<PayloadKey> {
  /** Stands for a size that is not compared. */
  public static final int ANY = -1;

  private static final Comparator<PayloadKey> ORDER =
      Comparator.comparing(PayloadKey::payload)
          .thenComparing(PayloadKey::vid)
          .thenComparing(PayloadKey::length)
          .thenComparing(PayloadKey::transactions);

  /** Returns a key without sizes. */
  public static PayloadKey ofAnySize(Hash payload, Hash vid) {
    return new PayloadKey(payload, vid, ANY, ANY);
  }

  /** The data that a node stores, which determines the header fields in its key. */
  public enum Kind {
    /** The payload, without dispersal. */
    PAYLOAD,
    /** The payload, which must also match the VID commitment and both sizes. */
    DISPERSED_PAYLOAD,
    /** This node's share. */
    SHARE;

    /** Returns the key for the block with this header. */
    public PayloadKey of(BlockHeader header) {
      return switch (this) {
        case PAYLOAD -> PayloadKey.ofAnySize(header.payloadCommitment(), Hash.ZERO);
        case DISPERSED_PAYLOAD ->
            new PayloadKey(
                header.payloadCommitment(),
                header.vidCommitment(),
                header.payloadLength(),
                header.transactionCount());
        case SHARE -> PayloadKey.ofAnySize(Hash.ZERO, header.vidCommitment());
      };
    }
  }

  @Override
  public int compareTo(PayloadKey other) {
    return ORDER.compare(this, other);
  }
}
