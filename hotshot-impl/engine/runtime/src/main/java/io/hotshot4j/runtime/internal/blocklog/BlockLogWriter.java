package io.hotshot4j.runtime.internal.blocklog;

import io.hotshot4j.api.ForkEvidence;
import io.hotshot4j.api.ForkException;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.Durability;
import io.hotshot4j.api.storage.WriteBatch;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.core.Effect;
import io.hotshot4j.runtime.internal.application.ApplicationLane;
import io.hotshot4j.runtime.internal.application.DamagedBlockFetcher;
import io.hotshot4j.runtime.internal.application.DecidedBlockApplier;
import io.hotshot4j.runtime.internal.application.FinalBlock;
import io.hotshot4j.runtime.internal.context.NodeContext;
import io.hotshot4j.runtime.internal.lane.CompletionStages;
import io.hotshot4j.runtime.internal.lane.OrderedContinuations;
import io.hotshot4j.runtime.internal.payload.PayloadAndShareCache;
import io.hotshot4j.runtime.internal.record.BlockLogReader;
import io.hotshot4j.runtime.internal.record.BlockRecord;
import io.hotshot4j.runtime.internal.record.ProofRecord;
import io.hotshot4j.runtime.internal.record.SnapshotWithBlockRecord;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes blocks to the log. Undecided blocks are buffered, and decisions are durable before they
 * are reported. On the replica thread.
 */
public final class BlockLogWriter {
  /** The log is pruned after this many blocks, bytes or nanoseconds, whichever comes first. */
  private static final long PRUNE_INTERVAL = 32;

  private static final long PRUNE_INTERVAL_BYTES = 4L << 20;
  private static final long PRUNE_INTERVAL_NANOS = 30_000_000_000L;

  private final NodeContext node;
  private final ConsensusStorage storage;
  private final BlockLogReader log;
  private final PayloadAndShareCache memory;
  private final ApplicationLane application;
  private final DecidedBlockApplier cursor;
  private final DamagedBlockFetcher repair;
  private final Executor replicaThread;
  private final LongSupplier keptFrom;
  private final BiConsumer<Block, CommitProof> onDurable;

  /** The writes that advance the decided chain, which must take effect in their order. */
  private final OrderedContinuations chainWrites;

  private final WriteBacklog backlog = new WriteBacklog();

  /** Payloads of blocks that the storage has not written yet, which it holds in memory anyway. */
  private final Map<Hash, Payload> unwritten = new HashMap<>();

  /** Decisions in order; the first of them waits for a payload that cannot be read. */
  private final ArrayDeque<Effect.Decide> waiting = new ArrayDeque<>();

  /** The payloads that peers have supplied for the first waiting decision. */
  private final Map<Hash, Payload> repaired = new HashMap<>();

  /** Decided blocks that {@link #flush} has yet to append. */
  private final List<FinalBlock> deferred = new ArrayList<>();

  /** The leaf of the latest stored block that has transactions. */
  private Hash lastWithTransactions = Hash.ZERO;

  private @Nullable UncheckedIOException misread;

  private long nextPrune;
  private long bytesSincePrune;
  private long prunedNanos;

  /**
   * Creates a writer that prunes the log below {@code keptFrom}, and passes the last block of each
   * durable batch of decisions to {@code onDurable}.
   */
  public BlockLogWriter(
      NodeContext node,
      BlockLogReader log,
      PayloadAndShareCache memory,
      ApplicationLane application,
      DecidedBlockApplier cursor,
      DamagedBlockFetcher repair,
      Executor replicaThread,
      LongSupplier keptFrom,
      BiConsumer<Block, CommitProof> onDurable) {
    this.node = node;
    this.storage = node.components().storage();
    this.log = log;
    this.memory = memory;
    this.application = application;
    this.cursor = cursor;
    this.repair = repair;
    this.replicaThread = replicaThread;
    this.keptFrom = keptFrom;
    this.onDurable = onDurable;
    this.chainWrites = new OrderedContinuations(replicaThread, node::fail);
  }

