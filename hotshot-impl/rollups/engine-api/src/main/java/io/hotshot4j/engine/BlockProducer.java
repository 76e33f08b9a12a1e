package io.hotshot4j.engine;

import io.hotshot4j.api.app.BlockDraft;
import io.hotshot4j.api.app.BlockStamp;
import io.hotshot4j.api.app.BuildContext;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.ethereum.internal.http.RpcException;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.support.internal.json.JsonException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * Builds the block that this member proposes as leader. It builds only on the latest decided
 * execution block, so the execution client's head is always decided and wallets see no
 * reorganization. If the parent is undecided, it proposes an empty block, which helps to decide the
 * parent.
 */
final class BlockProducer {
  /**
   * The fetch time from which an empty block means that the execution client was still building.
   * Besu holds back an empty block for 800 ms if it is still building one with transactions, and
   * for at most 500 ms otherwise.
   */
  private static final long UNFINISHED_MILLIS = 750;

  final HeadStart headStart;
  private final Parts parts;
  private final BuildTime buildTime;
  private final InstantSource clock;
  private final Function<BuildContext, CompletableFuture<Void>> fillPool;
  private final AtomicLong built = new AtomicLong();

  /**
   * Creates a producer.
   *
   * @param fillPool sends the node's pending transactions to the client
   */
  BlockProducer(
      Parts parts,
      Duration buildTime,
      InstantSource clock,
      Function<BuildContext, CompletableFuture<Void>> fillPool) {
    this.parts = parts;
    this.buildTime = new BuildTime(buildTime, Duration.ofMillis(parts.pace().periodMillis()));
    this.headStart = new HeadStart(parts, this.buildTime, clock);
    this.clock = clock;
    this.fillPool = fillPool;
  }

  long built() {
    return built.get();
  }

  CompletableFuture<BlockDraft> build(BuildContext context, BlockStamp stamp) {
    return parts.worker().call(() -> begin(context, stamp)).thenCompose(draft -> draft);
  }

  private CompletableFuture<BlockDraft> begin(BuildContext context, BlockStamp stamp) {
    Optional<Tip> parent =
        parts
            .follower()
            .tip()
            .filter(tip -> tip.id().hash().equals(context.parentState().commitment()));
    if (parent.isEmpty() || parts.pace().passes(parent.get(), context.view())) {
      return CompletableFuture.completedFuture(empty(context));
    }
    if (stamp.timestampMillis() < parts.pace().due(parent.get())) {
      return parts
          .worker()
          .after(waitingTime(parent.get(), context, stamp))
          .thenApply(_ -> empty(context));
    }
    Job job = new Job(context, stamp, parent.get());
    Duration wait = shorter(buildTime.current(), context.timeLeft().dividedBy(4));
    CompletableFuture<Void> filled = fillPool.apply(context);
    if (job.begun.isPresent()) {
      HeadStart.Build build = job.begun.get();
      return job.fetchAfter(
          build.id(), wait.minusMillis(Math.max(0, clock.millis() - build.beganMillis())));
    }
    return (filled.isDone() ? filled : CompletableFuture.anyOf(filled, parts.worker().after(wait)))
        .thenCompose(_ -> parts.worker().call(job::start))
        .thenCompose(id -> job.fetchAfter(id, wait));
  }

  /**
   * Returns how long a leader that is asked too early waits before it proposes an empty block. It
   * keeps its view until the next execution block is due, and the next leader builds that block. If
   * it answered at once, a faulty member could hurry through the honest leaders' views and build
   * every block itself.
   */
  private Duration waitingTime(Tip parent, BuildContext context, BlockStamp stamp) {
    if (stamp.end().isPresent()) {
      return Duration.ZERO;
    }
    // A stamp that equals the parent's may be ahead of the clock.
    boolean isCurrent = stamp.timestampMillis() > context.parent().header().timestampMillis();
    long now = isCurrent ? stamp.timestampMillis() : clock.millis();
    return shorter(
        Duration.ofMillis(parts.pace().due(parent) - now),
        context.timeLeft().multipliedBy(9).dividedBy(10));
  }

