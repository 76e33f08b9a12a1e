package io.hotshot4j.node.chain;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Screening;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.StreamingSnapshotApplication;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Leaf;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.internal.CertifiedSettlementTree;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.runtime.internal.shared.StoredRecords;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.thread.Parallel;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Makes the calls of one {@link Replay}, in the order in which a starting node makes them. */
final class ReplayRun implements AutoCloseable {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(ReplayRun.class);

  /** The number of latest leaves among which the epoch history finds a block's parent. */
  private static final int PARENTS = 512;

  private final ReplaySource chain;
  private final Application application;
  private final ChainToolSettings settings;
  private final Optional<Members> members;
  private final Map<Long, Leaf> leaves = new ConcurrentHashMap<>();
  private final Parallel workers = new Parallel("hotshot-replay");
  private Optional<Screening> screening = Optional.empty();

  /** The block that the application is working on. */
  private long height;

  ReplayRun(
      ReplaySource chain,
      Application application,
      ChainToolSettings settings,
      Optional<Members> members) {
    this.chain = chain;
    this.application = Objects.requireNonNull(application, "application");
    this.settings = settings;
    this.members = members;
  }

  /** Replays the blocks, and fails unless they have a transaction. */
  ReplayReport test(Optional<BlockHeight> from, Optional<BlockHeight> to) throws IOException {
    long start = begin(from, to, 1);
    ReplayReport done = run(start, to.map(BlockHeight::value).orElse(chain.last()));
    if (done.calls() == 0) {
      throw new NodeException(
          ("the replay has tested nothing: it began after block %s, and found no transaction up to"
                  + " block %s. Begin at an earlier state with from, replay an older backup, or wait"
                  + " for more transactions")
              .formatted(start, done.last()));
    }
    return done;
  }

  /** Brings the application to the state after a block, which may be the snapshot's. */
  ReplayReport rebuild(Optional<BlockHeight> from, BlockHeight to) throws IOException {
    return run(begin(from, Optional.of(to), 0), to.value());
  }

  private ReplayReport run(long start, long last) {
    if (start > 1 && start > chain.first()) {
      leaves.put(start - 1, chain.blocks().apply(start - 1).block().leaf());
    }
    Block parent = start == 0 ? chain.genesis().block() : chain.blocks().apply(start).block();
    Optional<Hash> initial = call("stateCommitmentAtStart", application::stateCommitmentAtStart);
    if (initial.isPresent() && (start > 0 || !chain.genesis().initialState().equals(Hash.ZERO))) {
      requireSame(parent, initial.get());
    }
    screening = call("screening", application::screening);
    long bytes = 0;
    long transactions = 0;
    for (height = start + 1; height <= last; height++) {
      ChainBlock next = chain.blocks().apply(height);
      if (!next.block().leaf().isChildOf(parent.leaf())) {
        throw new NodeException("block " + height + " does not follow the block before it");
      }
      leaves.put(height - 1, parent.leaf());
      leaves.remove(height - 1 - PARENTS);
      // Pass no reference to the parent's state, so that the result of onDecide is tested too.
      apply(next, StateRef.of(parent.header().stateCommitment()));
      parent = next.block();
      bytes += next.bytes();
      transactions += parent.header().transactionCount();
      settings.progress.at("blocks replayed", height - start, last - start);
    }
    return new ReplayReport(start + 1, last, bytes, transactions);
  }

  @Override
  public void close() {
    workers.close();
  }

  /** Starts the application, restores the snapshot if one is needed, and returns the height. */
  private long begin(Optional<BlockHeight> from, Optional<BlockHeight> to, int minBlocks)
      throws IOException {
    if (chain.genesis().availability().isDispersed()
        && !(application instanceof DispersedApplication)) {
      throw new NodeException("a chain with a DA committee needs a DispersedApplication");
    }
    application.setProposerSchedule(chain.epochs());
    application.setEpochHistory(
        chain
            .epochs()
            .withParents(child -> Optional.ofNullable(leaves.get(child.height().value() - 1))));
    long kept = call("onStart", () -> application.onStart(new BlockHeight(chain.last())).value());
    Optional<StoredSnapshot> snapshot =
        chain
            .snapshot()
            .filter(_ -> from.isEmpty())
            .filter(it ->
                it.file().isPresent()
                    ? application instanceof StreamingSnapshotApplication
                    : application instanceof SnapshotApplication);
    if (from.isPresent()) {
      if (from.get().value() != kept || kept < chain.first() || kept > chain.last()) {
        throw new NodeException(
            ("cannot begin after block %s: the application is at height %s, and the stored blocks are"
                    + " %s to %s")
                .formatted(from.get(), kept, chain.first(), chain.last()));
      }
    } else if (chain.first() == 1 || snapshot.isPresent()) {
      if (kept > 0) {
        throw new NodeException(
            "the application is at height " + kept + ", but a replay needs a new, empty state");
      }
    } else if (kept < chain.first() || kept > chain.last()) {
      throw new NodeException(
          ("the chain begins with block %s, and has no snapshot that the application can restore:"
                  + " give it a copy of a state at a height from %1$s to %s, not %s")
              .formatted(chain.first(), chain.last(), kept));
    }
    height = snapshot.map(it -> it.block().height().value()).orElse(kept);
    if (to.filter(it -> it.value() < height + minBlocks || it.value() > chain.last()).isPresent()) {
      throw new NodeException(
          "cannot replay block %s: the replay begins after block %s, and the last block is %s"
              .formatted(to.get(), height, chain.last()));
    }
    if (snapshot.isPresent()) {
      restore(snapshot.get());
    }
    return height;
  }

