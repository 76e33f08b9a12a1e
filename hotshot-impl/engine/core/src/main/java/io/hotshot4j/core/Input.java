package io.hotshot4j.core;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.tree.PayloadKey;
import io.hotshot4j.core.verify.Verified;
import io.hotshot4j.transport.PeerId;

/** An event that the caller passes to {@link Replica#step}. */
public sealed interface Input {
  /** Calls the visitor's method for this input. */
  void accept(Visitor visitor);

  /** Handles inputs, with one method for each. */
  interface Visitor {
    void onStarted(Started input);

    void onReceived(Received input);

    /**
     * Handles a restored snapshot. The default does nothing, because only a caller that fetches
     * snapshots creates this input.
     */
    default void onSnapshotRestored(SnapshotRestored input) {}

    void onStale(Stale input);

    void onAttested(Attested input);

    void onReturned(Returned input);

    void onTimerFired(TimerFired input);

    void onPayloadAvailable(PayloadAvailable input);

    void onShareAvailable(ShareAvailable input);

    void onPayloadDropped(PayloadDropped input);

    void onPayloadLost(PayloadLost input);

    void onBuilt(Built input);

    void onValidated(Validated input);

    void onPoolChanged(PoolChanged input);

    void onPeerChanged(PeerChanged input);
  }

  /** The first input: storage is recovered and the transport is listening. */
  record Started() implements Input {
    @Override
    public void accept(Visitor visitor) {
      visitor.onStarted(this);
    }
  }

  /** A verified message arrived. The caller already holds any payloads in a response. */
  record Received(Verified message) implements Input {
    @Override
    public void accept(Visitor visitor) {
      visitor.onReceived(this);
    }
  }

  /**
   * The application restored a snapshot, possibly far above the last decided block, in reply to
   * {@link Effect.SeekSnapshot}. The record of what this member has signed is unaffected.
   *
   * @param block the snapshot's block, which the caller stores as decided
   * @param proof the verified commit proof of that same block
   */
  record SnapshotRestored(Block block, CommitProof proof) implements Input {
    @Override
    public void accept(Visitor visitor) {
      visitor.onSnapshotRestored(this);
    }
  }

  /**
   * A peer's message was dropped unverified because it brings nothing new. The peer may be behind.
   *
   * @param from the peer
   * @param view the view of the message. {@link View#GENESIS} stands for certificates that the
   *     replica knows and for a late proposal, which still count as a sign of life from the peer,
   *     or as a reminder to this leader to propose
   */
  record Stale(PeerId from, View view) implements Input {
    @Override
    public void accept(Visitor visitor) {
      visitor.onStale(this);
    }
  }

  /** This member's proposal, vote, DA vote, timeout or report was persisted, signed and sent. */
  record Attested(Message message) implements Input {
    @Override
    public void accept(Visitor visitor) {
      visitor.onAttested(this);
    }
  }

  /**
   * The new safety record that an {@link Effect.Return} asked to store is durable, so the rejoining
   * member may sign.
   */
  record Returned() implements Input {
    @Override
    public void accept(Visitor visitor) {
      visitor.onReturned(this);
    }
  }

  /** A timer expired. */
  record TimerFired(TimerKind timer) implements Input {
    @Override
    public void accept(Visitor visitor) {
      visitor.onTimerFired(this);
    }
  }

  /**
   * A payload arrived separately from its block, and the caller holds it. If payloads are
   * dispersed, only DA committee members receive this input.
   *
   * @param view the view that the payload is for
   * @param commitment the payload's commitment
   * @param vid the commitment to its shares, recomputed from the payload by this node; {@link
   *     Hash#ZERO} without dispersal
   * @param length its encoded size in bytes; the commitments need not cover it, so a header may
   *     misstate it
   * @param transactions the number of transactions
   */
  record PayloadAvailable(View view, Hash commitment, Hash vid, int length, int transactions)
      implements Input {
    /** Omits the sizes, which are then compared with the header when the block is validated. */
    public PayloadAvailable(View view, Hash commitment, Hash vid) {
      this(view, commitment, vid, PayloadKey.ANY, PayloadKey.ANY);
    }

    @Override
    public void accept(Visitor visitor) {
      visitor.onPayloadAvailable(this);
    }
  }

  /**
   * This member's share of a dispersed payload arrived and matches the commitment, and the caller
   * holds it. Only members outside the DA committee receive this input.
   *
   * @param view the view that the share is for
   * @param vid the commitment to all shares
   */
  record ShareAvailable(View view, Hash vid) implements Input {
    @Override
    public void accept(Visitor visitor) {
      visitor.onShareAvailable(this);
    }
  }

  /**
   * An available payload or share was evicted before its block arrived. The caller must report this
   * before any other input, because an arriving block may be stored and decided in one step. Known
   * blocks are unaffected, since they were stored with their data.
   *
   * @param header a header that describes the payload; its other fields are ignored
   */
  record PayloadDropped(BlockHeader header) implements Input {
    @Override
    public void accept(Visitor visitor) {
      visitor.onPayloadDropped(this);
    }
  }

  /** The payload for this leaf is unreadable, so an {@link Effect.Validate} was not executed. */
  record PayloadLost(Hash leaf) implements Input {
    @Override
    public void accept(Visitor visitor) {
      visitor.onPayloadLost(this);
    }
  }

  /**
   * The application built a block, or failed to and an empty block replaces it. The caller holds
   * the payload and, with dispersal, the shares; the header commits to both.
   *
   * @param view the view of the {@link Effect.Build}
   * @param parent the commitment of its parent block
   * @param header the new block's header
   */
  record Built(View view, Hash parent, BlockHeader header) implements Input {
    @Override
    public void accept(Visitor visitor) {
      visitor.onBuilt(this);
    }
  }

  /** The application accepted or rejected the block of an {@link Effect.Validate}. */
  record Validated(Hash leaf, boolean accepted) implements Input {
    @Override
    public void accept(Visitor visitor) {
      visitor.onValidated(this);
    }
  }

  /** The number of pending transactions changed. The caller may report only the latest change. */
  record PoolChanged(int transactions) implements Input {
    @Override
    public void accept(Visitor visitor) {
      visitor.onPoolChanged(this);
    }
  }

  /** The transport reported that a peer became reachable ({@code present}) or unreachable. */
  record PeerChanged(PeerId peer, boolean present) implements Input {
    @Override
    public void accept(Visitor visitor) {
      visitor.onPeerChanged(this);
    }
  }
}
