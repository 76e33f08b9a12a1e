package io.hotshot4j.runtime.internal.record;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.runtime.internal.wire.FormatVersionReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A stored block.
 *
 * @param block leaf and header
 * @param justify certifies the parent; absent where the block came in a range, which needs none
 * @param payload the encoded payload; empty if only a share is stored, or nothing
 * @param share this node's share of a dispersed payload
 * @param evidence shares which prove that no payload matches the header, including this node's.
 *     They have the same common data, and the payload counts as empty
 */
public record BlockRecord(
    Block block,
    Optional<QuorumCertificate> justify,
    Bytes payload,
    Optional<StoredShare> share,
    List<StoredShare> evidence) {
  private static final int VERSION_WITH_EVIDENCE = 3;
  private static final int VERSION_WITH_SHARE = 2;

  private static final int VERSION_WITHOUT_SHARE = 1;

  /**
   * A share as the VID scheme encodes it.
   *
   * @param common the data that all shares of a payload have in common
   * @param share the share with its proof
   */
  public record StoredShare(Bytes common, Bytes share) {}

  /** Checks that there is at most one of payload, share and evidence. */
  public BlockRecord {
    if (share.isPresent() && !payload.isEmpty()) {
      throw new IllegalArgumentException("A stored block has a payload or a share, not both");
    }
    if (!evidence.isEmpty() && (share.isPresent() || !payload.isEmpty())) {
      throw new IllegalArgumentException("A stored block with evidence has no payload or share");
    }
    evidence = List.copyOf(evidence);
  }

  /**
   * Creates a record without evidence, the shares that would prove that no payload matches the
   * header.
   */
  public BlockRecord(
      Block block,
      Optional<QuorumCertificate> justify,
      Bytes payload,
      Optional<StoredShare> share) {
    this(block, justify, payload, share, List.of());
  }

  /** A block with its payload. */
  public BlockRecord(Block block, Optional<QuorumCertificate> justify, Bytes payload) {
    this(block, justify, payload, Optional.empty());
  }

  /** Whether the payload is stored, or known to be empty. */
  public boolean hasPayload() {
    return block.header().payloadLength() == 0 || !payload.isEmpty() || !evidence.isEmpty();
  }

  /** Returns a copy with this certificate of the parent. */
  public BlockRecord withJustify(Optional<QuorumCertificate> other) {
    return new BlockRecord(block, other, payload, share, evidence);
  }

  /** The stored form in pieces, so that neither payload nor share is copied. */
  public List<Bytes> parts() {
    CanonicalWriter writer = new CanonicalWriter(1024);
    writer.u8(
        share.isPresent()
            ? VERSION_WITH_SHARE
            : evidence.isEmpty() ? VERSION_WITHOUT_SHARE : VERSION_WITH_EVIDENCE);
    block.write(writer);
    justify.ifPresentOrElse(qc -> qc.write(writer.u8(1)), () -> writer.u8(0));
    if (share.isPresent()) {
      writer.i32(share.get().common().length());
      return List.of(writer.toBytes(), share.get().common(), share.get().share());
    }
    if (!evidence.isEmpty()) {
      writer.bytes(evidence.getFirst().common()).i32(evidence.size());
      evidence.forEach(each -> writer.bytes(each.share()));
    }
    return payload.isEmpty() ? List.of(writer.toBytes()) : List.of(writer.toBytes(), payload);
  }

  /** Decodes the concatenation of the {@link #parts}. */
  public static BlockRecord decode(Bytes encoded) throws DecodeException {
    CanonicalReader reader = new CanonicalReader(encoded);
    int version = FormatVersionReader.read(reader, "block record", VERSION_WITH_EVIDENCE);
    Block block = Block.read(reader);
    int present = reader.u8();
    if (present > 1) {
      throw new DecodeException("a presence flag must be 0 or 1, not " + present);
    }
    Optional<QuorumCertificate> justify =
        present == 1 ? Optional.of(QuorumCertificate.read(reader)) : Optional.empty();
    if (version == VERSION_WITHOUT_SHARE) {
      return new BlockRecord(block, justify, reader.raw(reader.remaining()));
    }
    Bytes common = reader.bytes(reader.remaining(), "length of the shares' common data");
    if (version == VERSION_WITH_EVIDENCE) {
      if (block.header().payloadLength() == 0) {
        throw new DecodeException("a block that declares no payload cannot have evidence");
      }
      return new BlockRecord(
          block, justify, Bytes.EMPTY, Optional.empty(), readEvidence(reader, common));
    }
    StoredShare share = new StoredShare(common, reader.raw(reader.remaining()));
    return new BlockRecord(block, justify, Bytes.EMPTY, Optional.of(share));
  }

  private static List<StoredShare> readEvidence(CanonicalReader reader, Bytes common)
      throws DecodeException {
    int count = reader.count(Committee.MAX_MEMBERS, "number of shares");
    if (count == 0) {
      throw new DecodeException("evidence must have at least one share");
    }
    List<StoredShare> shares = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      shares.add(new StoredShare(common, reader.bytes(reader.remaining(), "length of a share")));
    }
    reader.end();
    return shares;
  }
}
