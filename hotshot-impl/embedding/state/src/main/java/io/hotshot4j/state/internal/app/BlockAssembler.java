package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.state.internal.app.RequestAdmission.Candidate;
import io.hotshot4j.state.internal.exec.BlockContext;
import io.hotshot4j.state.internal.exec.BlockExecutor;
import io.hotshot4j.state.internal.exec.ExecutionAbandoned;
import io.hotshot4j.state.internal.exec.NodeLocalFailure;
import io.hotshot4j.state.internal.exec.PostponementCause;
import io.hotshot4j.state.internal.exec.SpeculativeState;
import io.hotshot4j.state.internal.store.LruCache;
import io.hotshot4j.state.internal.wire.Eip712RequestCodec;
import io.hotshot4j.state.internal.wire.L1EntryCodec;
import io.hotshot4j.state.internal.wire.SignedRequest;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the requests and calls of this node's blocks. */
final class BlockAssembler<R> {
  /**
   * The maximum number of barriers (requests without calls) in a block. They come first, and cannot
   * make the block fail.
   */
  static final int MAX_BARRIERS = 256;

  /**
   * The maximum cost of verifying the signatures of a block's requests, in Ed25519 verifications. A
   * voter does that work before its time limit for executing the block starts.
   */
  static final int MAX_WEIGHT = RequestQuarantine.MAX_REQUESTS + MAX_BARRIERS;

  /** The time after which a leader that builds a block starts no further call. */
  private static final long BUILD_NANOS = 200_000_000;

  /**
   * The minimum time that a call may run before it is interrupted. A call is interrupted when the
   * block is late, but not because of a mere JVM pause.
   */
  private static final long MIN_CALL_NANOS = 5_000_000_000L;

  /** The heap for the causes of postponed requests: about 20,000 that have read one key. */
  private static final long POSTPONED_BYTES = 8 << 20;

  private record Postponement(PostponementCause cause, long nanos) {}

  /**
   * The requests that this leader need not execute while the values that they read are the same.
   */
  private final LruCache<Hash, Postponement> postponed =
      new LruCache<>(POSTPONED_BYTES, it -> 128 + it.cause().weight());

  private final RequestAdmission requestAdmission;
  private final RequestQuarantine quarantine;
  private final L1EntrySelector l1;
  private final LongSupplier nanoTime;

  /**
   * An executed block.
   *
   * @param skipped the calls of the last request that were not executed
   */
  record Draft<R>(Payload payload, Bytes skipped, SpeculativeState<R> layer) {}

  BlockAssembler(
      RequestAdmission requestAdmission,
      RequestQuarantine quarantine,
      L1EntrySelector l1,
      LongSupplier nanoTime) {
    this.requestAdmission = requestAdmission;
    this.quarantine = quarantine;
    this.l1 = l1;
    this.nanoTime = nanoTime;
  }

  /**
   * Builds a block: executes pending requests until the block is full or the time is up. They all
   * come from one group of {@link RequestQuarantine}, which keeps the requests of failed blocks
   * apart from the others.
   *
   * @param begin starts the block's execution from scratch, given the condition that interrupts it
   * @param entries supplies the block's signed batch of L1 messages, if any
   */
  Draft<R> draft(
      BlockContext blockContext,
      Function<BooleanSupplier, BlockExecutor<R>> begin,
      Supplier<Optional<L1Entry>> entries,
      BuildContext context)
      throws DecodeException {
    quarantine.onProposing(blockContext);
    Map<Boolean, List<Candidate>> isBarrier =
        requestAdmission.inOrder(context.pending(), nanoTime.getAsLong()).stream()
            .collect(Collectors.partitioningBy(each -> each.calls() == 0));
    Job job =
        new Job(begin, quarantine.awaitsDecision() ? Optional.empty() : entries.get(), context);
    boolean hasMessages = ProposedBlockSummary.hasMessages(job.entry);
    job.take(isBarrier.getOrDefault(true, List.of()), MAX_BARRIERS);
    boolean allowsCalls = !hasMessages || !l1.areSuspect();
    for (var group :
        quarantine.groups(allowsCalls ? isBarrier.getOrDefault(false, List.of()) : List.of())) {
      quarantine.onTurn(group.getKey());
      if (job.take(group.getValue(), group.getKey().limit()) > 0 || job.isFull()) {
        break;
      }
    }
    requestAdmission.onDrafted(blockContext.height(), job.hasCalled && job.isAtLimit(context));
    SpeculativeState<R> layer = job.run.finish();
    quarantine.onAttempt(
        new ProposedBlockSummary(blockContext, hasMessages, job.taken, job.skipped, true));
    Payload payload =
        Payload.of(
            Stream.concat(
                    job.entry.map(L1EntryCodec::encode).stream(),
                    job.taken.stream().map(SignedRequest::encoded))
                .toList());
    return new Draft<>(payload, Bytes.wrap(job.skipped.toByteArray()), layer);
  }

