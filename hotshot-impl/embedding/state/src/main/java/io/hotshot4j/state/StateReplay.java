package io.hotshot4j.state;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.crypto.QuorumScheme;
import io.hotshot4j.api.crypto.Verifier;
import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.node.chain.ChainReport;
import io.hotshot4j.node.chain.Progress;
import io.hotshot4j.node.chain.Replay;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.state.internal.app.StateApplication;
import io.hotshot4j.state.internal.backend.JdbcBackend;
import io.hotshot4j.state.internal.exec.BlockReport;
import io.hotshot4j.state.internal.store.BackendBatchSettings;
import io.hotshot4j.state.internal.store.VersionedStore;
import io.hotshot4j.state.machine.StateMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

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

  private StateReplay(Path source, StateMachine<?> machine) {
    this.replay = Replay.of(source);
    this.machine = Objects.requireNonNull(machine, "machine");
  }

  /** Returns the replay of a home, whose node may be running, a backup or an export. */
  public static StateReplay of(Path source, StateMachine<?> machine) {
    return new StateReplay(source, machine);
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

  /** Declares that the network's nodes have this extension, as those of every rollup do. */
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
    return this;
  }

  /**
   * Executes the blocks on this thread, and returns their range. A pruned chain begins with its
   * snapshot.
   *
   * @param scratch an empty backend, such as {@link Backend#memory}, which this method closes
   * @throws DivergenceException for the first block whose state differs
   * @throws HotShotException if the source cannot be replayed, or the backend is not empty
   */
  public ChainReport run(StateBackend scratch) {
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
      AtomicReference<StateApplication<?>> opened = new AtomicReference<>();
      try {
        return replay.run(genesis -> opened.updateAndGet(none -> open(genesis, scratch)));
      } catch (DivergenceException e) {
        file.filter(Files::notExists)
            .ifPresent(it -> Objects.requireNonNull(opened.get()).reporter().write(e, it));
        throw e;
      }
    } catch (IOException e) {
      throw new HotShotException("Cannot open " + scratch + ": " + e.getMessage(), e);
    }
  }

  private StateApplication<?> open(Genesis genesis, StateBackend scratch) {
    var state =
        new StateApplication<>(machine, scratch, genesis, crypto, CACHE_BYTES, System::nanoTime);
    members.ifPresent(it -> state.readHeadersWith(it::applicationData));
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
