package io.hotshot4j.runtime.internal.apply;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Effect;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.message.VidShare;
import io.hotshot4j.runtime.internal.custody.Custody;
import io.hotshot4j.runtime.internal.custody.PayloadMemory;
import io.hotshot4j.runtime.internal.custody.PayloadMemory.Known;
import io.hotshot4j.runtime.internal.record.BlockRecord.StoredShare;
import io.hotshot4j.runtime.internal.verify.Arrival;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Makes blocks of drafts. Any thread. */
final class BlockMaker {
  private final Application application;
  private final Genesis genesis;
  private final PayloadMemory memory;
  private final Custody custody;

  BlockMaker(Application application, Genesis genesis, PayloadMemory memory) {
    this.application = application;
    this.genesis = genesis;
    this.memory = memory;
    this.custody = memory.custody();
  }

  /**
   * The block that a draft leads to, which brings its payload and own share.
   *
   * @throws IllegalArgumentException if no voter could accept it
   */
  Arrival built(Effect.Build effect, BlockDraft draft, long nowMillis) {
    Payload payload = draft.payload();
    int count = payload.transactions().size();
    int length = payload.encoded().length();
    if (count > genesis.maxTransactions() || length > genesis.maxBlockBytes()) {
      throw new IllegalArgumentException(
          "The application built a block of %d transactions and %d bytes; the limits are %d and %d"
              .formatted(count, length, genesis.maxTransactions(), genesis.maxBlockBytes()));
    }
    Hash commitment = length == 0 ? memory.emptyCommitment() : application.commit(payload);
    Hash vid = custody.isDispersed() && length > 0 ? custody.disperse(payload) : Hash.ZERO;
    BlockHeader header =
        new BlockHeader(
            commitment,
            length,
            count,
            vid,
            Math.max(effect.parent().header().timestampMillis(), nowMillis),
            draft.stateCommitment(),
            draft.header());
    Input built = new Input.Built(effect.view(), effect.parent().commitment(), header);
    Known known = new Known(commitment, vid, payload);
    Optional<StoredShare> own =
        custody.keepsShares() && length > 0
            ? Optional.of(ownShare(effect.view(), payload))
            : Optional.empty();
    return new Arrival(built, () -> keep(effect.view(), known, own));
  }

  private StoredShare ownShare(View view, Payload payload) {
    VidShare own = custody.share(view, payload, custody.self());
    return new StoredShare(own.common(), own.share());
  }

  private List<Input> keep(View view, Known known, Optional<StoredShare> own) {
    List<Input> gone = new ArrayList<>(memory.keep(view, known));
    own.ifPresent(share -> gone.addAll(memory.keepShare(view, known.vid(), share)));
    return gone;
  }

  /** A block without transactions that leaves the state as it is. */
  Arrival empty(Effect.Build effect, long nowMillis) {
    StateRef state = StateRef.of(effect.parent().header().stateCommitment());
    return built(effect, new BlockDraft(Payload.EMPTY, state.commitment(), Bytes.EMPTY), nowMillis);
  }
}