  /** Appends a block to the log, with its payload or this node's share if that is available. */
  public void store(Effect.StoreBlock effect) {
    Hash leaf = effect.block().commitment();
    if (effect.block().header().transactionCount() > 0) {
      lastWithTransactions = leaf;
    }
    Optional<Payload> held = effect.complete() ? inMemory(effect.block()) : Optional.empty();
    held.ifPresent(payload -> unwritten.put(leaf, payload));
    // With dispersal, overwrites any earlier record once the payload or share is held, because a
    // certified block may already be stored without it.
    append(
        record(effect),
        memory.assignment().isDispersed() && effect.complete(),
        () -> held.ifPresent(_ -> unwritten.remove(leaf)));
  }

  /**
   * Adds the payload to a block that was stored without it. It survives a restart, unless power is
   * lost before the next sync.
   */
  public void supplement(BlockRecord whole, Runnable then) {
    append(whole, true, then);
  }

  private void append(BlockRecord record, boolean supersedes, Runnable then) {
    append(record, supersedes, List.of(), then);
  }

  private void append(
      BlockRecord record,
      boolean supersedes,
      List<WriteBatch.DecidedRecord> proofs,
      Runnable then) {
    Block block = record.block();
    List<Bytes> parts = record.parts();
    WriteBatch batch =
        new WriteBatch(
            Optional.empty(),
            List.of(
                new WriteBatch.BlockRecord(block.commitment(), block.view(), parts, supersedes)),
            proofs);
    long length = parts.stream().mapToLong(Bytes::length).sum();
    backlog.begin(length);
    CompletionStages.then(
        storage.append(batch, proofs.isEmpty() ? Durability.BUFFERED : Durability.SYNCED),
        replicaThread,
        (_, failure) -> {
          if (failure != null) {
            node.fail(failure);
          } else {
            backlog.end(length);
            then.run();
          }
        });
  }

  /**
   * Builds the log record for a block. A complete record has the payload if that is available, and
   * otherwise this node's share. Even a node that stores only shares has the payloads of its own
   * blocks.
   */
  private BlockRecord record(Effect.StoreBlock effect) {
    Block block = effect.block();
    if (!effect.complete()) {
      return new BlockRecord(block, effect.justify(), Bytes.EMPTY);
    }
    Optional<Payload> payload = payload(block);
    if (payload.isPresent()) {
      return new BlockRecord(block, effect.justify(), payload.get().encoded());
    }
    Optional<BlockRecord> before = stored(block.commitment());
    return before
        .filter(BlockRecord::hasPayload) // Keeps a stored payload that memory has evicted.
        .or(() ->
            memory
                .share(block.header().vidCommitment())
                .or(() -> before.flatMap(BlockRecord::share))
                .map(
                    own -> new BlockRecord(block, effect.justify(), Bytes.EMPTY, Optional.of(own))))
        .orElseThrow(
            () -> new IllegalStateException("No payload or share is in memory for " + block));
  }

  /**
   * Appends a decision, or defers it so that it shares the sync of the next one.
   *
   * @return whether it is deferred, in which case the caller must {@link #flush} soon
   */
  public boolean decide(Effect.Decide effect) {
    if (mayDefer(effect)) {
      defer(effect.blocks().stream().map(this::read).toList());
      return true;
    }
    waiting.add(effect);
    if (waiting.size() == 1) {
      decideWaiting();
    }
    if (!waiting.isEmpty()) {
      application.decidedAhead(effect.blocks().getLast().block());
    }
    return false;
  }

  /**
   * Returns whether a decision may wait for the sync of the next one: it covers a single empty
   * block, which no transaction waits for, and that block's child has transactions and is decided
   * next.
   */
  private boolean mayDefer(Effect.Decide effect) {
    Effect.Decided first = effect.blocks().getFirst();
    return waiting.isEmpty()
        && effect.blocks().size() == 1
        && first.block().header().payloadLength() == 0
        && first.proof().child().commitment().equals(lastWithTransactions);
  }