  /**
   * Estimates whether another leader's block was full, from its size and the time that its calls
   * took on this node, and reports that to {@code requestAdmission}.
   */
  void onExecuted(
      BlockContext blockContext, BlockExecutor<R> run, List<SignedRequest> requests, long nanos) {
    if (requests.stream().anyMatch(request -> !request.calls().isEmpty())) {
      BlockLimits limits = blockContext.epoch().limits();
      requestAdmission.onExecuted(
          blockContext.height(),
          nanos > BUILD_NANOS / 2
              || run.isOverLimit()
              || !run.hasRoomFor(requests.getLast().calls().size())
              || isLarge(requests, limits.maxTransactions(), limits.maxBlockBytes()));
    }
  }

  /**
   * Returns whether the requests reach the count limit or exceed half of the byte limit. The engine
   * offers only requests that fit, so a block of half the size may already lack space for more.
   */
  private static boolean isLarge(List<SignedRequest> requests, int maxTransactions, int maxBytes) {
    return requests.size() >= Math.min(maxTransactions - 1, RequestQuarantine.MAX_REQUESTS)
        || requests.stream().mapToLong(it -> Payload.encodedLength(it.encoded())).sum()
            > maxBytes / 2;
  }

  private final class Job {
    final List<SignedRequest> taken = new ArrayList<>();
    final BitSet skipped = new BitSet();
    final Map<PublicKey, Long> nanosOfClient = new HashMap<>();
    final Function<BooleanSupplier, BlockExecutor<R>> begin;
    final long deadlineNanos;
    final long callNanos;
    Optional<L1Entry> entry;
    BlockExecutor<R> run;

    /**
     * The number of requests that still fit in the block. The engine supplies enough for a whole
     * block, but a batch of L1 messages takes a part of it.
     */
    int transactionsLeft;

    long bytesLeft;

    int weightLeft = MAX_WEIGHT;
    boolean hasCalled;
    boolean hasLackedRoom;

    /** Whether the state machine's admission check has refused a call of the current request. */
    boolean hasRefused;

    /** The index of the call that runs, or -1 between requests. */
    int running = -1;

    long runningSinceNanos;

    Job(
        Function<BooleanSupplier, BlockExecutor<R>> begin,
        Optional<L1Entry> offered,
        BuildContext context) {
      this.begin = begin;
      this.run = begin.apply(this::interrupts);
      run.begin();
      this.entry = offered.filter(this::delivers);
      this.transactionsLeft = entry.isEmpty() ? Integer.MAX_VALUE : context.maxTransactions() - 1;
      this.bytesLeft =
          entry
              .map(L1EntryCodec::encode)
              .map(it ->
                  (long) context.maxPayloadBytes() - Integer.BYTES - Payload.encodedLength(it))
              .orElse(Long.MAX_VALUE);
      long nanosLeft = context.timeLeft().toNanos();
      // Set the deadline only now, so that a slow beginBlock or L1 message handler does not use up
      // the time for calls. The rest of the time is for computing the state commitment.
      this.deadlineNanos = nanoTime.getAsLong() + Math.min(BUILD_NANOS, nanosLeft / 4);
      this.callNanos = Math.max(MIN_CALL_NANOS, nanosLeft);
    }

    /**
     * Executes a batch of L1 messages and returns whether that succeeded. If not, the block is
     * built without the batch.
     */
    private boolean delivers(L1Entry offered) {
      try {
        Optional<String> objection = run.deliver(offered);
        objection.ifPresent(why -> l1.onUndeliverable(why, null));
        return objection.isEmpty();
      } catch (NodeLocalFailure e) {
        l1.onNoOutcome(run.lastMessage(), e);
        run = begin.apply(this::interrupts);
        run.begin();
        return false;
      }
    }

    private boolean hasRoomFor(Candidate request) {
      return transactionsLeft > 0
          && weightLeft > 0
          && Payload.encodedLength(request.encoded()) <= bytesLeft
          && run.hasRoomFor(request.calls());
    }

