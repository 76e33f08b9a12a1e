package io.hotshot4j.runtime.internal.range;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.core.verify.PayloadCheck;
import io.hotshot4j.core.verify.Verification;
import io.hotshot4j.runtime.internal.epoch.EpochTable;
import io.hotshot4j.runtime.internal.verify.EpochContext;
import io.hotshot4j.runtime.internal.verify.PayloadCommitmentCheck;
import io.hotshot4j.runtime.internal.verify.RejectedFrameCounter;
import io.hotshot4j.transport.PeerId;
import java.util.List;
import java.util.Optional;

/** Verifies the answers for the {@link RangeFetcher}, with the committee of their epoch. */
public record RangeResponseVerifier(
    EpochTable epochs,
    Application application,
    Verifier signatures,
    RejectedFrameCounter rejections) {

  /**
   * Returns the verified form of a range with blocks, or empty if it is invalid. A range without a
   * proof is only checked for consistency: the requester must link it to a block that it has.
   */
  public Optional<RangeResponse> verified(PeerId from, RangeResponse range) {
    if (range.blocks().getFirst().block().leaf().epoch().compareTo(epochs.latest()) > 0) {
      // Not counted as a rejection: a starting node may not know the later epochs yet.
      return Optional.empty();
    }
    EpochContext epoch =
        epochs.parts(epochs.history().at(range.blocks().getFirst().block().height()).epoch());
    PayloadCheck payloads = PayloadCommitmentCheck.of(application, epoch.assignment());
    Optional<RangeResponse> verified = Optional.empty();
    if (range.proof().isEmpty()) {
      verified = Optional.of(range).filter(it -> isChain(it.blocks(), epoch, payloads));
    } else if (epoch.verifier(signatures, payloads).check(from, range)
        instanceof Verification.Passed passed) {
      verified = Optional.of((RangeResponse) passed.message().message());
    }
    if (verified.isEmpty()) {
      rejections.add(from, "block range failed verification");
    }
    return verified.filter(it -> isWithin(it.blocks().getLast().block(), epoch));
  }

  /**
   * Returns whether the entries of a range without a proof form a chain of blocks within the
   * epoch's limits, with matching payloads (none if dispersed). The last block of an epoch is
   * rejected here, because it always has a proof of its own.
   */
  private static boolean isChain(
      List<RangeResponse.Entry> entries, EpochContext epoch, PayloadCheck payloads) {
    for (int i = 0; i < entries.size(); i++) {
      Block block = entries.get(i).block();
      Bytes payload = entries.get(i).payload();
      if (block.header().end().isPresent()
          || epoch.membership().limits().objectionTo(block.header()).isPresent()
          || i > 0 && !block.leaf().isChildOf(entries.get(i - 1).block().leaf())
          || !(epoch.assignment().isDispersed()
              ? payload.isEmpty()
              : payloads.matches(block.header(), payload))) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether a block is the known last block of its epoch or below it, or the epoch has no
   * known end. A former committee can still certify blocks that conflict with that end or lie above
   * it.
   */
  private boolean isWithin(Block last, EpochContext epoch) {
    Optional<Leaf> end = epochs.history().end(epoch.epoch()).map(it -> it.block().leaf());
    return end.isEmpty()
        || end.get().equals(last.leaf())
        || end.get().height().isAfter(last.height());
  }
}
