package io.hotshot4j.examples.l2adaptor.writer;

import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.client.NamespaceBlocks;
import io.hotshot4j.client.NamespaceStream;
import io.hotshot4j.client.OrderedTransaction;
import io.hotshot4j.examples.l2adaptor.Rules;
import io.hotshot4j.examples.l2adaptor.chain.Derivation;
import io.hotshot4j.examples.l2adaptor.chain.RollupId;
import io.hotshot4j.examples.l2adaptor.chain.Stage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Finds out whether a range of HotShot blocks has a rollup transaction. It remembers one range that
 * has none. That is a fact about HotShot, so it stays true when L1 is reorganised. Not thread-safe.
 */
final class Backlog {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** The rollup's namespace. */
  @FunctionalInterface
  interface Source {
    /** Passes on the blocks from this height, in order, until {@code more} returns false. */
    void read(long from, Predicate<NamespaceBlocks> more) throws IOException, InterruptedException;
  }

  private final Source source;
  private final RollupId id;
  private final Rules rules;
  private final Supplier<Optional<Stage>> feedStage;

  /** The feed's stage when the range was begun. */
  private Stage assumed = Stage.USED;

  private Derivation derivation;
  private long emptyFrom;
  private long emptyUntil;

  /** Whether the block at {@link #emptyUntil} is known to have a transaction. */
  private boolean found;

  Backlog(Source source, RollupId id, Rules rules, Supplier<Optional<Stage>> feedStage) {
    this.source = source;
    this.id = id;
    this.rules = rules;
    this.feedStage = feedStage;
    this.derivation = new Derivation(id, rules, assumed);
  }

  /** Reads a namespace from a network. */
  static Source of(HotShotClient hotshot, long namespace) {
    return (from, more) -> {
      try (NamespaceStream stream = hotshot.stream(namespace, from)) {
        Optional<NamespaceBlocks> blocks;
        do {
          blocks = stream.next(TIMEOUT);
        } while (more.test(
            blocks.orElseThrow(() -> new IOException("no HotShot node returns the next blocks"))));
      }
    };
  }

  /** Returns whether a block from {@code from} up to but excluding {@code until} has one. */
  boolean hasTransaction(long from, long until) throws IOException, InterruptedException {
    if (from >= until) {
      return false;
    }
    // An activation records its height, so the feed's stage also holds for all earlier blocks.
    Stage stage = feedStage.get().orElse(assumed);
    if (from < emptyFrom || from > emptyUntil || !stage.equals(assumed)) {
      assumed = stage;
      derivation = new Derivation(id, rules, stage);
      emptyFrom = from;
      emptyUntil = from;
      found = false;
    }
    if (!found && emptyUntil < until) {
      source.read(emptyUntil, blocks -> extend(blocks) && emptyUntil < until);
    }
    return emptyUntil < until;
  }

  /** Stops at the first block with a transaction, since checking signatures is expensive. */
  private boolean extend(NamespaceBlocks blocks) {
    for (OrderedTransaction envelope : blocks.transactions()) {
      if (derivation.read(List.of(envelope)).stream()
          .anyMatch(inputs -> !inputs.transactions().isEmpty())) {
        emptyUntil = envelope.height();
        found = true;
        return false;
      }
    }
    emptyUntil = blocks.until();
    return true;
  }
}
