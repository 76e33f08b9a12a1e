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
    /** See {@link Started}. */
    void onStarted(Started input);

    /** See {@link Received}. */
    void onReceived(Received input);

    /** See {@link SnapshotRestored}. Only a caller that fetches snapshots creates this input. */
    default void onSnapshotRestored(SnapshotRestored input) {}

    /** See {@link Stale}. */
    void onStale(Stale input);

    /** See {@link Attested}. */
    void onAttested(Attested input);

    /** See {@link Returned}. */
    void onReturned(Returned input);

    /** See {@link TimerFired}. */
    void onTimerFired(TimerFired input);

    /** See {@link PayloadAvailable}. */
    void onPayloadAvailable(PayloadAvailable input);

    /** See {@link ShareAvailable}. */
    void onShareAvailable(ShareAvailable input);

    /** See {@link PayloadDropped}. */
    void onPayloadDropped(PayloadDropped input);

    /** See {@link PayloadLost}. */
    void onPayloadLost(PayloadLost input);

    /** See {@link Built}. */
    void onBuilt(Built input);

    /** See {@link Validated}. */
    void onValidated(Validated input);

    /** See {@link PoolChanged}. */
    void onPoolChanged(PoolChanged input);

    /** See {@link PeerChanged}. */
    void onPeerChanged(PeerChanged input);
  }

  /** The first input: storage is recovered and the transport is listening. */
  record Started() implements Input {
    @Override
    public void accept(Visitor visitor) {
      visitor.onStarted(this);
    }
  }

  /**
   * A verified message arrived. The caller already holds any payloads that a response contains.
   *
   * @param message the message and the peer that delivered it
   */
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
   * A vote was dropped unverified because its view is already certified. Its sender may be behind.
   *
   * @param from the peer that delivered it
   * @param view the vote's view
   */
  record Stale(PeerId from, View view) implements Input {
    @Override
    public void accept(Visitor visitor) {
      visitor.onStale(this);
    }
  }

  /**
   * A statement of this member has been persisted, signed and sent.
   *
   * @param message the proposal, vote, DA vote, timeout or report
   */
  record Attested(Message message) implements Input {
    @Override
    public void accept(Visitor visitor) {
      visitor.onAttested(this);
    }
  }

  /** The record of an {@link Effect.Return} is durable. */
  record Returned() implements Input {
    @Override
    public void accept(Visitor visitor) {
      visitor.onReturned(this);
    }
  }

  /**
   * A timer expired.
   *
   * @param timer the timer
   */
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

  /**
   * A block's payload cannot be read from the log, so an {@link Effect.Validate} was not executed.
   *
   * @param leaf the block's leaf commitment
   */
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

  /**
   * The application validated a block.
   *
   * @param leaf the leaf commitment of the block in the {@link Effect.Validate}
   * @param accepted whether the block is valid
   */
  record Validated(Hash leaf, boolean accepted) implements Input {
    @Override
    public void accept(Visitor visitor) {
      visitor.onValidated(this);
    }
  }

  /**
   * The transaction pool changed. The caller may report only the last of several changes.
   *
   * @param transactions the number of pending transactions
   */
  record PoolChanged(int transactions) implements Input {
    @Override
    public void accept(Visitor visitor) {
      visitor.onPoolChanged(this);
    }
  }

  /**
   * The transport reported that a peer became reachable or unreachable.
   *
   * @param peer the peer
   * @param present whether it is reachable
   */
  record PeerChanged(PeerId peer, boolean present) implements Input {
    @Override
    public void accept(Visitor visitor) {
      visitor.onPeerChanged(this);
    }
  }
}
