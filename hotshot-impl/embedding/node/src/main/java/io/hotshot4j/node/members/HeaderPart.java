package io.hotshot4j.node.members;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.l1.L1Position;
import java.util.Optional;

/**
 * The membership data in a block header. A header whose membership data is empty has no such part.
 */
sealed interface HeaderPart {
  int SUMMARY = 1;
  int ENDING = 2;

  /** Returns the sequence number of the latest approved change. */
  long number();

  /**
   * Returns the height of the latest earlier block that carries an installment (a part of a change)
   * or ends an epoch, or 0. A node that starts follows these links instead of reading every block.
   */
  long link();

  Bytes encoded();

  /**
   * The membership data of a header that does not end its epoch. Once a header has carried an
   * installment (a part of a membership change), the epoch's later headers repeat this summary.
   *
   * @param change the hash of the epoch's latest change that is completely on chain, or zero
   * @param transfer the hash of the changes that are only partly on chain, or zero
   */
  record Summary(
      long number, long link, Hash change, Hash transfer, Optional<Installment> installment)
      implements HeaderPart {
    @Override
    public Bytes encoded() {
      CanonicalWriter writer = new CanonicalWriter(96).u8(SUMMARY).i64(number).i64(link);
      writer.hash(change).hash(transfer);
      installment.ifPresent(found -> found.write(writer));
      return writer.toBytes();
    }
  }

  /**
   * The part of a header that ends its epoch. It names the Ethereum addresses of the next epoch's
   * members.
   *
   * @param ethereum the hash by which contracts know the committee
   * @param hash the hash of the roster
   * @param roster empty if the addresses do not fit in a header
   * @param position the L1 position, which is last because contracts read the start of this part
   */
  record Ending(
      Hash ethereum,
      long number,
      long link,
      Hash hash,
      Optional<Roster> roster,
      Optional<L1Position> position)
      implements HeaderPart {
    /** The largest committee whose addresses are in the header. */
    static final int MAX_LISTED = 180;

    static Ending of(long number, long link, Roster next) {
      return new Ending(
          next.ethereum().hash(),
          number,
          link,
          next.hash(),
          Optional.of(next).filter(all -> all.seats().size() <= MAX_LISTED),
          Optional.empty());
    }

    Ending at(Optional<L1Position> other) {
      return new Ending(ethereum, number, link, hash, roster, other);
    }

    /** Decodes the membership data of a header that ends its epoch. */
    static Ending of(ChainFormat format, BlockHeader header) throws DecodeException {
      CanonicalReader reader = new CanonicalReader(format.membersData(header));
      if (reader.u8() != ENDING) {
        throw new DecodeException("a block that ends an epoch must name the next addresses");
      }
      Committee next = header.end().orElseThrow().committee();
      Ending ending =
          new Ending(
              reader.hash(),
              reader.counter("sequence number"),
              reader.counter("link"),
              reader.hash(),
              next.size() <= MAX_LISTED
                  ? Optional.of(Roster.readAddresses(reader, next))
                  : Optional.empty(),
              format == ChainFormat.BLOCK_TREE && reader.remaining() > 0
                  ? Optional.of(L1Position.read(reader))
                  : Optional.empty());
      reader.end();
      return ending;
    }

    @Override
    public Bytes encoded() {
      CanonicalWriter writer = new CanonicalWriter(1024).u8(ENDING).hash(ethereum);
      writer.i64(number).i64(link).hash(hash);
      roster.ifPresent(listed -> listed.writeAddresses(writer));
      position.ifPresent(found -> writer.raw(found.encoded()));
      return writer.toBytes();
    }
  }

  /**
   * Returns the L1 position (how far the chain has followed L1) that a header of {@link
   * ChainFormat#BLOCK_TREE} names. Returns empty in the other formats, where the position belongs
   * to the wrapped application.
   *
   * @throws ChangeException if the header is malformed
   */
  static Optional<L1Position> position(ChainFormat format, BlockHeader header) {
    try {
      if (format != ChainFormat.BLOCK_TREE) {
        return Optional.empty();
      }
      return header.end().isPresent()
          ? Ending.of(format, header).position()
          : L1Position.ofHeader(header.application());
    } catch (DecodeException e) {
      throw ChangeException.invalid(
          "the header's application data does not match the members: " + e.getMessage());
    }
  }

  /**
   * Decodes the membership data of a block that does not end its epoch; empty if it has none.
   *
   * @param members the size of the block's committee
   */
  static Optional<Summary> summary(ChainFormat format, Block block, int members)
      throws DecodeException {
    if (format.isSilent(block.header())) {
      return Optional.empty();
    }
    CanonicalReader reader = new CanonicalReader(format.membersData(block.header()));
    if (reader.u8() != SUMMARY) {
      throw new DecodeException("the header's application data is of an unknown kind");
    }
    Summary summary =
        new Summary(
            reader.counter("sequence number"),
            reader.counter("link"),
            reader.hash(),
            reader.hash(),
            reader.remaining() == 0
                ? Optional.empty()
                : Optional.of(Installment.read(reader, members)));
    reader.end();
    return Optional.of(summary);
  }
}
