package io.hotshot4j.examples.sequencer.members;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.support.internal.ethereum.MemberAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A member and the address with which it signs for contracts, if it has one. */
public record Seat(Member member, Optional<MemberAddress> address) {
  static final int KEY_BYTES = 32;
  static final int MAX_BYTES = KEY_BYTES + Long.BYTES + Integer.BYTES + MemberAddress.LENGTH;

  /** Returns the member's key. */
  public PublicKey key() {
    return member.key();
  }

  /** Verifies the key and the address's proof, which takes about a millisecond. */
  public void verify() {
    if (!Ed25519.verifier().isValidKey(key())) {
      throw ChangeException.invalid(key() + " is not a valid public key");
    }
    if (address.filter(claimed -> !claimed.belongsTo(key())).isPresent()) {
      throw ChangeException.invalid(
          ("the Ethereum address of %s does not belong to that key, so one of them is mistyped:"
                  + " copy the whole entry that 'keygen --member' prints")
              .formatted(key()));
    }
  }

  CanonicalWriter write(CanonicalWriter writer) {
    return writeAddress(writer.raw(key().encoded()).i64(member.stake()));
  }

  CanonicalWriter writeAddress(CanonicalWriter writer) {
    return writer.bytes(address.map(MemberAddress::encoded).orElse(Bytes.EMPTY));
  }

  static CanonicalWriter writeAll(CanonicalWriter writer, List<Seat> seats) {
    writer.i32(seats.size());
    seats.forEach(seat -> seat.write(writer));
    return writer;
  }

  static List<Seat> readAll(CanonicalReader reader) throws DecodeException {
    List<Seat> seats = new ArrayList<>();
    for (int i = reader.count(Committee.MAX_MEMBERS, "number of members"); i > 0; i--) {
      PublicKey key = new PublicKey(Bytes.wrap(reader.raw(KEY_BYTES).toByteArray()));
      long stake = reader.i64();
      if (stake < 1) {
        throw new DecodeException("the stake of " + key + " must be at least 1, not " + stake);
      }
      seats.add(readAddress(reader, new Member(key, stake)));
    }
    return seats;
  }

  /** Copies the bytes, because a seat outlives the frame or snapshot that it came in. */
  static Seat readAddress(CanonicalReader reader, Member member) throws DecodeException {
    byte[] encoded = reader.bytes(MemberAddress.LENGTH, "length of an address").toByteArray();
    return new Seat(
        member,
        encoded.length == 0
            ? Optional.empty()
            : Optional.of(MemberAddress.decode(Bytes.wrap(encoded))));
  }
}
