package io.hotshot4j.runtime.internal.net;

import io.hotshot4j.core.message.Message;
import io.hotshot4j.core.message.RangeRequest;
import io.hotshot4j.runtime.internal.lane.Loop;
import io.hotshot4j.runtime.internal.lane.Scheduling;
import io.hotshot4j.runtime.internal.lane.Turn;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.text.SettingName;
import io.hotshot4j.support.internal.time.TokenBucket;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import io.hotshot4j.transport.PeerId;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.ToLongFunction;

/**
 * Serves peers' requests for blocks, payloads, shares and snapshots. Consensus traffic has
 * priority, so answers are short and rate-limited. Members share most of the rate equally, and all
 * non-members share a small part. For large snapshots and for ranges that they acknowledge,
 * non-members also get some of what the members leave. Requests that exceed the queues are dropped,
 * and their senders retry. On its own loop.
 */
public final class RequestServer {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(RequestServer.class);

  /** The rate for all members together. It exceeds the throughput of a saturated network. */
  static final long MEMBER_BYTES_PER_SECOND = 64L << 20;

  private static final long MEMBER_BURST_BYTES = 16L << 20;

  /**
   * The maximum bytes of blocks in one range for a member, unless a single block is larger. It is
   * small because a new payload has to wait behind an answer.
   */
  static final int MEMBER_RANGE_BYTES = 1 << 20;

  static final int NON_MEMBER_RANGE_BYTES = 256 << 10;

  /** The part of the members' rate that non-members may use for ranges and large snapshots. */
  static final long STREAM_BYTES_PER_SECOND = MEMBER_BYTES_PER_SECOND / 8;

  /**
   * The snapshot length above which non-members are served from the members' spare rate. A smaller
   * snapshot arrives soon enough at the usual rate for non-members.
   */
  private static final long LARGE_STREAM_BYTES = 16L << 20;

  /** The fixed cost of a request, in bytes. */
  static final long REQUEST_WORK = 4 << 10;

  private static final int MEMBER_REQUESTS = 64;
  private static final int NON_MEMBER_REQUESTS = 8;

  private final ResponseBuilder answers;
  private final OutboundSender outbound;
  private final NonMemberSendLimits nonMembers;
  private final TokenBucket memberLimit;
  private final FairRequestQueue ofMembers =
      new FairRequestQueue(Integer.MAX_VALUE, MEMBER_REQUESTS);
  private final FairRequestQueue ofNonMembers =
      new FairRequestQueue(NonMemberRateAccounts.MAX_ACCOUNTS, NON_MEMBER_REQUESTS);
  private final TokenBucket streamLimit;
  private final FairRequestQueue ofStreams =
      new FairRequestQueue(NonMemberRateAccounts.MAX_ACCOUNTS, MEMBER_REQUESTS);
  private final FairRequestQueue ofRanges =
      new FairRequestQueue(NonMemberRateAccounts.MAX_ACCOUNTS, NON_MEMBER_REQUESTS);
  private final NonMemberRangeSendWindow window;
  private final Loop loop;

  /**
   * Whether the last answer from the members' spare rate was a snapshot chunk, so that chunks and
   * ranges alternate.
   */
  private boolean wasStream;

  /** Starts the loop. */
  public RequestServer(
      ResponseBuilder answers,
      OutboundSender outbound,
      NonMemberSendLimits nonMembers,
      Scheduling scheduling,
      Consumer<Throwable> onFailure) {
    this.answers = answers;
    this.outbound = outbound;
    this.nonMembers = nonMembers;
    this.memberLimit =
        new TokenBucket(MEMBER_BURST_BYTES, MEMBER_BYTES_PER_SECOND, scheduling::nanoTime);
    this.streamLimit =
        new TokenBucket(
            NonMemberSendLimits.BURST_BYTES, STREAM_BYTES_PER_SECOND, scheduling::nanoTime);
    this.window = new NonMemberRangeSendWindow(scheduling::nanoTime);
    this.loop = scheduling.loop("serve", this::turn, onFailure);
    loop.start();
  }

  /** Takes a request. Any thread. */
  public void onRequest(PeerId from, Message request) {
    if (request.equals(NonMemberRangeSendWindow.ANNOUNCEMENT)) {
      window.onAnnounced(from);
      return;
    }
    if (request.equals(NonMemberRangeSendWindow.ACKNOWLEDGMENT)) {
      window.onAcknowledged(from);
      loop.wake();
      return;
    }
    FairRequestQueue queue = ofMembers;
    if (isInWindow(from, request)) {
      queue = ofRanges;
    } else if (nonMembers.appliesTo(from)) {
      queue = answers.isForStreamAbove(request, LARGE_STREAM_BYTES) ? ofStreams : ofNonMembers;
    }
    if (queue.add(new FairRequestQueue.Request(nonMembers.account(from), from, request))) {
      loop.wake();
    } else {
      LOG.get().debug("Dropped a request from peer {}: too many are queued", from);
    }
  }

