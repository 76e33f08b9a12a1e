package io.hotshot4j.runtime.internal.payload;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.types.BlockHeader;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Input;
import io.hotshot4j.core.message.RangeResponse;
import io.hotshot4j.runtime.internal.record.BlockRecord.StoredShare;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Caches the payloads of undecided blocks, and this node's shares of dispersed ones. Both caches
 * are bounded, so an insertion may evict entries.
 *
 * <p>Any thread may read. Only the replica thread inserts, between steps. Each insertion returns
 * its evictions as inputs that the replica must get first, so it never relies on an evicted entry.
 */
public final class PayloadAndShareCache {
  private volatile PayloadAssignment assignment;
  private final Hash emptyCommitment;
  private final UndecidedDataCache<Known> payloads;
  private final UndecidedDataCache<StoredShare> shares;

  /**
   * A payload with its commitments.
   *
   * @param commitment its commitment
   * @param vid the commitment to its shares; {@link Hash#ZERO} where payloads are not dispersed
   * @param payload the payload itself
   */
  public record Known(Hash commitment, Hash vid, Payload payload) {
    private int length() {
      return payload.encoded().length();
    }

    /**
     * Returns whether this payload matches the header's VID commitment, length and transaction
     * count. Always true if payloads are not dispersed, because validation compares the header
     * then.
     */
    private boolean isOf(BlockHeader header) {
      return vid.equals(Hash.ZERO)
          || vid.equals(header.vidCommitment())
              && length() == header.payloadLength()
              && payload.transactions().size() == header.transactionCount();
    }

    private boolean fitsAllHeadersOf(Known other) {
      return commitment.equals(other.commitment)
          && vid.equals(other.vid)
          && length() == other.length()
          && payload.transactions().size() == other.payload.transactions().size();
    }

    /** Returns the input that tells the replica that this payload is available for a view. */
    public Input news(View view) {
      return new Input.PayloadAvailable(
          view, commitment, vid, length(), payload.transactions().size());
    }
  }

  /** Sizes both caches by the block limit, because a share can be as large as its payload. */
  public PayloadAndShareCache(
      Application application, PayloadAssignment assignment, int maxBlockBytes) {
    this.assignment = assignment;
    this.emptyCommitment = application.commit(Payload.EMPTY);
    this.payloads = new UndecidedDataCache<>(maxBlockBytes, Known::length);
    this.shares =
        new UndecidedDataCache<>(
            maxBlockBytes, each -> each.common().length() + each.share().length());
  }

  /** Returns this node's payload and share assignment in the replica's epoch. */
  public PayloadAssignment assignment() {
    return assignment;
  }

  /** Commitment to the empty payload, which is held always. */
  public Hash emptyCommitment() {
    return emptyCommitment;
  }

  // ---------------------------------------------------------------- lookup

  /** The payload of a header, if it is held. */
  public Optional<Payload> find(BlockHeader header) {
    if (header.payloadLength() == 0) {
      return Optional.of(Payload.EMPTY);
    }
    return payloads
        .find(header.payloadCommitment())
        .filter(found -> found.isOf(header))
        .map(Known::payload);
  }

  /** The payload with a commitment, if it is held. */
  public Optional<Payload> find(Hash commitment) {
    return payloads.find(commitment).map(Known::payload);
  }

  /** Returns the view's cached payload with exactly these bytes, which saves hashing them again. */
  public Optional<Known> find(View view, Bytes encoded) {
    return payloads.find(view, each -> each.payload().encoded().equals(encoded));
  }

  /** Returns this node's share for a VID commitment, if it is cached. */
  public Optional<StoredShare> share(Hash vid) {
    return shares.find(vid);
  }

  /** Counts an unrequested payload for a view, and returns whether its leader may send it. */
  public boolean admitsAhead(View view) {
    return payloads.countAhead(view);
  }

  /**
   * Counts an unrequested VID share for a view, and returns whether the view's leader is still
   * within its limit of such shares.
   */
  public boolean admitsShareAhead(View view) {
    return shares.countAhead(view);
  }

  // ---------------------------------------------------------------- insertion

  /** Keeps a payload until its view is decided. */
  public List<Input> keep(View view, Known known) {
    return keep(view, known, false);
  }

  /** Keeps requested payloads until their views are decided. */
  public List<Input> keepAnswers(Map<View, Known> answers) {
    List<Input> gone = new ArrayList<>();
    answers.forEach((view, known) -> gone.addAll(keep(view, known, true)));
    return gone;
  }

  /**
   * Caches the payloads of a block range again when its delayed processing resumes, because they
   * may have been evicted meanwhile. Returns the resulting evictions as inputs for the replica.
   */
  public List<Input> keepAgain(RangeResponse range) {
    return keepAnswers(
        byView(
            range.blocks(),
            entry -> find(entry.block().header()).or(() -> Optional.of(entry.verifiedPayload()))));
  }

  /** Returns the payloads of verified blocks by view. Omits blocks that arrived without one. */
  public Map<View, Known> byView(
      List<RangeResponse.Entry> blocks, Function<RangeResponse.Entry, Optional<Payload>> decoded) {
    Map<View, Known> brought = new LinkedHashMap<>();
    for (RangeResponse.Entry entry : blocks) {
      BlockHeader header = entry.block().header();
      if (!entry.payload().isEmpty()) {
        decoded
            .apply(entry)
            .map(each -> new Known(header.payloadCommitment(), assignment.commitment(header), each))
            .ifPresent(known -> brought.put(entry.block().view(), known));
      }
    }
    return brought;
  }

  private List<Input> keep(View view, Known known, boolean answer) {
    if (known.payload().encoded().isEmpty()) {
      return List.of();
    }
    return payloads.put(view, known.commitment(), known, answer).values().stream()
        .filter(gone -> !known.fitsAllHeadersOf(gone))
        .map(gone -> dropped(gone.commitment(), gone.vid(), gone.payload()))
        .toList();
  }

  /** Keeps this node's verified share until its view is decided. */
  public List<Input> keepShare(View view, Hash vid, StoredShare share) {
    return shares.put(view, vid, share, false).keySet().stream()
        .filter(gone -> !gone.equals(vid))
        .map(gone -> dropped(Hash.ZERO, gone, Payload.EMPTY))
        .toList();
  }

  private static Input dropped(Hash commitment, Hash vid, Payload payload) {
    return new Input.PayloadDropped(
        new BlockHeader(
            commitment,
            payload.encoded().length(),
            payload.transactions().size(),
            vid,
            0,
            Hash.ZERO,
            Bytes.EMPTY));
  }

  /** Clears the caches and switches to the share assignment and limits of the epoch that begins. */
  public void begin(PayloadAssignment next, BlockLimits limits) {
    assignment = next;
    payloads.grow(limits.maxBlockBytes());
    shares.grow(limits.maxBlockBytes());
    prune(new View(View.MAX_VALUE));
  }

  /** Drops all entries up to a decided view, as the replica has. */
  public void prune(View decided) {
    payloads.prune(decided);
    shares.prune(decided);
  }
}
