package io.hotshot4j.state;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.app.SnapshotChunks;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.node.chain.Progress;
import io.hotshot4j.node.chain.Replay;
import io.hotshot4j.node.chain.ReplayReport;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.state.internal.app.DecidedStateReader;
import io.hotshot4j.state.internal.app.StateApplication;
import io.hotshot4j.state.internal.backend.JdbcBackend;
import io.hotshot4j.state.internal.exec.BlockReport;
import io.hotshot4j.state.internal.store.BackendBatchSettings;
import io.hotshot4j.state.internal.store.DecidedHeader;
import io.hotshot4j.state.internal.store.VersionedStore;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/** A {@link Replay} through a state machine, which can also report a block. Not thread-safe. */
public final class StateReplay {
  private static final long CACHE_BYTES = 32 << 20;

  private final Replay replay;
  private final StateMachine<?> machine;

  /** The key only marks the scratch state as this replay's, and signs nothing. */
  private CryptoSuite crypto = Ed25519.suite(Ed25519.generate());

  private Optional<Members> members = Optional.empty();
  private Optional<BlockHeight> to = Optional.empty();
  private Optional<Path> report = Optional.empty();
  private Optional<Function<Genesis, VersionedStore>> retained = Optional.empty();
  private Optional<BlockHeight> from = Optional.empty();
  private Progress progress = (_, _, _) -> {};

  private StateReplay(Replay replay, StateMachine<?> machine) {
    this.replay = replay;
    this.machine = Objects.requireNonNull(machine, "machine");
  }

  /** Returns the replay of a home, whose node may be running, a backup or an export. */
  public static StateReplay of(Path source, StateMachine<?> machine) {
    return new StateReplay(Replay.of(source), machine);
  }

  /**
   * Returns the replay of a stopped node's storage, as {@link Replay#of(Genesis, ConsensusStorage)}
   * does.
   */
  public static StateReplay of(Genesis genesis, ConsensusStorage storage, StateMachine<?> machine) {
    return new StateReplay(Replay.of(genesis, storage), machine);
  }

  /**
   * Reads the genesis of the source.
   *
   * @throws HotShotException if the source cannot be read
   */
  public Genesis genesis() {
    return replay.source().genesis();
  }

  /**
   * Begins at the oldest state that a running node retains and whose later blocks are in the
   * source, instead of at the genesis or the snapshot.
   */
  public StateReplay from(ReplicatedState<?> node) {
    if (!(node instanceof CurrentRunStateNodeProxy<?> own)) {
      throw new IllegalArgumentException("the node must be one that a StateBuilder has started");
    }
    retained = Optional.of(_ -> own.versions());
    return this;
  }

  /**
   * Like {@link #from(ReplicatedState)}, with the backend of a stopped node, or a copy of it. The
   * replay only reads it, and the caller closes it.
   */
  public StateReplay from(StateBackend stored) {
    retained = Optional.of(genesis -> VersionedStore.ofAnyOwner(stored, genesis, CACHE_BYTES));
    return this;
  }

  /** Makes {@code from} begin at the retained state after this block, instead of the oldest. */
  public StateReplay after(BlockHeight height) {
    from = Optional.of(height);
    return this;
  }

  /** Ends the replay with the block at this height. The default is the last stored one. */
  public StateReplay to(BlockHeight height) {
    replay.to(height);
    to = Optional.of(height);
    return this;
  }

  /**
   * Writes a block's calls, results and writes to a new file: those of the first block that
   * differs, or else of the one that {@link #to} names.
   */
  public StateReplay report(Path file) {
    report = Optional.of(file);
    return this;
  }

  /** Declares that the network's nodes have this extension. By default, the chain tells. */
  public StateReplay members(Members extension) {
    members = Optional.of(extension);
    return this;
  }

  /** Sets the network's signature scheme. The default is Ed25519. */
  public StateReplay crypto(Verifier verifier, QuorumScheme quorums) {
    replay.crypto(verifier, quorums);
    crypto = new CryptoSuite(crypto.signer(), verifier, quorums);
    return this;
  }

  /** Sets the receiver of progress reports. */
  public StateReplay progress(Progress receiver) {
    replay.progress(receiver);
    progress = receiver;
    return this;
  }

  /**
   * Executes the blocks on this thread, and returns their range and the number of their calls. A
   * pruned chain begins with its snapshot. If the machine has a higher version than the last state,
   * that state is then migrated, and the new version's hooks run once.
   *
   * @param scratch an empty backend, such as {@link Backend#memory}, which this method closes
   * @throws DivergenceException for the first block whose state differs
   * @throws HotShotException if the source cannot be replayed, the backend is not empty, the blocks
   *     have no call, or the migration fails
   */
  public ReplayReport run(StateBackend scratch) {
    return execute(scratch, state -> finish(replay.run(_ -> state), state));
  }

