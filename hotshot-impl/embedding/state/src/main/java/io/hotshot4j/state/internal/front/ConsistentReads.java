package io.hotshot4j.state.internal.front;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.light.CertifiedStateProof;
import io.hotshot4j.state.internal.exec.ExecutionVersions;
import io.hotshot4j.state.internal.exec.ReadOnlyStateView;
import io.hotshot4j.state.internal.exec.UnsupportedVersionFailure;
import io.hotshot4j.state.internal.store.BackendException;
import io.hotshot4j.state.internal.store.StateVersion;
import io.hotshot4j.state.internal.store.VersionedStore;
import io.hotshot4j.state.internal.trie.Trie;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.state.request.RequestException.Reason;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Runs queries on the decided state, once it is recent enough. Any thread. */
public final class ConsistentReads {
  private final HeightWaits waits;
  private final FrontendContext<?> node;
  private final PendingCallLimiter limiter = new PendingCallLimiter();
  private final Executor threads;
  private final QueueOverloadClock congestion;
  private final QueueDelayEstimator queries;
  private final RequestFrontend<?> frontend;
  private final Set<Read<?>> pending = ConcurrentHashMap.newKeySet();

  /**
   * Supplies a node's current {@code ConsistentReads}, which is replaced when the node restarts its
   * engine.
   */
  public interface Source {
    ConsistentReads reads();
  }

  /** Signals that the state at a height is in the middle of a migration. */
  private static final class Migrating extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final long height;

