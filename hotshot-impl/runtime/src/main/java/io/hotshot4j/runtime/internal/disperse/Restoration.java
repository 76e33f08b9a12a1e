package io.hotshot4j.runtime.internal.disperse;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.core.verify.PayloadCheck;
import io.hotshot4j.runtime.internal.custody.Custody;
import io.hotshot4j.runtime.internal.custody.ProvenShare;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.vid.NamespaceRanges;
import io.hotshot4j.vid.Recovery;
import io.hotshot4j.vid.VidCommon;
import io.hotshot4j.vid.VidShare;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The payload of one decided block on its way back. On one thread at a time. */
final class Restoration {
  final Block block;

  /** The members who keep payloads and have been asked in this round. */
  final BitSet keepersAsked = new BitSet();

  /** Whether they have nothing to give, so that shares are gathered. */
  boolean gathering;

  /** When the last requests were made; negative before the first. */
  long askedNanos = -1;

  /** How long their answers are awaited. */
  long patience;

  /** Who was asked for the whole payload last. */
  @Nullable PeerId asked;

  boolean passedOn;

  /** How often all seats have been asked for shares. */
  int passes;

  /** After so many passes this gives way to payloads that are waiting. */
  long passesAllowed = 1;

  final Custody custody;
  private final PayloadCheck check;
  private final Map<Integer, VidShare> shares = new HashMap<>();
  private @Nullable VidCommon common;
  private int count;

  /** How many seats this pass through the committee has covered. */
  private int passed;

  Restoration(Block block, Custody custody, PayloadCheck check) {
    this.block = block;
    this.custody = custody;
    this.check = check;
  }

  /** How long answers are awaited from now on: longer if this one came when another was asked. */
  long patienceAfterAnswer(PeerId from, long patience) {
    PeerId last = asked;
    return last != null && last.equals(from)
        ? Math.max(Retrieval.LEAST_PATIENCE_NANOS, patience - patience / 8)
        : Math.min(Retrieval.MOST_PATIENCE_NANOS, 2 * patience);
  }

  /**
   * Returns the members to ask for half as many shares again as are missing: some have none, and
   * some are silent. The first seat depends on the block and on this node, so that silent members
   * in adjacent seats do not delay every payload, and all members share the load.
   */
  List<Integer> nextToAsk(int members) {
    long first = block.height().value() + custody.self();
    int wanted = missing() + missing() / 2 + 1;
    List<Integer> next = new ArrayList<>();
    for (int i = 0; i < members && wanted > 0; i++) {
      int member = Math.floorMod(first + passed, members);
      passed = (passed + 1) % members;
      if (passed == 0) {
        passes++;
        gathering = false; // Those who keep payloads may be back.
      }
      if (member != custody.self() && !shares.containsKey(member)) {
        next.add(member);
        wanted -= custody.sharesOf(member);
      }
    }
    return next;
  }

  /** Shares that are still missing. */
  private int missing() {
    return custody.sharesNeeded() - count;
  }

  /**
   * Whether a share is valid in this block's epoch. Another epoch's block may claim its commitment.
   */
  boolean isOf(io.hotshot4j.core.message.VidShare message) {
    return custody.proven(message).isPresent();
  }

  void add(ProvenShare proven) {
    if (shares.putIfAbsent(proven.share().member(), proven.share()) == null) {
      common = proven.common();
      count += custody.sharesOf(proven.share().member());
    }
  }

  /**
   * The payload, once there are enough shares. If they restore nothing that the header describes,
   * there is no payload: it is the empty one, for everybody alike.
   */
  Optional<Payload> restored() {
    VidCommon known = common;
    if (known == null || missing() > 0) {
      return Optional.empty();
    }
    Recovery recovery =
        custody.scheme().recover(block.header().vidCommitment(), known, shares.values());
    if (recovery instanceof Recovery.TooFew few) {
      throw new IllegalStateException("Too few verified shares were accepted: " + few);
    }
    return recovery instanceof Recovery.Recovered recovered
            && known.namespaces().equals(NamespaceRanges.NONE)
            && check.matches(block.header(), recovered.bytes())
        ? Optional.of(Payload.parse(recovered.bytes()))
        : Optional.of(Payload.EMPTY);
  }
}