  /**
   * Rebuilds the state after a block on this thread, and runs a query on it. The replay begins with
   * the snapshot unless that is above the block, needs no call, and migrates nothing afterwards.
   *
   * @param scratch as for {@link #run}
   * @throws DivergenceException for the first block whose state differs
   * @throws HotShotException if the source cannot be replayed, ends below that height or is pruned
   *     above it, or the backend is not empty
   */
  public <T> T read(BlockHeight height, StateBackend scratch, Function<StateView, T> query) {
    return execute(
        scratch,
        state -> {
          replay.rebuild(height, _ -> state);
          return state.decided().read(query);
        });
  }

  private <T> T execute(StateBackend scratch, Function<StateApplication<?>, T> job) {
    try (scratch) {
      Optional<Path> file = report.map(Path::toAbsolutePath);
      if (file.filter(it -> Files.exists(it) || !Files.isDirectory(it.resolveSibling("")))
          .isPresent()) {
        throw new HotShotException(
            "the report " + file.get() + " must be a new file in an existing directory");
      }
      if (scratch.head().isPresent()) {
        throw new HotShotException(scratch + " holds a state, but a replay needs an empty backend");
      }
      Replay.Source source = replay.source();
      StateApplication<?> state = open(source, scratch);
      begin(source, state);
      try {
        return job.apply(state);
      } catch (DivergenceException e) {
        file.filter(Files::notExists).ifPresent(it -> state.reporter().write(e, it));
        throw e;
      }
    } catch (IOException e) {
      throw new HotShotException("Cannot open " + scratch + ": " + e.getMessage(), e);
    }
  }

  /** Copies the retained state at which the replay begins, if it begins at one. */
  private void begin(Replay.Source source, StateApplication<?> state) {
    if (retained.isEmpty()) {
      if (from.isPresent()) {
        throw new HotShotException(
            "after needs a node or a backend with that state; call from too");
      }
      return;
    }
    VersionedStore versions = retained.get().apply(source.genesis());
    long oldest = Math.max(versions.oldestHeight().value(), source.first().value());
    // Try the next height too: a state that came from a snapshot is stored without its block.
    for (BlockHeight height :
        from.map(List::of).orElse(List.of(new BlockHeight(oldest), new BlockHeight(oldest + 1)))) {
      VersionedStore.Pin pin = versions.pin(Optional.of(height));
      try (SnapshotChunks chunks = DecidedStateReader.chunksOf(pin)) {
        Optional<DecidedHeader> decision = pin.decision(height.value());
        if (decision.isPresent()) {
          state.restore(decision.get().block(), chunks).toCompletableFuture().join();
          replay.from(height);
          return;
        }
      } catch (CompletionException e) {
        throw FailureText.explained("cannot copy the state at height " + height, e.getCause());
      }
    }
    throw new HotShotException(
        "the state at height %s is stored without its block; begin at another height"
            .formatted(from.map(BlockHeight::value).orElse(oldest)));
  }

  private ReplayReport finish(ReplayReport blocks, StateApplication<?> state) {
    state.migrateScratchState(step -> progress.at("migration steps", step, step + 1));
    if (state.appliedCalls() == 0) {
      throw new HotShotException(
          ("the replay has tested nothing: blocks %s to %s have no call. Begin at an earlier state"
                  + " with from, replay an older backup, or wait for more calls")
              .formatted(blocks.first(), blocks.last()));
    }
    return new ReplayReport(blocks.first(), blocks.last(), blocks.bytes(), state.appliedCalls());
  }

  private StateApplication<?> open(Replay.Source source, StateBackend scratch) {
    var state =
        new StateApplication<>(
            machine, scratch, source.genesis(), crypto, CACHE_BYTES, System::nanoTime);
    members
        .or(() -> source.hasMembers() ? Optional.of(Members.create()) : Optional.empty())
        .ifPresent(it -> state.readHeadersWith(it::applicationData));
    to.ifPresent(height -> report.ifPresent(file -> state.reportAt(height, file)));
    VersionedStore versions = state.decided().versions();
    versions.writeBehind(
        scratch instanceof JdbcBackend ? BackendBatchSettings.DATABASE : BackendBatchSettings.SMALL,
        versions::writeFlush);
    return state;
  }

  /**
   * Compares two reports of one block. Returns a text with the first call and key that differ, or
   * empty if the reports are equal. A different result counts only if nothing else differs.
   *
   * @throws HotShotException if a file is not a report, or the reports are of different blocks
   */
  public static Optional<String> compare(Path one, Path other) {
    return BlockReport.compare(one, other);
  }
}
