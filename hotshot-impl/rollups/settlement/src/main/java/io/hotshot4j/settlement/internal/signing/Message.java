package io.hotshot4j.settlement.internal.signing;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumSignature;
import io.hotshot4j.ethereum.internal.types.Keccak;
import io.hotshot4j.node.internal.CertifiedSettlementTree;
import java.util.List;
import java.util.Optional;

/**
 * A message between nodes about signatures for L1 contracts. Its frame is {@code 0xE5 | kind u8 |
 * epoch i64 | body}; the engine's frames start with a version number instead.
 */
sealed interface Message {
  int MARK = 0xE5;

  /**
   * The maximum size of an encoded message. The largest is a {@link CertifiedSettlementTree} with
   * each member's address, stake and signature.
   */
  int MAX_BYTES =
      4096
          + Committee.MAX_MEMBERS
              * (EthereumAddress.LENGTH + Long.BYTES + EthereumSignature.LENGTH);

  /** Returns the epoch of the block that the message is about, which is often that epoch's last. */
  Epoch epoch();

  /** Signatures on the state at the epoch's last block. */
  record Signatures(Epoch epoch, List<EthereumSignature> signatures) implements Message {}

  /** Requests the signatures that the receiver has on the epoch's last block. */
  record Fetch(Epoch epoch) implements Message {}

  /**
   * A member's signed statement that it has stored the certificates for the last blocks of all
   * epochs from {@code from} to {@code epoch}. The signer is a member of the next epoch.
   */
  record Receipt(Epoch epoch, Epoch from, EthereumSignature signature) implements Message {
    /** Returns the hash that the member signs. */
    static Hash signingHash(Hash genesis, Epoch epoch, Epoch from) {
      return Keccak.hash(
          CanonicalWriter.tagged("hotshot4j/end-signatures-stored", 48)
              .hash(genesis)
              .i64(epoch.value())
              .i64(from.value())
              .toBytes());
    }
  }

  /**
   * Requests the receiver's {@link Receipt}, which confirms that it stores the certificate for the
   * epoch's last block.
   */
  record Poll(Epoch epoch) implements Message {}

  /** Requests the receiver's signature on the state at a height of the epoch. */
  record Sign(Epoch epoch, long height) implements Message {}

  /** A member's signature on the state at a height, in answer to {@link Sign}. */
  record Signed(Epoch epoch, long height, EthereumSignature signature) implements Message {}

  /**
   * Requests a {@link SignedState}, for a node that cannot compute the state at the epoch's last
   * block.
   */
  record FetchState(Epoch epoch) implements Message {}

  /**
   * Signatures on the state at the epoch's last block, with the root that they sign. The rest of
   * the state follows from that block.
   */
  record SignedState(Epoch epoch, Hash root, List<EthereumSignature> signatures)
      implements Message {}

  /**
   * Reports that the sender's Ethereum key has this address, which is not the one that the
   * committee lists for it.
   */
  record WrongKey(Epoch epoch, EthereumAddress address) implements Message {}

  /**
   * Reports that the sender lacks a block's payload, and so cannot tell whether it is valid or add
   * the block to its {@link OwnTree}.
   */
  record Lacking(Epoch epoch, long height) implements Message {}

  /**
   * The answer to {@link Lacking} from a node that is past that block and cannot serve it. It
   * carries that node's latest quorum-signed tree of blocks, if it has one.
   */
  record Pruned(Epoch epoch, long height, Optional<CertifiedSettlementTree> tree)
      implements Message {}

  default Bytes encoded() {
    CanonicalWriter writer = new CanonicalWriter(128).u8(MARK);
    switch (this) {
      case Signatures message ->
          EthereumSignature.writeAll(writer.u8(1).i64(epoch().value()), message.signatures());
      case Receipt receipt -> {
        writer.u8(3).i64(epoch().value()).i64(receipt.from().value());
        writer.raw(receipt.signature().encoded());
      }
      case Sign request -> writer.u8(5).i64(epoch().value()).i64(request.height());
      case Signed answer ->
          writer.u8(6).i64(epoch().value()).i64(answer.height()).raw(answer.signature().encoded());
      case FetchState _ -> writer.u8(7).i64(epoch().value());
      case SignedState end ->
          EthereumSignature.writeAll(
              writer.u8(8).i64(epoch().value()).hash(end.root()), end.signatures());
      case WrongKey report -> writer.u8(9).i64(epoch().value()).raw(report.address().bytes());
      case Lacking request -> writer.u8(10).i64(epoch().value()).i64(request.height());
      case Pruned answer -> {
        writer.u8(11).i64(epoch().value()).i64(answer.height());
        answer.tree().map(CertifiedSettlementTree::encoded).ifPresent(writer::raw);
      }
      case Fetch _ -> writer.u8(2).i64(epoch().value());
      case Poll _ -> writer.u8(4).i64(epoch().value());
    }
    return writer.toBytes();
  }

  static Message decode(Bytes frame) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(frame);
    if (reader.u8() != MARK) {
      throw new DecodeException("the frame is not about signatures for contracts");
    }
    int kind = reader.u8();
    Epoch epoch = readEpoch(reader);
    Message message =
        switch (kind) {
          case 1 -> new Signatures(epoch, EthereumSignature.readAll(reader));
          case 2 -> new Fetch(epoch);
          case 3 -> new Receipt(epoch, readEpoch(reader), readSignature(reader));
          case 4 -> new Poll(epoch);
          case 5 -> new Sign(epoch, reader.counter("height"));
          case 6 -> new Signed(epoch, reader.counter("height"), readSignature(reader));
          case 7 -> new FetchState(epoch);
          case 8 -> new SignedState(epoch, reader.hash(), EthereumSignature.readAll(reader));
          case 9 -> new WrongKey(epoch, new EthereumAddress(reader.raw(EthereumAddress.LENGTH)));
          case 10 -> new Lacking(epoch, reader.counter("height"));
          case 11 -> new Pruned(epoch, reader.counter("height"), readTree(reader));
          default -> throw new DecodeException("the kind must be 1 to 11, not " + kind);
        };
    reader.end();
    return message;
  }

  private static Optional<CertifiedSettlementTree> readTree(CanonicalReader reader)
      throws DecodeException {
    return reader.remaining() == 0
        ? Optional.empty()
        : Optional.of(CertifiedSettlementTree.decode(reader.raw(reader.remaining())));
  }

  static Epoch readEpoch(CanonicalReader reader) throws DecodeException {
    try {
      return new Epoch(reader.i64());
    } catch (IllegalArgumentException e) {
      throw new DecodeException(String.valueOf(e.getMessage()));
    }
  }

  static EthereumSignature readSignature(CanonicalReader reader) throws DecodeException {
    return EthereumSignature.decode(reader.raw(EthereumSignature.LENGTH));
  }
}