  private void restore(StoredSnapshot snapshot) throws IOException {
    Block at = snapshot.block();
    if (snapshot.file().isPresent()) {
      var streaming = (StreamingSnapshotApplication) application;
      settings.verifiers = Optional.of(streaming::snapshotVerifier);
      SnapshotChunks chunks = snapshot.chunks(settings, chain.chunks().open());
      complete("restore", () -> streaming.restore(at, chunks));
      return;
    }
    try {
      Bytes state = StoredRecords.snapshot(snapshot.encoded()).state();
      if (snapshot.certifiedTree(chain.epochs()).isPresent()) {
        state = CertifiedSettlementTree.split(at, state, chain.epochs()).own();
      }
      Bytes own =
          members.isEmpty() ? state : members.get().applicationSnapshot(at, state, chain.epochs());
      requireSame(at, await("restore", () -> ((SnapshotApplication) application).restore(at, own)));
    } catch (DecodeException e) {
      throw StoredSnapshot.unreadable(e);
    }
  }

  private void apply(ChainBlock next, StateRef parent) {
    Block block = next.block();
    Optional<Payload> stored = next.kept().payload().map(it -> payload(block, it));
    if (chain.genesis().availability().isDispersed()) {
      var dispersed = (DispersedApplication) application;
      accepted(block, await("validateHeader", () -> dispersed.validateHeader(block, parent)));
      complete("onDecideHeader", () -> dispersed.onDecideHeader(block, next.proof()));
      if (stored.isPresent()) {
        complete(
            "onPayload",
            () -> dispersed.onPayload(block.height(), dispersed.effective(stored.get())));
      }
      return;
    }
    Payload payload =
        stored.orElseThrow(() -> new NodeException("block " + height + " has no payload"));
    prepare(payload);
    var proposed = new ProposedBlock(block, payload, parent);
    StateRef state = accepted(block, await("validate", () -> application.validate(proposed)));
    var decided = new DecidedBlock(block, payload, next.proof(), Optional.of(state));
    complete("onDecide", () -> application.onDecide(decided));
  }

  /** Runs the screening's tasks. As in a node, their failure does not affect the block. */
  private void prepare(Payload payload) {
    Function<Runnable, Boolean> run =
        task -> {
          task.run();
          return true;
        };
    try {
      List<Runnable> tasks = screening.map(it -> it.prepare(payload)).orElse(List.of());
      if (tasks.size() > 1) {
        var _ = workers.map(tasks, run);
      } else {
        tasks.forEach(Runnable::run);
      }
    } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
      // Failure policy: the tasks are optional, so the rest of the replay skips them.
      screening = Optional.empty();
      LOG.get().warn("prepare has failed at height {}; the replay continues without it", height, e);
    }
  }

  private Payload payload(Block block, Bytes encoded) {
    Payload payload = call("decoding", () -> Payload.decode(encoded, Integer.MAX_VALUE));
    boolean isVoid = encoded.isEmpty() && block.header().payloadLength() > 0;
    if (!isVoid
        && !call("commit", () -> application.commit(payload))
            .equals(block.header().payloadCommitment())) {
      throw diverged(block, "computes another commitment to its payload", Optional.empty());
    }
    return payload;
  }

  private static StateRef accepted(Block block, Verdict verdict) {
    return switch (verdict) {
      case Verdict.Rejected rejected ->
          throw diverged(block, "rejects the block: " + rejected.reason(), Optional.empty());
      case Verdict.Accepted(var state) -> {
        requireSame(block, state.commitment());
        yield state;
      }
    };
  }

  private static void requireSame(Block block, Hash computed) {
    if (!computed.equals(block.header().stateCommitment())) {
      throw diverged(block, "computes " + computed, Optional.of(computed));
    }
  }

  private static DivergenceException diverged(Block block, String how, Optional<Hash> computed) {
    Hash expected = block.header().stateCommitment();
    return new DivergenceException(
        "The replay differs at height %s: the network has decided the state %s, but this code %s. %s"
            .formatted(
                block.height(),
                expected,
                how,
                FailureText.divergenceCauses(block.height().value())),
        block.height(),
        expected,
        computed);
  }

  private void complete(String name, Callable<CompletionStage<Void>> method) {
    await(name, () -> method.call().thenApply(_ -> true));
  }

  private <T> T await(String name, Callable<CompletionStage<T>> method) {
    return call(name, () -> method.call().toCompletableFuture().get());
  }

  private <T> T call(String name, Callable<T> method) {
    try {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      return Objects.requireNonNull(method.call(), "it returned null");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new NodeException("the replay was interrupted at height " + height, e);
    } catch (Exception | StackOverflowError | LinkageError | AssertionError e) {
      // Failure policy: the replay ends, because it cannot check the block.
      throw new NodeException(
          name + " has failed at height " + height + ": " + FailureText.describe(e), e);
    }
  }
}
