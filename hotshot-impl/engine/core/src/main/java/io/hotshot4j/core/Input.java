package io.hotshot4j.core;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.tree.PayloadKey;
import io.hotshot4j.core.verify.Verified;
import io.hotshot4j.transport.PeerId;
import java.util.Set;

/** An event that the caller passes to {@link Replica#step}. */
public sealed interface Input {
  /** The first input: storage is recovered and the transport is listening. */
  record Started() implements Input {}

  /** A verified message arrived. The caller already holds any payloads in a response. */
  record Received(Verified message) implements Input {}

  /**
   * The application restored a snapshot, possibly far above the last decided block, in reply to
   * {@link Effect.SeekSnapshot}. The record of what this member has signed is unaffected.
   *
   * @param block the snapshot's block, which the caller stores as decided
   * @param proof the verified commit proof of that same block
   */
  record SnapshotRestored(Block block, CommitProof proof) implements Input {}

  /**
   * A peer's message was dropped unverified because it brings nothing new. The peer may be behind.
   *
   * @param from the peer
   * @param view the view of the message. {@link View#GENESIS} stands for certificates that the
   *     replica knows and for a late proposal, which still count as a sign of life from the peer,
   *     or as a reminder to this leader to propose
   */
  record Stale(PeerId from, View view) implements Input {}

  /** This member's proposal, vote, DA vote, timeout or report was persisted, signed and sent. */
  record Attested(Message message) implements Input {}

  /**
   * The new safety record that an {@link Effect.Return} asked to store is durable, so the rejoining
   * member may sign.
   */
  record Returned() implements Input {}

  /** A timer expired. */
  record TimerFired(TimerKind timer) implements Input {}

  /**
   * A payload arrived separately from its block, and the caller holds it. If payloads are
   * dispersed, only DA committee members receive this input.
   *
   * @param view the view that the payload is for
   * @param commitment the payload's commitment
   * @param vid the commitment to its shares, recomputed from the payload by this node; {@link
   *     Hash#ZERO} without dispersal
   * @param length its encoded size in bytes; the commitments need not cover it, so a header may
   *     misstate it. With {@link PayloadKey#ANY}, it is compared when the block is validated
   * @param transactions the number of transactions, or {@link PayloadKey#ANY}
   */
  record PayloadAvailable(View view, Hash commitment, Hash vid, int length, int transactions)
      implements Input {}

  /**
   * This member's share of a dispersed payload arrived and matches the commitment, and the caller
   * holds it. Only members outside the DA committee receive this input.
   *
   * @param view the view that the share is for
   * @param vid the commitment to all shares
   */
  record ShareAvailable(View view, Hash vid) implements Input {}

  /**
   * An available payload or share was evicted before its block arrived. The caller must report this
   * before any other input, because an arriving block may be stored and decided in one step. Known
   * blocks are unaffected, since they were stored with their data.
   *
   * @param header a header that describes the payload; its other fields are ignored
   */
  record PayloadDropped(BlockHeader header) implements Input {}

  /** The payload for this leaf is unreadable, so an {@link Effect.Validate} was not executed. */
  record PayloadLost(Hash leaf) implements Input {}

  /**
   * The application built a block, or failed to and an empty block replaces it. The caller holds
   * the payload and, with dispersal, the shares; the header commits to both.
   *
   * @param view the view of the {@link Effect.Build}
   * @param parent the commitment of its parent block
   * @param header the new block's header
   */
  record Built(View view, Hash parent, BlockHeader header) implements Input {}

  /** The application accepted or rejected the block of an {@link Effect.Validate}. */
  record Validated(Hash leaf, boolean accepted) implements Input {}

  /** The number of pending transactions changed. The caller may report only the latest change. */
  record PoolChanged(int transactions) implements Input {}

  /** The transport reported that a peer became reachable ({@code present}) or unreachable. */
  record PeerChanged(PeerId peer, boolean present) implements Input {}

  /**
   * The verified end of this epoch is known. The replica takes it even before {@link Started}.
   *
   * @param end the epoch's last block with its proof
   * @param latest the committee of the latest known epoch, which is asked for missing blocks too
   * @param present the peers that are reachable now
   */
  record EndReceived(EpochEnd end, Committee latest, Set<PeerId> present) implements Input {}

  /** The application named the members of the next committee; none if no change is due. */
  record MembersNamed(Set<PeerId> peers) implements Input {}

  /** This replica follows the previous epoch's, whose timing measurements it copies. */
  record EpochBegun(Replica previous) implements Input {}

  /**
   * The replica must sign nothing until {@link HoldReleased}. This must come before {@link
   * Started}, and has no effects.
   */
  record Held() implements Input {}

  /** The replica may sign again after {@link Held}. */
  record HoldReleased() implements Input {}

  /**
   * The recent round-trip time to honest members. The view's timeouts allow for this time, so
   * faulty members must be unable to raise it.
   */
  record RoundTrip(long nanos) implements Input {}

  /**
   * How fast this member can lead. One that is far slower than a quorum gives up its turns. This
   * has no effects; the replica uses it from the next input on.
   *
   * @param delayNanos how long its disk or signer delays each message that it signs, whatever the
   *     block contains
   * @param canBuild false while the application lacks the parent's state, or messages are stuck
   *     waiting to be signed
   * @param needsTurn whether transactions wait that only this member can propose
   */
  record OwnDelay(long delayNanos, boolean canBuild, boolean needsTurn) implements Input {}

  /**
   * Replaces the safety record with one derived from it by a joint recovery, the procedure that
   * continues the chain when the members that still have records are not a quorum. The caller
   * stores the record, and then passes {@link Returned} if the member had none.
   */
  record RecordAdopted(SafetyRecord record) implements Input {}

  /**
   * Enters a later view and times out in it. This is safe only during a joint recovery, in which
   * the members agree on a view to continue from after too many have lost their safety records
   * (rule R6).
   */
  record SkippedTo(View view) implements Input {}
}