  private boolean isInWindow(PeerId peer, Message request) {
    return request instanceof RangeRequest && nonMembers.appliesTo(peer) && window.appliesTo(peer);
  }

  public void close() {
    loop.close();
  }

  private long turn() {
    long untilNonMembers = ofNonMembers.nanosUntilNext(nonMembers::nanosUntilAnswer);
    if (untilNonMembers == 0) {
      // The non-members' rate is so low that they need not also wait for members.
      answerNext(ofNonMembers, nonMembers::nanosUntilAnswer, nonMembers::onAnswered);
      return 0;
    }
    long untilMembers = ofMembers.nanosUntilNext(_ -> memberLimit.nanosUntilOpen());
    if (untilMembers != Turn.IDLE && window.nanosUntilOpen() == 0) {
      // While members use up their rate, non-members that acknowledge block ranges get none of it,
      // so serve them at the non-members' own rate.
      answerNext(ofRanges, nonMembers::nanosUntilAnswer, nonMembers::onAnswered);
    }
    if (untilMembers == 0) {
      answerNext(ofMembers, _ -> 0, (_, bytes) -> memberLimit.take(bytes));
      return 0;
    }
    long untilSpare = Math.max(memberLimit.nanosUntilOpen(), streamLimit.nanosUntilOpen());
    long untilStreams = ofStreams.nanosUntilNext(_ -> untilSpare);
    long untilRanges = ofRanges.nanosUntilNext(_ -> Math.max(untilSpare, window.nanosUntilOpen()));
    if (untilStreams == 0 || untilRanges == 0) {
      wasStream = untilStreams == 0 && (untilRanges != 0 || !wasStream);
      answerNext(wasStream ? ofStreams : ofRanges, _ -> 0, (_, bytes) -> takeSpare(bytes));
    }
    return Math.min(Math.min(untilStreams, untilRanges), Math.min(untilNonMembers, untilMembers));
  }

  private void takeSpare(long bytes) {
    memberLimit.take(bytes);
    streamLimit.take(bytes);
  }

  /**
   * Answers the next request whose sender need not wait for its rate limit, and charges the cost to
   * that limit.
   */
  private void answerNext(
      FairRequestQueue queue, ToLongFunction<PeerId> delay, ObjLongConsumer<PeerId> charge) {
    FairRequestQueue.Request request = queue.next(delay).orElse(null);
    if (request == null) {
      return;
    }
    // Move the request to the queue of flow-controlled block ranges if, since it was queued, the
    // peer has announced that it acknowledges them.
    if (queue != ofRanges && isInWindow(request.from(), request.message())) {
      ofRanges.add(request);
      return;
    }
    long bytes = send(request, queue == ofMembers ? MEMBER_RANGE_BYTES : NON_MEMBER_RANGE_BYTES);
    charge.accept(request.account(), bytes);
    queue.onAnswered(request.account(), bytes);
  }

  /** Sends the answer, and returns its cost in bytes. */
  private long send(FairRequestQueue.Request request, int rangeBytes) {
    PeerId peer = request.from();
    if (outbound.isAnswering(peer, request.message())) {
      return REQUEST_WORK;
    }
    Optional<ResponseBuilder.Answer> answer;
    try {
      answer = answers.answer(request.message(), Math.min(rangeBytes, outbound.maxBatchBytes()));
    } catch (UncheckedIOException e) {
      LOG.get()
          .warn(
              "Cannot read a block requested by peer {}: {}. Check the disk, and verify the"
                  + " stored chain with {}",
              peer,
              FailureText.message(e),
              SettingName.CHECK);
      answer = Optional.empty();
    }
    long bytes = REQUEST_WORK;
    if (answer.isPresent()) {
      for (Message share : answer.get().evidence()) {
        bytes += outbound.answer(peer, request.message(), share);
      }
      int sent = outbound.answer(peer, request.message(), answer.get().message());
      bytes += answer.get().work() + Math.max(sent, answer.get().bytes());
      if (isInWindow(peer, request.message())) {
        window.onSent(peer, sent);
      }
    }
    return bytes;
  }
}
