package io.hotshot4j.core;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.Report;
import io.hotshot4j.core.safety.SafetyRecord;
import io.hotshot4j.core.safety.Unsigned;
import java.util.List;
import java.util.Optional;

/**
 * An action that the replica asks its caller to perform. The caller executes effects in the order
 * in which {@link Replica#step} returns them.
 */
public sealed interface Effect {
  /**
   * Signs a proposal, vote of any kind, timeout or report; no other effect signs. The caller
   * consults the safety guard, persists the record (except for a report), signs, sends, and returns
   * the signed message as {@link Input.Attested}, strictly in the order of these effects.
   *
   * @param after the safety record that includes the statement
   * @param statement the statement to sign
   * @param to the recipients
   */
  record Attest(SafetyRecord after, Unsigned statement, Recipients to) implements Effect {}

  /**
   * Lets a member that has no safety record (the durable record of what it has signed) start
   * signing. The caller consults the safety guard, persists the record and replies with {@link
   * Input.Returned}. A replica emits this at most once, and until the reply signs only blank
   * reports, which state that it has not seen the network start.
   *
   * @param after a record with no statement, only the signing floor: the highest view in which the
   *     member may have signed before
   * @param reports verified replies to this replica's nonce: either reports from a quorum, or blank
   *     reports from members that form a quorum together with this one
   */
  record Return(SafetyRecord after, List<Report> reports) implements Effect {
    /** Copies the list. */
    public Return {
      reports = List.copyOf(reports);
    }
  }

  /** Sends a message that needs no new signature: a certificate, request or retransmission. */
  record Send(Recipients to, Message message) implements Effect {}

  /**
   * Sends the payload of a block that this node built to all nodes. If payloads are dispersed,
   * sends it to the DA committee instead, and sends every other member its share.
   *
   * @param view the block's view
   * @param payload the payload's commitment
   */
  record Disseminate(View view, Hash payload) implements Effect {}

  /**
   * Appends a block and its payload to the log. The caller holds the payload, and keeps it at least
   * until the block is applied or abandoned. The write need not be durable before the next attest
   * or decide is.
   *
   * <p>If payloads are dispersed, the block is stored with the data that the caller has reported as
   * available: the payload on DA committee members, the member's own share elsewhere. A certified
   * block is stored even without that data; the effect is then repeated once the data is available,
   * and the caller adds it.
   *
   * @param block the leaf and header
   * @param justify the parent's certificate; empty if the block came with a commit proof instead
   * @param complete whether the payload or share is included; always true without dispersal
   */
  record StoreBlock(Block block, Optional<QuorumCertificate> justify, boolean complete)
      implements Effect {}

  /**
   * Asks the application to build a block. The caller replies with exactly one {@link Input.Built},
   * unless a later {@code Build} supersedes this one.
   *
   * @param view the block's view
   * @param parent the block to extend
   * @param budgetNanos the time allowed
   */
  record Build(View view, Block parent, long budgetNanos) implements Effect {}

  /**
   * Asks the application to validate a block whose parent it has accepted or decided. The caller
   * holds the payload, unless payloads are dispersed and only headers are validated. It replies
   * with exactly one {@link Input.Validated}.
   *
   * @param block the leaf and header
   * @param checkClock whether to check the timestamp against the clock too; true only for a block
   *     of the current view that is about to be voted for
   */
  record Validate(Block block, boolean checkClock) implements Effect {}

  /**
   * Decides blocks, each of which is already stored or held by the caller.
   *
   * @param blocks in ascending order, starting directly above the last decided block
   */
  record Decide(List<Decided> blocks) implements Effect {
    /** Copies the list. */
    public Decide {
      blocks = List.copyOf(blocks);
    }
  }

  /**
   * A decided block.
   *
   * @param block the leaf and header
   * @param proof its commit proof, or a descendant's if its own would exceed the length limit
   */
  record Decided(Block block, CommitProof proof) {}

  /**
   * Asks for a snapshot, because every reachable member has pruned the next decided blocks.
   * Repeated every few seconds while that holds. The caller may reply with {@link
   * Input.SnapshotRestored}.
   *
   * @param decided the height of this node's last decided block
   */
  record SeekSnapshot(BlockHeight decided) implements Effect {}

  /**
   * Asks the caller to deliver again a range of blocks that arrived too early and can now be used.
   * The range includes its payloads. If the input is lost, the replica requests the range again.
   */
  record Redeliver(Input.Received input) implements Effect {}

  /**
   * Sets a timer, replacing its earlier setting.
   *
   * @param timer the timer
   * @param atNanos the expiry time, on the clock passed to {@code step}
   */
  record SetTimer(TimerKind timer, long atNanos) implements Effect {}

  /** Cancels a timer. */
  record CancelTimer(TimerKind timer) implements Effect {}

  /** Gives the index of the member that proposes next, to which transactions are forwarded. */
  record NextProposer(View view, int member) implements Effect {}

  /** Reports an event for logs, metrics and subscribers. */
  record Trace(TraceEvent event) implements Effect {}

  /** Marks a quorum certificate as verified, because the replica formed it from verified votes. */
  record TrustQc(QuorumCertificate qc) implements Effect {}

  /**
   * The replica entered a view. Unless a quorum certificate led there, the views that it left count
   * as failed, and their transactions must be forwarded again.
   */
  record EnterView(View view, boolean byQc) implements Effect {}

  /** Reports that this member skips its turn as leader, because it is far slower than a quorum. */
  record StandBack() implements Effect {}

  /** A view of a large committee takes longer than expected, so the network may be congested. */
  record Overdue() implements Effect {}

  /** A view has ended without transactions after its leader has built for too long. */
  record Overrun() implements Effect {}

  /**
   * The node must stop and execute no later effect: this member signed a {@code statement} in
   * {@code view}, but its safety record ends at view {@code recorded}.
   */
  record Halt(String statement, View view, View recorded) implements Effect {}

  /**
   * Asks the runtime to store the proven end of the epoch, which must be durable before the epoch's
   * last block is decided.
   */
  record EndEpoch(EpochEnd end) implements Effect {}
}
