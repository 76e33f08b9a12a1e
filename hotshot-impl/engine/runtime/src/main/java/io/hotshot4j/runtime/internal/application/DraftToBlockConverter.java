package io.hotshot4j.runtime.internal.application;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.NextEpoch;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Effect;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.message.VidShare;
import io.hotshot4j.runtime.internal.payload.PayloadAndShareCache;
import io.hotshot4j.runtime.internal.payload.PayloadAndShareCache.Known;
import io.hotshot4j.runtime.internal.payload.PayloadAssignment;
import io.hotshot4j.runtime.internal.record.BlockRecord.StoredShare;
import io.hotshot4j.runtime.internal.verify.ReplicaWorkItem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Turns the application's drafts into blocks. Any thread. */
record DraftToBlockConverter(Application application, PayloadAndShareCache memory) {

  /**
   * Returns the header for a draft whose payload is within the limits.
   *
   * @throws IllegalArgumentException if the application's part is too long
   */
  BlockHeader header(BlockDraft draft, long timestampMillis, Optional<NextEpoch> end) {
    PayloadAssignment assignment = memory.assignment();
    Payload payload = draft.payload();
    int count = payload.transactions().size();
    int length = payload.encoded().length();
    Hash commitment = length == 0 ? memory.emptyCommitment() : application.commit(payload);
    Hash vid = assignment.isDispersed() && length > 0 ? assignment.disperse(payload) : Hash.ZERO;
    var header =
        new BlockHeader(
            commitment,
            length,
            count,
            vid,
            timestampMillis,
            draft.stateCommitment(),
            draft.header());
    return end.isPresent() ? header.ending(end.get()) : header;
  }

  /** Returns the header of a block without transactions. */
  BlockHeader emptyHeader(long timestampMillis, Hash state) {
    return header(
        new BlockDraft(Payload.EMPTY, state, Bytes.EMPTY), timestampMillis, Optional.empty());
  }

  /**
   * Returns the replica's input for a block that this node has built. Taking the input also keeps
   * the payload and this node's share in memory.
   */
  ReplicaWorkItem built(Effect.Build effect, BlockHeader header, Payload payload) {
    Input built = new Input.Built(effect.view(), effect.parent().commitment(), header);
    Known known = new Known(header.payloadCommitment(), header.vidCommitment(), payload);
    PayloadAssignment assignment = memory.assignment();
    Optional<StoredShare> own =
        assignment.keepsShares() && header.payloadLength() > 0
            ? Optional.of(ownShare(assignment, effect.view(), payload))
            : Optional.empty();
    return new ReplicaWorkItem(built, () -> keep(effect.view(), known, own));
  }

  private static StoredShare ownShare(PayloadAssignment assignment, View view, Payload payload) {
    VidShare own = assignment.share(view, payload, assignment.self());
    return new StoredShare(own.common(), own.share());
  }

  private List<Input> keep(View view, Known known, Optional<StoredShare> own) {
    List<Input> gone = new ArrayList<>(memory.keep(view, known));
    own.ifPresent(share -> gone.addAll(memory.keepShare(view, known.vid(), share)));
    return gone;
  }
}
