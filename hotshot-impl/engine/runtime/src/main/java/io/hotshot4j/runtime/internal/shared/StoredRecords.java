package io.hotshot4j.runtime.internal.shared;

import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.runtime.NextStart;
import io.hotshot4j.runtime.internal.payload.ShareCollector;
import io.hotshot4j.runtime.internal.record.BlockRecord;
import io.hotshot4j.runtime.internal.record.ProofRecord;
import io.hotshot4j.runtime.internal.record.SnapshotWithBlockRecord;
import io.hotshot4j.runtime.internal.record.StartInstructions;
import io.hotshot4j.runtime.internal.record.StoredSafety;
import io.hotshot4j.vid.VidScheme;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decodes and creates the records that nodes store, for tools that inspect a storage or populate a
 * new one. {@code doc/spec/storage-format.md#stored-records} specifies the formats. Thread-safe.
 */
public final class StoredRecords {
  private StoredRecords() {}

  /**
   * A stored block.
   *
   * @param block the leaf and header
   * @param payload the encoded payload; absent if the node does not have it, and without bytes if
   *     the record has {@linkplain #provesVoid evidence} that no valid payload exists
   * @param own the parts of the record to store for the same node; it omits the parent's
   *     certificate, which a decided block does not need
   * @param common the parts of the record to store for any node; it also omits this node's share,
   *     unless that is part of the evidence
   */
  public record Kept(Block block, Optional<Bytes> payload, List<Bytes> own, List<Bytes> common) {}

  /**
   * A node's stored signing state.
   *
   * @param genesis the hash of the network's genesis; empty until a node has started on the storage
   * @param key the node's key; empty if the storage was populated for any node
   * @param votes empty if the node has never been allowed to sign, or has lost its safety record
   * @param lost whether the node has lost its safety record
   * @param hasNewKey whether the key is {@linkplain NextStart#markNewKey marked as new}
   * @param rejoins the {@linkplain NextStart#again number} of the operator's latest rejoin, or 0
   * @param isPrepared whether a call of {@link NextStart} has not taken its full effect yet
   */
  public record Signed(
      Optional<Hash> genesis,
      Optional<PublicKey> key,
      Optional<Votes> votes,
      boolean lost,
      boolean hasNewKey,
      int rejoins,
      boolean isPrepared) {}

  /**
   * The views in a safety record. Each is the genesis view if there is no such entry.
   *
   * @param vote the view of the last vote
   * @param timeout the view of the last timeout
   * @param proposal the view of the last proposal
   * @param lock the view of the highest quorum certificate
   * @param floor the signing floor: the member signs nothing at or below this view
   */
  public record Votes(View vote, View timeout, View proposal, View lock, View floor) {}

  /** A snapshot: the state that the application produced after a block. */
  public record Snapshot(Block block, Bytes state) {}

  /**
   * A streamed snapshot, whose state is in a file.
   *
   * @param block the block after which it was taken
   * @param name the file's name in the {@link io.hotshot4j.api.storage.SnapshotStore}
   * @param length the file's length in bytes
   */
  public record Streamed(Block block, String name, long length) {}

  /** Decodes a block record. */
  public static Kept block(Bytes encoded) throws DecodeException {
    BlockRecord stored = BlockRecord.decode(encoded);
    Block block = stored.block();
    return new Kept(
        block,
        stored.hasPayload() ? Optional.of(stored.payload()) : Optional.empty(),
        stored.withJustify(Optional.empty()).parts(),
        new BlockRecord(
                block, Optional.empty(), stored.payload(), Optional.empty(), stored.evidence())
            .parts());
  }

  /**
   * Returns whether a block is stored with valid evidence: shares which prove that no payload
   * matches its header. Only epochs with a DA committee and protocol version 3 or later have such
   * evidence.
   *
   * @param epoch the block's epoch
   * @param matches tests whether bytes are the payload that the header describes
   */
  public static boolean provesVoid(Kept kept, Membership epoch, Predicate<Bytes> matches) {
    CanonicalWriter record = new CanonicalWriter(1024);
    kept.common().forEach(record::raw);
    try {
      return epoch.hasSettlementTree()
          && ShareCollector.proveVoid(
              BlockRecord.decode(record.toBytes()),
              VidScheme.of(epoch.committee()),
              (_, bytes) -> matches.test(bytes));
    } catch (DecodeException _) {
      return false;
    }
  }

  /** Decodes a proof record. */
  public static CommitProof proof(Bytes encoded) throws DecodeException {
    return ProofRecord.decode(encoded);
  }

  /** Decodes a stored safety record. */
  public static Signed signed(Bytes encoded) throws DecodeException {
    StoredSafety stored = StoredSafety.decode(encoded);
    StartInstructions given = stored.instructions();
    return new Signed(
        Optional.of(stored.genesis()).filter(hash -> !hash.equals(Hash.ZERO)),
        Optional.of(stored.key()).filter(key -> !key.equals(StoredSafety.NOBODY)),
        stored.record().map(StoredRecords::votes),
        stored.lost(),
        given.declaresNewKey(),
        given.rejoins(),
        given.rejoins() > 0 && stored.lost()
            || !given.withRejoins(0).equals(StartInstructions.NONE));
  }

  private static Votes votes(SafetyRecord record) {
    return new Votes(
        record.lastVotedView(),
        record.lastTimeoutView(),
        record.lastProposedView(),
        record.highQc().view(),
        record.floor());
  }

  /** Decodes a snapshot record if it is {@linkplain Streamed streamed}, or else returns empty. */
  public static Optional<Streamed> streamed(Bytes encoded) throws DecodeException {
    SnapshotWithBlockRecord stored = SnapshotWithBlockRecord.decode(encoded);
    return stored
        .chunks()
        .map(it -> new Streamed(stored.block(), it.name().toString(), it.length()));
  }

  /**
   * Returns the data that a streamed snapshot's record holds besides the state, such as a pending
   * change of members.
   */
  public static Bytes attachment(Bytes encoded) throws DecodeException {
    return SnapshotWithBlockRecord.decode(encoded).attachment();
  }

  /** Decodes a snapshot record that contains the state. */
  public static Snapshot snapshot(Bytes encoded) throws DecodeException {
    SnapshotWithBlockRecord stored = SnapshotWithBlockRecord.decode(encoded);
    return new Snapshot(stored.block(), stored.state());
  }

  /**
   * Returns the snapshot record for the application's state after a decided block. The block must
   * be stored with its payload, and its proof must be about the block itself.
   */
  public static Bytes encodeSnapshot(StoredBlock decided, Bytes state) throws DecodeException {
    BlockRecord stored = BlockRecord.decode(decided.block());
    return SnapshotWithBlockRecord.of(
            stored.block(), proof(decided.proof()), stored.payload(), state)
        .encoded();
  }

  /**
   * Returns the first write for a storage that is populated from a copy. It marks the safety record
   * as lost, since the node may have signed more after the copy was made. A member that starts on
   * this storage rejoins: it signs nothing until a quorum of the other members has reported their
   * highest views to it.
   *
   * @param key the node's key, if known
   */
  public static WriteBatch withoutMemory(Genesis genesis, Optional<PublicKey> key) {
    return WriteBatch.ofSafetyRecord(
        new StoredSafety(genesis.hash(), key.orElse(StoredSafety.NOBODY), Optional.empty(), true)
            .encoded());
  }
}
