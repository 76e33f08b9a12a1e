package io.hotshot4j.state.internal.app;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.state.internal.app.StackOverflowRetry.Execution;
import io.hotshot4j.state.internal.exec.SpeculativeState;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.warmup.WarmUpAwareLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes reports of proposals about which members disagree. If neither side is a quorum, no node
 * diverges, so nothing else would show the cause. It reports a proposal that this node rejects, and
 * later ones with the same requests, so that both sides get reports of one block. A faulty leader
 * can cause reports, so their rate and number are limited. On the application thread.
 */
public final class DisagreementReporter {
  private static final WarmUpAwareLog LOG = new WarmUpAwareLog(DisagreementReporter.class);

  /** The most reports that are kept, and that are written in {@link #PERIOD_NANOS}. */
  private static final int MAX_REPORTS = 8;

  private static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final BlockReporter reporter;
  private final ArrayDeque<Long> writtenNanos = new ArrayDeque<>();
  private Optional<Path> prefix = Optional.empty();

  /** The requests of the last proposal that this node has rejected, while they are recent. */
  private Set<Hash> disputed = Set.of();

  DisagreementReporter(BlockReporter reporter) {
    this.reporter = reporter;
  }

  /** Enables reports, in files named by this path and a view. Call it before the node starts. */
  public void writeTo(Path filePrefix) {
    prefix = Optional.of(filePrefix);
  }

  void onProposal(
      Block block,
      Payload payload,
      boolean agrees,
      long nowNanos,
      Execution<SpeculativeState<?>> execution) {
    while (!writtenNanos.isEmpty() && nowNanos - writtenNanos.getFirst() >= PERIOD_NANOS) {
      writtenNanos.removeFirst();
    }
    if (writtenNanos.isEmpty()) {
      disputed = Set.of();
    }
    // Skip an empty payload: a leader that runs out of time proposes one without executing it.
    if (prefix.isEmpty()
        || agrees && disputed.isEmpty()
        || payload.transactions().isEmpty()
        || writtenNanos.size() == MAX_REPORTS) {
      return;
    }
    Set<Hash> requests =
        payload.transactions().stream().map(Transaction::hash).collect(Collectors.toSet());
    if (!agrees) {
      disputed = requests;
    }
    Path file =
        prefix.get().resolveSibling(prefix.get().getFileName() + "" + block.view() + ".txt");
    if (requests.stream().anyMatch(disputed::contains) && Files.notExists(file)) {
      writtenNanos.add(nowNanos);
      write(block, execution, file);
    }
  }

  private void write(Block block, Execution<SpeculativeState<?>> execution, Path file) {
    try {
      deleteOldest(prefix.orElseThrow());
      reporter.write(block, execution, file);
      LOG.get()
          .warn(
              "the members disagree about the calls that were proposed in view {}. Compare {} with"
                  + " another member's; see doc/embedding/bugs.md#find-the-difference",
              block.view(),
              file);
    } catch (IOException | RuntimeException e) {
      // Failure policy: a report must not change this node's vote.
      LOG.get()
          .warn("cannot report the proposal of view {}: {}", block.view(), FailureText.describe(e));
    }
  }

  private static void deleteOldest(Path prefix) throws IOException {
    List<Path> newestFirst;
    try (Stream<Path> files = Files.list(prefix.toAbsolutePath().resolveSibling(""))) {
      newestFirst =
          files
              .filter(it -> it.getFileName().toString().startsWith("" + prefix.getFileName()))
              .sorted(
                  Comparator.<Path>comparingInt(it -> it.toString().length())
                      .thenComparing(Comparator.naturalOrder())
                      .reversed())
              .toList();
    }
    for (Path old : newestFirst.stream().skip(MAX_REPORTS - 1).toList()) {
      Files.deleteIfExists(old);
    }
  }
}
