package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.state.internal.app.StackOverflowRetry.Execution;
import io.hotshot4j.state.internal.exec.BlockReport;
import io.hotshot4j.state.internal.exec.SpeculativeState;
import io.hotshot4j.support.internal.file.OwnerOnlyFileCreator;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes the {@link BlockReport} of a block by executing it once more, so that normal executions
 * record nothing. For that it keeps the latest blocks with which this node disagrees: only the
 * engine learns whether a quorum has certified one. Thread-safe.
 */
public final class BlockReporter {
  private static final int KEPT = 8;

  private record Disputed(Block block, Execution<SpeculativeState<?>> execution) {}

  private final ArrayDeque<Disputed> disputed = new ArrayDeque<>();
  private volatile @Nullable BlockReport report;

  /** Returns the report that is being written, if any, for an execution that begins now. */
  @Nullable BlockReport current() {
    return report;
  }

  synchronized void onDisputed(Block block, Execution<SpeculativeState<?>> execution) {
    disputed.removeIf(it -> it.block().equals(block));
    disputed.push(new Disputed(block, execution));
    if (disputed.size() > KEPT) {
      disputed.removeLast();
    }
  }

  synchronized void onApplied(BlockHeight height) {
    while (!disputed.isEmpty() && !disputed.getLast().block().height().isAfter(height)) {
      disputed.removeLast();
    }
  }

  /**
   * Writes the report of the block at which the state has diverged to a new file, and returns
   * whether that block is known. Call it only while no block is being executed.
   */
  public synchronized boolean write(DivergenceException divergence, Path file) {
    Optional<Disputed> found =
        disputed.stream()
            .filter(it -> it.block().height().equals(divergence.height()))
            .filter(it -> it.block().header().stateCommitment().equals(divergence.expected()))
            .findFirst();
    found.ifPresent(it -> write(it.block(), it.execution(), file));
    return found.isPresent();
  }

  void write(Block block, Execution<SpeculativeState<?>> execution, Path file) {
    try {
      OwnerOnlyFileCreator.write(
          file,
          out -> {
            BlockReport open = new BlockReport(out, block);
            report = open;
            try {
              open.end("this code computes " + execution.run().trie().commitment());
            } catch (DecodeException e) {
              open.end("this code rejects the block: " + e.getMessage());
            }
          });
    } catch (IOException e) {
      throw new HotShotException(String.valueOf(e.getMessage()), e);
    } finally {
      report = null;
    }
  }
}