  private static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) <= 0 ? one : other;
  }

  private static BlockDraft empty(BuildContext context) {
    return BlockDraft.of(Payload.EMPTY, context.parentState());
  }

  /** The Engine API calls that build one execution block. Used on the {@link Worker} thread. */
  private final class Job {
    private final BuildContext context;
    private final Tip parent;
    private final BlockRules.Place place;
    private final Optional<HeadStart.Build> begun;
    private final Attributes attributes;
    private final Optional<L1Entry> entry;
    private final Bytes header;

    Job(BuildContext context, BlockStamp stamp, Tip parent) {
      this.context = context;
      this.parent = parent;
      Block before = context.parent();
      Epoch epoch = before.leaf().epoch();
      this.place =
          new BlockRules.Place(
              before.header().end().isPresent() ? epoch.next() : epoch,
              context.view(),
              stamp.proposer(),
              before.commitment(),
              stamp.timestampMillis());
      BlockRules rules = parts.rules();
      long timestamp = rules.timestamp(parent, place, clock.instant().getEpochSecond());
      Optional<L1Position> position = parts.positions().in(context.parentState());
      boolean isEnding = stamp.end().isPresent();
      this.entry =
          parts
              .positions()
              .entry(position, place.epoch(), isEnding)
              .filter(it -> Positions.size(it.encoded().length()).fits(context));
      this.header = isEnding ? Bytes.EMPTY : Positions.prefix(entry, position);
      this.begun =
          headStart.take(place).filter(it -> it.withdrawals().equals(Withdrawal.of(entry)));
      this.attributes =
          begun
              .map(HeadStart.Build::attributes)
              .orElseGet(() -> rules.fees().own(parent, place, timestamp));
    }

    Bytes start() throws JsonException {
      try {
        return parts.client().startBuilding(parent.id(), attributes, Withdrawal.of(entry));
      } catch (JsonException _) {
        parts.worker().resynchronize();
        return parts.client().startBuilding(parent.id(), attributes, Withdrawal.of(entry));
      }
    }

    CompletableFuture<BlockDraft> fetchAfter(Bytes id, Duration wait) {
      return parts.worker().after(wait).thenCompose(_ -> parts.worker().call(() -> fetch(id)));
    }

    private void adaptBuildTime(ExecutionBlock block, long fetchMillis) {
      boolean hadPending = !context.pending().isEmpty();
      boolean isEmpty = block.transactions().isEmpty();
      if (isEmpty && fetchMillis >= UNFINISHED_MILLIS) {
        buildTime.onUnfinished(fetchMillis);
        return;
      }
      if (begun.isPresent() && hadPending && isEmpty) {
        headStart.skipNext(); // The transactions may have arrived after the client began.
        return;
      }
      if (!isEmpty && block.fields().gasUsed() < block.fields().gasLimit() / 8) {
        buildTime.onLightBlock();
      }
      buildTime.onBuilt(hadPending, isEmpty);
    }

    private BlockDraft fetch(Bytes id) throws JsonException {
      Fork fork = parts.rules().forks().at(attributes.timestamp());
      long asked = clock.millis();
      ExecutionBlock block = parts.api().getPayload(id, attributes.beaconRoot(), fork, entry);
      long fetchMillis = clock.millis() - asked;
      Optional<String> violation =
          parts
              .rules()
              .violation(block, parent, place)
              .or(() -> parts.rules().objectionToTimestamp(block, parent, place));
      if (violation.isPresent()) {
        throw new RpcException("the client has built the wrong block: " + violation.get());
      }

      Payload payload = block.toPayload();
      if (payload.encoded().length() > context.maxPayloadBytes()
          || payload.transactions().size() > context.maxTransactions()) {
        buildTime.onTooLarge();
        throw new RpcException(
            ("the client has built a block of %d entries and %d bytes, but the network's limits are"
                    + " %d and %d; lower the gas limit, or the size of the client's pool")
                .formatted(
                    payload.transactions().size(),
                    payload.encoded().length(),
                    context.maxTransactions(),
                    context.maxPayloadBytes()));
      }
      adaptBuildTime(block, fetchMillis);
      if (block.transactions().isEmpty()
          && entry.isEmpty()
          && place.timestampMillis() < parts.pace().dueIfEmpty(parent)) {
        return empty(context);
      }
      built.incrementAndGet();
      return new BlockDraft(payload, block.hash(), header);
    }
  }
}
