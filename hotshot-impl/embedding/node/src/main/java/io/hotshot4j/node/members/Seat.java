package io.hotshot4j.node.members;

import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.MemberAddress;
import io.hotshot4j.node.internal.NodeAdviceNames;
import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A member and the address with which it signs for contracts, if it has one.
 *
 * @param ethereum the 20 bytes of the address, and the 65 of the proof that it belongs to the key
 */
public record Seat(Member member, Optional<Bytes> ethereum) {
  static final int KEY_BYTES = 32;
  static final int MAX_BYTES = KEY_BYTES + Long.BYTES + Integer.BYTES + MemberAddress.LENGTH;

  /** Checks the length of the address and its proof. */
  public Seat {
    if (ethereum.filter(given -> given.length() != MemberAddress.LENGTH).isPresent()) {
      throw new IllegalArgumentException(
          "an address and its proof must have " + MemberAddress.LENGTH + " bytes");
    }
  }

  /** Returns the seat of a member that does not sign for contracts. */
  public static Seat of(Member member) {
    return new Seat(member, Optional.empty());
  }

  /** Returns a seat of stake 1, with the address that is derived from the key. */
  public static Seat of(KeyPair key) {
    Bytes ethereum = MemberAddress.of(key.publicKey(), key::deriveSecret).encoded();
    return new Seat(new Member(key.publicKey(), 1), Optional.of(ethereum));
  }

  /** Returns the address without its proof. */
  public Optional<Bytes> address() {
    return ethereum.map(both -> both.slice(0, EthereumAddress.LENGTH));
  }

  /** Returns the member's key. */
  public PublicKey key() {
    return member.key();
  }

  /** Verifies the key and the address's proof, which takes about a millisecond. */
  void verify(Verifier keys) {
    if (!keys.isValidKey(key())) {
      throw ChangeException.invalid(
          key() + " is not a valid public key in the network's signature scheme");
    }
    if (ethereum.isPresent() && !isProven(ethereum.get())) {
      throw ChangeException.invalid(
          ("the Ethereum address of %s does not belong to that key, so one of them is mistyped:"
                  + " copy the whole entry that %s prints")
              .formatted(key(), NodeAdviceNames.MEMBER_ENTRY));
    }
  }

  private boolean isProven(Bytes claimed) {
    try {
      return MemberAddress.decode(claimed).belongsTo(key());
    } catch (DecodeException _) {
      return false;
    }
  }

  CanonicalWriter write(CanonicalWriter writer) {
    return writeAddress(writer.raw(key().encoded()).i64(member.stake()));
  }

  CanonicalWriter writeAddress(CanonicalWriter writer) {
    return writer.bytes(ethereum.orElse(Bytes.EMPTY));
  }

  static KeyOrSignatureListCodec format(List<Seat> seats) {
    return KeyOrSignatureListCodec.of(
        seats.stream().map(seat -> seat.key().encoded()).toList(), KEY_BYTES);
  }

  /** Returns the most bytes that one of these seats takes in a list. */
  static int maxBytes(List<Seat> seats) {
    return MAX_BYTES - KEY_BYTES + format(seats).maxBytes(PeerId.MAX_LENGTH);
  }

  static CanonicalWriter writeAll(CanonicalWriter writer, List<Seat> seats) {
    KeyOrSignatureListCodec format = format(seats);
    format.write(writer);
    seats.forEach(seat ->
        seat.writeAddress(
            format.writeValue(writer, seat.key().encoded()).i64(seat.member.stake())));
    return writer;
  }

  static List<Seat> readAll(CanonicalReader reader) throws DecodeException {
    List<Seat> seats = new ArrayList<>();
    KeyOrSignatureListCodec format =
        KeyOrSignatureListCodec.read(reader, Committee.MAX_MEMBERS, KEY_BYTES, "number of members");
    for (int i = format.count(); i > 0; i--) {
      PublicKey key =
          new PublicKey(Bytes.wrap(format.readValue(reader, PeerId.MAX_LENGTH).toByteArray()));
      long stake = reader.i64();
      if (stake < 1) {
        throw new DecodeException("the stake of " + key + " must be at least 1, not " + stake);
      }
      seats.add(readAddress(reader, new Member(key, stake)));
    }
    format.require(format(seats));
    return seats;
  }

  static Seat readAddress(CanonicalReader reader, Member member) throws DecodeException {
    Bytes encoded = reader.bytes(MemberAddress.LENGTH, "length of an address");
    return encoded.isEmpty() ? of(member) : decoded(member, encoded);
  }

  /**
   * Returns a seat with a decoded address and proof. The bytes are copied, because a seat outlives
   * the frame or snapshot that it came in.
   */
  static Seat decoded(Member member, Bytes ethereum) throws DecodeException {
    return new Seat(member, Optional.of(MemberAddress.decode(ethereum).encoded()));
  }
}
