package io.hotshot4j.api.types;

import io.hotshot4j.transport.PeerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The next epoch, as the last block of an epoch declares it: its committee, its protocol version,
 * and its limits if they rise.
 *
 * <p>The encoding also names a certificate scheme, and has room for a registration per member:
 * extra data that the scheme may need. This release uses scheme 0, which has no registrations, and
 * scheme 1, whose only registration holds the raised limits. It reads and preserves other schemes,
 * so that it can decide the block and report that it needs an upgrade.
 */
public final class NextEpoch {
  private static final String TAG = "hotshot4j/committee";
  private static final int SIGNATURE_LISTS = 0;
  private static final int SIGNATURE_LISTS_WITH_RAISE = 1;
  private static final int MAX_REGISTRATION_BYTES = 1024;

  private final int protocolVersion;
  private final Committee committee;
  private final Optional<BlockLimits> raisedLimits;

  /** The encoding of the certificate scheme's number and the members. */
  private final Bytes members;

  private NextEpoch(
      int protocolVersion, Committee committee, Optional<BlockLimits> raisedLimits, Bytes members) {
    this.protocolVersion = protocolVersion;
    this.committee = committee;
    this.raisedLimits = raisedLimits;
    this.members = members;
  }

  /**
   * Returns the declaration of an epoch with this version and committee, and unchanged limits.
   *
   * @throws IllegalArgumentException if the version is not positive
   */
  public static NextEpoch of(int protocolVersion, Committee committee) {
    if (protocolVersion < 1) {
      throw new IllegalArgumentException(
          "a protocol version must be at least 1, not " + protocolVersion);
    }
    List<Bytes> none = Collections.nCopies(committee.size(), Bytes.EMPTY);
    return new NextEpoch(
        protocolVersion, committee, Optional.empty(), encode(SIGNATURE_LISTS, committee, none));
  }

  /** Returns the declaration of an epoch with the same version and committee, and higher limits. */
  public NextEpoch raisingTo(BlockLimits limits) {
    List<Bytes> registrations = new ArrayList<>(Collections.nCopies(committee.size(), Bytes.EMPTY));
    registrations.set(0, limits.write(new CanonicalWriter(BlockLimits.ENCODED_LENGTH)).toBytes());
    return new NextEpoch(
        protocolVersion,
        committee,
        Optional.of(limits),
        encode(SIGNATURE_LISTS_WITH_RAISE, committee, registrations));
  }

  /**
   * Returns the declaration of an epoch with the same version and committee, and unchanged limits.
   */
  public NextEpoch withoutRaise() {
    return raisedLimits.isEmpty() ? this : of(protocolVersion, committee);
  }

  private static Bytes encode(int scheme, Committee committee, List<Bytes> registrations) {
    CanonicalWriter writer = new CanonicalWriter(5 + 48 * committee.size());
    writer.u8(scheme).i32(committee.size());
    for (int i = 0; i < committee.size(); i++) {
      Member member = committee.member(i);
      writer.bytes(member.key().encoded()).i64(member.stake()).bytes(registrations.get(i));
    }
    return writer.toBytes();
  }

  /** Returns the protocol version of the next epoch. */
  public int protocolVersion() {
    return protocolVersion;
  }

  /** Returns the committee of the next epoch. */
  public Committee committee() {
    return committee;
  }

  /** Returns the limits of the next epoch, or empty if they are those of the epoch that ends. */
  public Optional<BlockLimits> raisedLimits() {
    return raisedLimits;
  }

  /** Returns whether this release implements the next epoch's certificate scheme. */
  public boolean hasKnownScheme() {
    return members.get(0) == SIGNATURE_LISTS || raisedLimits.isPresent();
  }

  /**
   * Returns the hash of the next epoch's certificate scheme, members and raised limits, which a
   * member signs to announce that it is ready for that epoch.
   */
  public Hash committeeHash() {
    return CanonicalWriter.tagged(TAG, members.length()).raw(members).sha256();
  }

  /** Returns the length of the encoding, which counts towards a block's payload limit. */
  public int encodedLength() {
    return Integer.BYTES + members.length();
  }

  /** Writes the canonical encoding. */
  public CanonicalWriter write(CanonicalWriter writer) {
    return writer.i32(protocolVersion).raw(members);
  }

  /** Reads a value written by {@link #write}. */
  public static NextEpoch read(CanonicalReader reader) throws DecodeException {
    int version = reader.i32();
    if (version < 1) {
      throw new DecodeException("a protocol version must be at least 1, not " + version);
    }
    int scheme = reader.u8();
    int count = reader.count(Committee.MAX_MEMBERS, "number of members");
    int registrationBytes = scheme == SIGNATURE_LISTS ? 0 : MAX_REGISTRATION_BYTES;
    List<Member> members = new ArrayList<>();
    List<Bytes> registrations = new ArrayList<>();
    try {
      for (int i = 0; i < count; i++) {
        byte[] key = reader.bytes(PeerId.MAX_LENGTH, "length of a public key").toByteArray();
        members.add(new Member(new PublicKey(Bytes.wrap(key)), reader.i64()));
        registrations.add(reader.bytes(registrationBytes, "length of a registration"));
      }
      Committee committee = Committee.of(members);
      Optional<BlockLimits> raised =
          scheme == SIGNATURE_LISTS_WITH_RAISE
              ? Optional.of(limitsIn(registrations))
              : Optional.empty();
      return new NextEpoch(version, committee, raised, encode(scheme, committee, registrations));
    } catch (IllegalArgumentException | ArithmeticException e) {
      throw new DecodeException("next committee: " + e.getMessage());
    }
  }

  private static BlockLimits limitsIn(List<Bytes> registrations) throws DecodeException {
    if (!registrations.stream().skip(1).allMatch(Bytes::isEmpty)) {
      throw new DecodeException("only the first registration of a raise may have content");
    }
    CanonicalReader reader = new CanonicalReader(registrations.getFirst());
    BlockLimits limits = BlockLimits.read(reader);
    reader.end();
    return limits;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof NextEpoch that
        && protocolVersion == that.protocolVersion
        && members.equals(that.members);
  }

  @Override
  public int hashCode() {
    return 31 * protocolVersion + members.hashCode();
  }

  @Override
  public String toString() {
    return committee
        + ", protocol version "
        + protocolVersion
        + raisedLimits.map(it -> ", blocks of up to " + it).orElse("");
  }
}
