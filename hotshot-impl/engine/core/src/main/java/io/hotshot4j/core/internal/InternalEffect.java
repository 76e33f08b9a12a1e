package io.hotshot4j.core.internal;

import io.hotshot4j.api.types.EpochEnd;
import io.hotshot4j.api.types.QuorumCertificate;
import io.hotshot4j.api.types.View;

/**
 * An effect that is not part of the public API. The replica returns it in an {@link EffectList}.
 * See {@code doc/design/packaging.md#internal-effects}.
 */
public sealed interface InternalEffect {
  /** Calls the visitor's method for this effect. */
  void accept(Visitor visitor);

  /** Implemented alongside {@code Effect.Visitor}. No method may have a default. */
  interface Visitor {
    void onTrustQc(TrustQc effect);

    void onEnterView(EnterView effect);

    void onStandBack(StandBack effect);

    void onOverdue(Overdue effect);

    void onOverrun(Overrun effect);

    void onHalt(Halt effect);

    void onEndEpoch(EndEpoch effect);
  }

  /** Marks a quorum certificate as verified, because the replica formed it from verified votes. */
  record TrustQc(QuorumCertificate qc) implements InternalEffect {
    @Override
    public void accept(Visitor visitor) {
      visitor.onTrustQc(this);
    }
  }

  /**
   * The replica entered a view. Unless a quorum certificate led there, the views that it left count
   * as failed, and their transactions must be forwarded again.
   */
  record EnterView(View view, boolean byQc) implements InternalEffect {
    @Override
    public void accept(Visitor visitor) {
      visitor.onEnterView(this);
    }
  }

  /** Reports that this member skips its turn as leader, because it is far slower than a quorum. */
  record StandBack() implements InternalEffect {
    @Override
    public void accept(Visitor visitor) {
      visitor.onStandBack(this);
    }
  }

  /** A view of a large committee takes longer than expected, so the network may be congested. */
  record Overdue() implements InternalEffect {
    @Override
    public void accept(Visitor visitor) {
      visitor.onOverdue(this);
    }
  }

  /** A view has ended without transactions after its leader has built for too long. */
  record Overrun() implements InternalEffect {
    @Override
    public void accept(Visitor visitor) {
      visitor.onOverrun(this);
    }
  }

  /**
   * The node must stop and execute no later effect: this member signed a {@code statement} in
   * {@code view}, but its safety record ends at view {@code recorded}.
   */
  record Halt(String statement, View view, View recorded) implements InternalEffect {
    @Override
    public void accept(Visitor visitor) {
      visitor.onHalt(this);
    }
  }

  /**
   * Asks the runtime to store the proven end of the epoch, which must be durable before the epoch's
   * last block is decided.
   */
  record EndEpoch(EpochEnd end) implements InternalEffect {
    @Override
    public void accept(Visitor visitor) {
      visitor.onEndEpoch(this);
    }
  }
}