  private void decideWaiting() {
    while (!waiting.isEmpty()) {
      List<FinalBlock> blocks = new ArrayList<>();
      for (Effect.Decided decided : waiting.element().blocks()) {
        FinalBlock block = read(decided);
        if (block.payload().isEmpty() && !memory.assignment().isDispersed()) {
          awaitRepair(decided);
          return;
        }
        blocks.add(block);
      }
      waiting.remove();
      repaired.clear();
      defer(blocks);
      flush();
    }
  }

  private FinalBlock read(Effect.Decided decided) {
    Block block = decided.block();
    return new FinalBlock(
        block,
        decided.proof(),
        Optional.ofNullable(repaired.get(block.commitment())).or(() -> payload(block)));
  }

  /**
   * Requests a decided block's missing payload from peers, and resumes the waiting decisions when
   * it arrives. A decision cannot be undone, so later ones have to wait.
   */
  private void awaitRepair(Effect.Decided decided) {
    Block block = decided.block();
    Effect.Decide first = waiting.element();
    Throwable why =
        misread != null
            ? misread
            : new IllegalStateException("No payload is available for decided " + block);
    CompletionStages.then(
        repair.get(
            block.height(), () -> Optional.of(read(decided)).filter(FinalBlock::isWhole), why),
        replicaThread,
        (found, failure) -> {
          if (!first.equals(waiting.peek())) {
            return; // The chain has restarted at a later snapshot.
          }
          if (failure != null) {
            node.fail(failure);
          } else if (found != null) {
            repaired.put(block.commitment(), found.payload().orElseThrow());
            decideWaiting();
          }
        });
  }

  /**
   * Announces decided blocks to the application lane, prunes payloads from memory, and queues the
   * blocks for {@link #flush}. None of this has to wait until the decision is durable.
   */
  private void defer(List<FinalBlock> blocks) {
    for (FinalBlock each : blocks) {
      node.net().nonMembers().onDecided(each.block().header().payloadLength());
    }
    application.decided(blocks);
    memory.prune(blocks.getLast().block().view());
    deferred.addAll(blocks);
  }

  /** Appends the deferred decisions, if there are any, and reports them once they are durable. */
  public void flush() {
    if (deferred.isEmpty()) {
      return;
    }
    List<FinalBlock> blocks = List.copyOf(deferred);
    deferred.clear();
    List<WriteBatch.DecidedRecord> records = new ArrayList<>();
    for (FinalBlock each : blocks) {
      Block block = each.block();
      records.add(
          new WriteBatch.DecidedRecord(
              block.height(), block.commitment(), ProofRecord.encode(each.proof())));
    }
    Block last = blocks.getLast().block();
    long length = blocks.stream().mapToLong(FinalBlock::length).sum();
    backlog.begin(length);
    chainWrites.then(
        storage.append(new WriteBatch(Optional.empty(), List.of(), records), Durability.SYNCED),
        () -> {
          backlog.end(length);
          log.onDurable(last);
          cursor.onDurable(blocks);
          blocks.forEach(block -> node.reporter().decided(block.block(), block.proof()));
          prune(last, length);
          onDurable.accept(last, blocks.getLast().proof());
        });
  }

  /**
   * Restarts the chain at the block of a snapshot that the application has restored. Later
   * decisions extend that block.
   *
   * @param then run once the restart is durable
   */
  public void beginAnew(SnapshotWithBlockRecord record, Runnable then) {
    Block block = record.block();
    WriteBatch first = record.beginning();
    flush();
    forgetUpTo(block);
    boolean othersWait = !waiting.isEmpty();
    application.skippedTo(block);
    memory.prune(block.view());
    chainWrites.then(
        storage.beginAnew(first),
        () -> {
          log.onDurable(block);
          onDurable.accept(block, record.proof());
          then.run();
          if (othersWait) {
            decideWaiting();
          }
        });
  }