    /**
     * Adds up to {@code limit} of the requests that fit and can run to the block, and returns their
     * number.
     */
    int take(List<Candidate> requests, int limit) throws DecodeException {
      int count = 0;
      for (int i = 0; i < requests.size() && count < limit && !isFull(); i++) {
        boolean hasRoom = hasRoomFor(requests.get(i));
        hasLackedRoom |= !hasRoom;
        count += hasRoom && !stillWaits(requests.get(i)) && offer(requests.get(i).decode()) ? 1 : 0;
        if (!hasRoom && (weightLeft <= 0 || transactionsLeft <= 0)) {
          break;
        }
      }
      return count;
    }

    /**
     * Returns whether the block takes no more requests: its work limit or time is used up, or a
     * request has skipped a call, which only the last request may do.
     */
    boolean isFull() {
      return !skipped.isEmpty() || run.isOverLimit() || isTimeUp(nanoTime.getAsLong());
    }

    boolean isAtLimit(BuildContext context) {
      return hasLackedRoom
          || isTimeUp(nanoTime.getAsLong())
          || run.isOverLimit()
          || isLarge(taken, context.maxTransactions(), context.maxPayloadBytes());
    }

    private boolean isTimeUp(long now) {
      return hasCalled && now - deadlineNanos > 0;
    }

    /**
     * Returns whether the machine would postpone a request again. The request gets another try from
     * time to time anyway, because its check or the epoch may have changed.
     */
    private boolean stillWaits(Candidate request) {
      Postponement last = postponed.get(request.id());
      return last != null
          && nanoTime.getAsLong() - last.nanos() < RequestAdmission.RECHECK_NANOS
          && run.wouldPostpone(last.cause());
    }

    private boolean offer(SignedRequest request) {
      long start = nanoTime.getAsLong();
      skipped.or(quarantine.skips(request));
      hasRefused = false;
      postponed.remove(request.id());
      boolean isTaken = execute(request);
      if (isTaken) {
        taken.add(request);
        transactionsLeft--;
        weightLeft -= Eip712RequestCodec.weight(request.encoded());
        bytesLeft -= Payload.encodedLength(request.encoded());
      } else {
        skipped.clear();
        requestAdmission.onPostponed(request);
      }
      long nanos = nanoTime.getAsLong() - start;
      if (nanosOfClient.merge(request.client(), nanos, Long::sum) > BUILD_NANOS / 2 && hasCalled) {
        quarantine.onHeavy(request.client());
      }
      return isTaken;
    }

    /**
     * Executes a request and returns whether it is included in the block. If a call fails on this
     * node, the block is executed again with that call skipped; the call comes back later in a
     * request of its own.
     */
    private boolean execute(SignedRequest request) {
      for (boolean isFirst = true; ; isFirst = false) {
        try {
          boolean isAdded = run.add(request, call -> skips(request, call)).isEmpty();
          run.lastPostponement()
              .ifPresent(
                  it -> postponed.put(request.id(), new Postponement(it, nanoTime.getAsLong())));
          return isAdded;
        } catch (NodeLocalFailure | ExecutionAbandoned e) {
          if (running < 0) {
            throw e; // A hook has failed.
          }
          skipped.set(running);
          quarantine.exclude(request, running, String.valueOf(e.getMessage()), e);
          if (e instanceof ExecutionAbandoned) {
            throw e; // The block is late.
          }
        } finally {
          running = -1;
        }
        // Execute the block again from its start: the failed call may have left a write half done.
        run = begin.apply(this::interrupts);
        entry.ifPresent(run::deliver);
        taken.forEach(each -> run.add(each, _ -> false));
        if (skipped.cardinality() == request.calls().size()
            || !isFirst && isTimeUp(nanoTime.getAsLong())) {
          return false;
        }
      }
    }

    private boolean skips(SignedRequest request, int call) {
      long now = nanoTime.getAsLong();
      if (skipped.get(call) || run.isOverLimit() || (running >= 0 || hasRefused) && isTimeUp(now)) {
        skipped.set(call);
        return true;
      }
      hasCalled = true;
      if (requestAdmission.refuses(request, call)) {
        hasRefused = true;
        skipped.set(call);
        return true;
      }
      running = call;
      runningSinceNanos = now;
      return false;
    }

    private boolean interrupts() {
      return running >= 0 && nanoTime.getAsLong() - runningSinceNanos > callNanos;
    }
  }
}
