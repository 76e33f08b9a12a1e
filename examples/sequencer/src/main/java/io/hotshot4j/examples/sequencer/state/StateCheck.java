package io.hotshot4j.examples.sequencer.state;

import io.hotshot4j.api.storage.StoredBlock;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.examples.sequencer.node.SequencerException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Checks a whole state directory against its genesis: every byte of the log, then every block. */
public final class StateCheck {
  /** Blocks looked at together, by all processors; only what is needed of each stays in memory. */
  private static final int AT_ONCE = 256;

  private final StoredState state;
  private final ChainCheck check;
  private final Progress progress;
  private final AtomicLong bytes = new AtomicLong();

  /** A block without its payload, or what is wrong with it. */
  private record Looked(@Nullable ChainBlock block, Optional<String> fault) {}

  private StateCheck(StoredState state, Progress progress) {
    this.state = state;
    this.check = new ChainCheck(state.epochs());
    this.progress = progress;
  }

  /**
   * Checks a directory, which may be in use.
   *
   * @throws SequencerException with the height and file of the first error
   */
  public static ChainReport run(Path directory, Progress progress) {
    return run(directory, progress, repair -> {});
  }

  /**
   * Checks a directory, which may be in use.
   *
   * @param repairs receives what the next start would repair, such as a truncated write
   * @throws SequencerException with the height and file of the first error
   */
  public static ChainReport run(Path directory, Progress progress, Consumer<String> repairs) {
    return BlockGoneException.retry(
        () -> {
          try (StoredState state = StoredState.open(directory)) {
            ChainReport report = new StateCheck(state, progress).run();
            if (!state.directory().isInUse()) {
              state.storage().state().notes().forEach(repairs);
            }
            return report;
          }
        });
  }

  private ChainReport run() {
    checkLog();
    long first = state.first();
    long last = state.last();
    if (first > 1) {
      check.beginAnywhere();
      state.snapshot().ifPresent(this::expect);
    }
    for (long from = first; from <= last; from += AT_ONCE) {
      long until = Math.min(from + AT_ONCE, last + 1);
      List<Looked> blocks = LongStream.range(from, until).parallel().mapToObj(this::look).toList();
      for (int i = 0; i < blocks.size(); i++) {
        follow(from + i, blocks.get(i));
      }
      progress.at("blocks checked", until - first, last - first + 1);
    }
    if (!check.isProven()) {
      throw fault(last, "it has no proof of finality");
    }
    return new ChainReport(first, last, bytes.get());
  }

  private void checkLog() {
    try {
      long total = state.storage().logBytes() >> 20;
      AtomicLong read = new AtomicLong();
      state
          .storage()
          .checkLog(more -> progress.at("MiB of the log read", read.addAndGet(more) >> 20, total));
    } catch (IOException e) {
      throw new SequencerException(String.valueOf(e.getMessage()), e);
    }
  }

  private void expect(Bytes snapshot) {
    try {
      check.expect(snapshot);
    } catch (DecodeException e) {
      throw new SequencerException("the snapshot cannot be read: " + e.getMessage(), e);
    }
  }

  private Looked look(long height) {
    try {
      StoredBlock stored = state.block(height);
      bytes.addAndGet(stored.block().length() + stored.proof().length());
      ChainBlock block = ChainBlock.of(stored);
      return new Looked(block.withoutPayload(), check.objection(block));
    } catch (BlockGoneException e) {
      throw e;
    } catch (SequencerException | DecodeException e) {
      return new Looked(null, Optional.of(String.valueOf(e.getMessage())));
    }
  }

  private void follow(long height, Looked looked) {
    ChainBlock block = looked.block();
    if (looked.fault().isPresent() || block == null) {
      throw fault(height, looked.fault().orElse("it cannot be read"));
    }
    if (block.block().height().value() != height) {
      throw fault(height, "found block " + block.block().height() + " instead");
    }
    Optional<String> objection = check.follow(block);
    if (objection.isPresent()) {
      throw fault(height, objection.get());
    }
  }

  private SequencerException fault(long height, String what) {
    return new SequencerException("block " + height + " in " + state.placeOf(height) + ": " + what);
  }
}