    Migrating(BlockHeight height) {
      super(null, null, false, false);
      this.height = height.value();
    }
  }

  ConsistentReads(FrontendContext<?> node, Executor threads, RequestFrontend<?> frontend) {
    this.node = node;
    this.threads = threads;
    this.congestion = new QueueOverloadClock(node.scheduler()::nanoTime, node.lifetime());
    this.queries = new QueueDelayEstimator(node.scheduler()::nanoTime, congestion);
    this.frontend = frontend;
    this.waits = new HeightWaits(node);
  }

  /**
   * Submits an empty request through consensus, and runs the query once that is applied. The
   * request is signed after this call, so the query sees every write confirmed before it.
   */
  public <T> CompletableFuture<T> linearizable(Function<StateView, T> query) {
    return read(frontend::barrier, () -> node.application().decided().read(migrated(query)));
  }

  /** Runs a query once this node has applied a height. */
  public <T> CompletableFuture<T> atLeast(BlockHeight height, Function<StateView, T> query) {
    return read(() -> reach(height), () -> node.application().decided().read(migrated(query)));
  }

  /** Runs a query on the state at a height, once this node has applied it. */
  public <T> CompletableFuture<T> at(BlockHeight height, Function<StateView, T> query) {
    return exactly(
        height, () -> node.application().decided().read(Optional.of(height), migrated(query)));
  }

  /** Proves a key as {@link #linearizable} would read it. */
  public CompletableFuture<CertifiedStateProof> proveLinearizable(Bytes key, Epoch known) {
    return read(frontend::barrier, () -> prove(Optional.empty(), it -> it.prove(key, known)));
  }

  /** Proves a key as {@link #atLeast} would read it. */
  public CompletableFuture<CertifiedStateProof> proveAtLeast(
      BlockHeight height, Bytes key, Epoch known) {
    return read(() -> reach(height), () -> prove(Optional.empty(), it -> it.prove(key, known)));
  }

  /** Proves a key as {@link #at} would read it. */
  public CompletableFuture<CertifiedStateProof> proveAt(
      BlockHeight height, Bytes key, Epoch known) {
    return exactly(height, () -> prove(Optional.of(height), it -> it.prove(key, known)));
  }

  /**
   * Builds a proof from a block and the state after it, for a client that knows that block. Uses
   * the block at {@code height} if that is given, or else the latest block that can be proved.
   */
  public <T> CompletableFuture<T> withBlock(
      Optional<BlockHeight> height, BiFunction<Block, Trie, T> proof) {
    Supplier<T> work = () -> prove(height, it -> proof.apply(it.block(), it.state()));
    return height.isPresent()
        ? exactly(height.get(), work)
        : read(() -> reach(BlockHeight.GENESIS), work);
  }

  /** Like {@link #withBlock} for the latest block, after a barrier has been applied. */
  public <T> CompletableFuture<T> withNewBlock(BiFunction<Block, Trie, T> proof) {
    return read(
        frontend::barrier,
        () -> prove(Optional.empty(), it -> proof.apply(it.block(), it.state())));
  }

  /** Sets the listener of {@link VersionedStore#onCommit}. */
  public void onCommit(Consumer<StateVersion> listener) {
    node.application().decided().versions().onCommit(listener);
  }

  /** Reads the library's own keys, which no migration changes, in the latest state. */
  public <T> CompletableFuture<T> latest(Function<Trie, T> query) {
    return read(
        () -> reach(BlockHeight.GENESIS),
        () -> {
          try (VersionedStore.Pin pin = node.application().decided().pin(Optional.empty())) {
            return query.apply(pin.version().trie());
          }
        });
  }

  private <T> T prove(Optional<BlockHeight> height, Function<StateProofBuilder, T> proof) {
    try (VersionedStore.Pin pin = node.application().decided().pin(height)) {
      if (ExecutionVersions.of(pin.version().trie()).isMigrating()) {
        throw new Migrating(pin.version().height());
      }
      return proof.apply(new StateProofBuilder(pin, node.engine()));
    }
  }

  /**
   * Runs a read at exactly this height. Fails with {@code NOT_RETAINED} if that state is half
   * migrated or cannot be proved, where other reads would wait for a later block.
   */
  private <T> CompletableFuture<T> exactly(BlockHeight height, Supplier<T> work) {
    return read(
        () -> reach(height),
        () -> {
          try {
            return work.get();
          } catch (Migrating | StateProofBuilder.Unprovable e) {
            String why = e instanceof Migrating ? "it is half migrated" : e.getMessage();
            throw new RequestException(
                Reason.NOT_RETAINED,
                false,
                "cannot serve the state at height %s: %s; ask for a later height"
                    .formatted(height, why));
          }
        });
  }

  private CompletableFuture<Void> reach(BlockHeight wanted) {
    // During a replay, wait at least for the height at the node's start, so that no read goes back
    // in time. A node that lacks the network's version replays no blocks, so it does not wait for
    // that height.
    BlockHeight height =
        node.application().outdated().isPresent()
            ? wanted
            : node.application().decided().notBeforeStart(wanted);
    CompletableFuture<Void> reached = new CompletableFuture<>();
    frontend.runIfAvailable(
        () -> {
          if (height.isAfter(node.application().decided().height())) {
            node.scheduler().execute(() -> waits.add(height, reached));
          } else {
            reached.complete(null);
          }
        },
        why -> reached.completeExceptionally(unavailable(why)));
    return reached;
  }

  /**
   * Wraps a query so that it throws if this node lacks the network's version of the state machine
   * or rules, or the state is in the middle of a migration. The check uses the same state that the
   * query sees, since a migration or a restore may come at any time.
   */
  private <T> Function<StateView, T> migrated(Function<StateView, T> query) {
    return state -> {
      Optional<UnsupportedVersionFailure> outdated = node.application().outdated();
      if (outdated.isPresent()) {
        throw unavailable(String.valueOf(outdated.get().getMessage()));
      }
      if (state instanceof ReadOnlyStateView reading && reading.isMigrating()) {
        throw new Migrating(state.height());
      }
      return query.apply(state);
    };
  }

  /**
   * Runs {@code work} on a query thread once the future from {@code ready} completes. Fails at once
   * with {@code BUSY} if the node is overloaded.
   */
  private <T> CompletableFuture<T> read(Supplier<CompletableFuture<?>> ready, Supplier<T> work) {
    if (queries.refuses(node.nextDueNanos())) {
      return CompletableFuture.failedFuture(QueueDelayEstimator.busy(false));
    }
    if (!limiter.tryAcquire(0)) {
      return CompletableFuture.failedFuture(PendingCallLimiter.busy(false));
    }
    Read<T> read = new Read<>(work);
    pending.add(read);
    read.runAfter(ready.get());
    return read.answer;
  }

  /** Continues the reads whose height has been applied. */
  void onProgress() {
    waits.onProgress();
  }

  /** Fails the reads whose time is up. */
  void tick() {
    waits.tick();
    long now = node.scheduler().nanoTime();
    pending.forEach(read -> read.tick(now));
  }

  void onStopped(String why) {
    waits.onStopped(why);
    pending.forEach(read -> read.fail(unavailable(why)));
  }

  private static RequestException unavailable(String why) {
    return new RequestException(Reason.UNAVAILABLE, false, why);
  }

  private enum Phase {
    WAITING,
    MIGRATING,
    QUERYING
  }

  /**
   * One pending read. It counts against the limit on pending reads until it leaves all queues, even
   * after it has timed out.
   */
  private final class Read<T> {
    private final CallerFuture<T> answer = new CallerFuture<>();
    private final long dueNanos = node.nextDueNanos();
    private final Supplier<T> work;
    private volatile Phase phase = Phase.WAITING;

    /**
     * The reading of {@code QueueOverloadClock}, which advances only during overload, after which
     * this read fails as busy; {@code NEVER} unless it is queued behind other queries.
     */
    private volatile long mark = QueueOverloadClock.NEVER;

    Read(Supplier<T> work) {
      this.work = work;
    }

    void runAfter(CompletableFuture<?> awaited) {
      var _ =
          awaited.whenComplete((_, failure) -> {
            if (failure == null) {
              phase = Phase.QUERYING;
              mark = congestion.mark(dueNanos);
              Runnable onServed = queries.enter(1);
              threads.execute(() -> {
                mark = QueueOverloadClock.NEVER;
                onServed.run();
                run();
              });
            } else {
              limiter.release(0);
              fail(failure);
            }
          });
      if (awaited instanceof CallerFuture<?> barrier) {
        barrier.deliverAtOnce();
      }
    }

    private void run() {
      try {
        Optional<String> objection = node.application().objectionToReads();
        if (objection.isPresent()) {
          fail(unavailable(objection.get()));
        } else if (pending.contains(this)) {
          T result = work.get();
          finish(() -> answer.complete(result));
        }
      } catch (Migrating e) {
        phase = Phase.MIGRATING;
        runAfter(reach(new BlockHeight(e.height).next()));
        return;
      } catch (StateProofBuilder.Unprovable _) {
        phase = Phase.WAITING;
        runAfter(frontend.barrier());
        return;
      } catch (Throwable e) {
        // Failure policy: whatever a query throws goes to its caller.
        boolean isOutage = e instanceof BackendException && e.getCause() instanceof IOException;
        fail(isOutage ? unavailable(String.valueOf(e.getMessage())).initCause(e) : e);
      }
      limiter.release(0);
    }

    void tick(long now) {
      long late = now - dueNanos;
      if (phase == Phase.MIGRATING && late >= 0) {
        fail(unavailable("the read has timed out, because the state is being migrated"));
      } else if (congestion.hasPassed(mark)) {
        fail(QueueDelayEstimator.busy(false));
      } else if (late >= RequestSubmitter.GRACE_NANOS) {
        fail(
            unavailable(
                phase == Phase.WAITING
                    ? "the read was not decided in time: " + node.engine().readiness().detail()
                    : "the query has not ended in time: it is too slow, or waits for other queries"
                        + " or the backend"));
      }
    }

    void fail(Throwable cause) {
      Throwable wrapped =
          cause instanceof CompletionException ? cause : new CompletionException(cause);
      finish(() -> answer.completeExceptionally(wrapped));
    }

    private void finish(Runnable completion) {
      if (pending.remove(this)) {
        answer.settle(completion);
        node.scheduler().callBack(answer::deliver);
      }
    }
  }
}