  /** Drops the waiting decisions that a snapshot at this block makes needless. */
  private void forgetUpTo(Block block) {
    repaired.clear();
    while (waitsAtOrBelow(block.height())) {
      List<Effect.Decided> above = new ArrayList<>();
      for (Effect.Decided each : waiting.remove().blocks()) {
        Block own = each.block();
        if (own.height().isAfter(block.height())) {
          above.add(each);
        } else if (own.height().equals(block.height())
            && !own.commitment().equals(block.commitment())) {
          throw new ForkException(
              new ForkEvidence(block + " has a commit proof but conflicts with " + own, List.of()));
        }
      }
      if (!above.isEmpty()) {
        waiting.addFirst(new Effect.Decide(above));
      }
    }
  }

  /** Whether a decision at or below this height is not in the log, because a payload is missing. */
  public boolean waitsAtOrBelow(BlockHeight height) {
    Effect.Decide first = waiting.peek();
    return first != null && !first.blocks().getFirst().block().height().isAfter(height);
  }

  /** Stores a block that a member has supplied in place of a record that cannot be read. */
  public void rewrite(FinalBlock supplied) {
    Block block = supplied.block();
    if (!block.height().isAfter(log.lastDecided()) && log.isDamaged(block.height())) {
      // If no payload was supplied, reuses this node's stored record of the block. That may hold
      // this node's share, which no other member can supply.
      Optional<Bytes> payload =
          block.header().payloadLength() == 0
              ? Optional.of(Bytes.EMPTY)
              : supplied.payload().map(Payload::encoded);
      var proof =
          new WriteBatch.DecidedRecord(
              block.height(), block.commitment(), ProofRecord.encode(supplied.proof()));
      payload
          .map(it -> new BlockRecord(block, Optional.empty(), it))
          .or(() -> ifReadable(() -> log.block(block.commitment())))
          .ifPresent(record -> append(record, true, List.of(proof), () -> {}));
    } else if (supplied.isWhole() && !log.hasPayload(block)) {
      Bytes payload = supplied.payload().orElseThrow().encoded();
      supplement(new BlockRecord(block, Optional.empty(), payload), () -> {});
    }
  }

  /** Returns whether the unwritten batches exceed their limit. */
  public boolean isFull() {
    return backlog.isFull();
  }

  /**
   * Runs a request for more blocks once the storage has written most of its backlog.
   *
   * @param kind only the latest of each kind is run
   */
  public void whenWritten(Object kind, Runnable request) {
    backlog.whenSmall(kind, request);
  }

  /** Returns a block's payload from memory or, on a node that stores payloads, from the log. */
  public Optional<Payload> payload(Block block) {
    Optional<Payload> inMemory = inMemory(block);
    return inMemory.isPresent() || !memory.assignment().storesPayloads()
        ? inMemory
        : ifReadable(() -> log.payload(block));
  }

  private Optional<BlockRecord> stored(Hash leaf) {
    return ifReadable(() -> log.block(leaf));
  }

  /** Treats an unreadable record as missing, because peers can supply it. */
  private <T> Optional<T> ifReadable(Supplier<Optional<T>> read) {
    try {
      return read.get();
    } catch (UncheckedIOException e) {
      misread = e;
      node.reporter().unreadableBlock(e);
      return Optional.empty();
    }
  }

  private Optional<Payload> inMemory(Block block) {
    return memory
        .find(block.header())
        .or(() -> Optional.ofNullable(unwritten.get(block.commitment())));
  }

  private void prune(Block decided, long length) {
    bytesSincePrune += length;
    long now = node.nanoTime();
    if (decided.height().value() >= nextPrune
        || bytesSincePrune >= PRUNE_INTERVAL_BYTES
        || now - prunedNanos >= PRUNE_INTERVAL_NANOS) {
      bytesSincePrune = 0;
      prunedNanos = now;
      nextPrune = decided.height().value() + PRUNE_INTERVAL;
      flush(); // After a snapshot, the deferred block may be the only one that is kept.
      storage.prune(decided.view(), new BlockHeight(keptFrom.getAsLong()));
    }
  }
}
