package io.hotshot4j.node.members;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.l1.internal.PositionWriter;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The layout in which a chain's headers and snapshots carry the state of membership changes. The
 * format is part of the rules for valid blocks, so all nodes of a network need the same one.
 */
public enum ChainFormat {
  /**
   * The format for any application. Each header that the application builds repeats the state of
   * membership changes, followed by the application's own data.
   */
  GENERAL,

  /**
   * The format of the example sequencer, whose state commitment is the root of the block tree. Its
   * snapshots are {@link TreeSnapshots}. Its transactions start with a namespace, and it can
   * {@linkplain Members#followL1 follow L1}.
   */
  BLOCK_TREE,

  /**
   * The format of the example EVM node, whose state commitment changes only in blocks with a
   * payload. The application's snapshot must be an encoded block tree, or empty. The application's
   * data in a header is empty or an {@link L1Position#headerPrefix}, which precedes the membership
   * data. The application must validate that position, and confirm this by accepting the block with
   * the position as the {@code reference} of its state. Otherwise a header with a prefix is
   * invalid.
   */
  EXECUTED;

  /**
   * Returns the L1 position (how far the chain has followed L1) in a header of {@link #BLOCK_TREE}
   * or {@link #EXECUTED}. It is empty before the first batch of L1 messages, if the block inherits
   * its parent's position, or if the header is malformed.
   */
  public static Optional<L1Position> l1Position(BlockHeader header) {
    try {
      // Decode as BLOCK_TREE for both formats. They differ only in that, with EXECUTED, the header
      // of an epoch's last block never has an L1 position.
      return HeaderPart.position(BLOCK_TREE, header);
    } catch (ChangeException _) {
      return Optional.empty();
    }
  }

  /**
   * Returns whether a block's header has well-formed membership data in this format.
   *
   * @param members the size of the block's committee
   */
  public boolean hasMembersData(Block block, int members) {
    try {
      if (block.header().end().isPresent()) {
        var _ = HeaderPart.Ending.of(this, block.header());
        return true;
      }
      return HeaderPart.summary(this, block, members).isPresent();
    } catch (DecodeException | ChangeException _) {
      return false;
    }
  }

  /**
   * Combines the membership data and the wrapped application's data into a header's application
   * field.
   */
  Bytes join(Bytes members, Bytes own) {
    if (this == GENERAL) {
      int length = members.length() + own.length() + Integer.BYTES;
      return new CanonicalWriter(length).raw(members).raw(own).i32(own.length()).toBytes();
    }
    if (this == EXECUTED && L1Position.afterPrefix(own).isEmpty()) {
      return own.isEmpty() ? members : concat(own, members);
    }
    if (!own.isEmpty()) {
      throw new IllegalStateException("headers of the format " + this + " have no other data");
    }
    return members;
  }

  /**
   * Throws if the application writes an L1 position at the start of headers, but this format does
   * not allow that.
   */
  void requireSupport(Application inner) {
    if (this != EXECUTED && inner instanceof PositionWriter writer && writer.writesPosition()) {
      throw new IllegalStateException(
          ("headers of the format %s cannot start with the L1 position: use"
                  + " Members.create(ChainFormat.EXECUTED, ...) from the network's first start, or"
                  + " do not call followL1")
              .formatted(this));
    }
  }

  static Bytes concat(Bytes first, Bytes second) {
    return new CanonicalWriter(first.length() + second.length()).raw(first).raw(second).toBytes();
  }

  /** Returns whether a header has no membership data and does not end its epoch. */
  boolean isSilent(BlockHeader header) {
    return this == GENERAL
        ? isBare(header)
        : header.end().isEmpty() && membersData(header).isEmpty();
  }

  /**
   * Returns whether a header has the flag that says its payload contains an L1 entry, a signed
   * batch of L1 messages (rule W3 in doc/spec/committee.md). {@link L1EntryInclusionRules}
   * validates that claim.
   */
  boolean announcesEntry(BlockHeader header) {
    return this == BLOCK_TREE
        && header.end().isEmpty()
        && L1Position.announcesEntry(header.application());
  }

  /**
   * Returns the membership data in a header. In a header that ends an epoch, this data comes first,
   * because contracts need it there.
   */
  Bytes membersData(BlockHeader header) {
    Bytes all = header.application();
    if (announcesEntry(header)) {
      int start = L1Position.PREFIX_BYTES + 1;
      return all.slice(start, all.length() - start);
    }
    if (this != GENERAL) {
      return header.end().isPresent() ? all : L1Position.afterPrefix(all);
    }
    return all.isEmpty()
        ? all
        : all.slice(0, all.length() - Integer.BYTES - ownData(header).length());
  }

  /** Returns the wrapped application's data in a header. */
  Bytes ownData(BlockHeader header) {
    Bytes all = header.application();
    if (this == BLOCK_TREE || all.isEmpty()) {
      return Bytes.EMPTY;
    }
    if (this == EXECUTED) {
      return all.slice(0, all.length() - membersData(header).length());
    }
    int end = all.length() - Integer.BYTES;
    int length =
        end < 0 ? -1 : ByteBuffer.wrap(all.slice(end, Integer.BYTES).toByteArray()).getInt();
    if (length < 0 || length >= end) {
      throw ChangeException.invalid("the header's application data lacks the state of changes");
    }
    return all.slice(end - length, length);
  }

  /**
   * Returns whether a header starts with an L1 position (how far the chain has followed L1) that
   * the application has not validated. The application shows that it has by returning the position
   * as the {@code reference} of {@code accepted}.
   */
  boolean hasUncheckedPosition(BlockHeader header, StateRef accepted) {
    Bytes own = this == EXECUTED ? ownData(header) : Bytes.EMPTY;
    return !own.isEmpty()
        && !(accepted.reference() instanceof L1Position checked
            && checked.headerPrefix().equals(own));
  }

  /**
   * Returns whether a block may be a fallback block: an empty one that the engine has built in
   * place of the application.
   */
  boolean isFallback(Block block, Hash parentState) {
    return this == BLOCK_TREE
        ? block.header().stateCommitment().equals(parentState)
        : isEmpty(block.header());
  }

  /** Returns whether a header has nothing from the application, and does not end its epoch. */
  static boolean isBare(BlockHeader header) {
    return header.application().isEmpty() && header.end().isEmpty();
  }

  static boolean isEmpty(BlockHeader header) {
    return isBare(header) && header.payloadLength() == 0;
  }
}
