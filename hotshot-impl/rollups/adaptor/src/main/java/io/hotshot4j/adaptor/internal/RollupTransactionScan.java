package io.hotshot4j.adaptor.internal;

import io.hotshot4j.client.NamespaceBlocks;
import io.hotshot4j.client.OrderedTransaction;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Finds out whether a range of HotShot blocks has a rollup transaction. It remembers one range that
 * has none. That is a fact about HotShot, so it stays true when L1 is reorganised. Not thread-safe.
 */
public final class RollupTransactionScan {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Reads the blocks of the rollup's namespace. */
  @FunctionalInterface
  public interface Source {
    /** Passes on the blocks from this height, in order, until {@code more} returns false. */
    void read(long from, Predicate<NamespaceBlocks> more) throws IOException, InterruptedException;
  }

  /**
   * Decides which entries of a namespace count as rollup transactions. Filters that are {@code
   * equals} must give the same results.
   */
  @FunctionalInterface
  public interface Filter {

    /**
     * Returns a new test of whether a namespace entry is a rollup transaction. The test is given
     * the entries of one range of blocks in order.
     */
    Predicate<OrderedTransaction> begin();
  }

  /** Signals that no node serves a block, usually because all have pruned it. */
  static final class Unavailable extends IOException {
    private static final long serialVersionUID = 1L;

    Unavailable(long height) {
      super("no HotShot node returns block " + height + "; it may have been pruned");
    }
  }

  private final Source source;
  private final Supplier<Filter> filter;

  /** The filter under which the cached range of blocks was found to have no rollup transaction. */
  private Filter assumed = () -> _ -> true;

  private Predicate<OrderedTransaction> counts = assumed.begin();
  private long emptyFrom;
  private long emptyUntil;

  /**
   * Whether the block at {@link #emptyUntil}, the first after the cached range without rollup
   * transactions, is known to have one.
   */
  private boolean found;

  /**
   * Creates a scan of the blocks of {@code source}. It discards its cached result whenever {@code
   * filter} supplies a different filter.
   */
  public RollupTransactionScan(Source source, Supplier<Filter> filter) {
    this.source = source;
    this.filter = filter;
  }

  /**
   * Returns a source that streams a namespace's blocks from HotShot, and throws if the next ones do
   * not arrive within 10 seconds.
   */
  public static Source of(Namespace namespace) {
    return (from, more) -> {
      try (Namespace.Reader stream = namespace.read().apply(from)) {
        NamespaceBlocks blocks = new NamespaceBlocks(from, from, List.of());
        do {
          long next = blocks.until();
          blocks = stream.poll().next(TIMEOUT).orElseThrow(() -> new Unavailable(next));
        } while (more.test(blocks));
      }
    };
  }

  /**
   * Returns whether a block from {@code from} up to but excluding {@code until} may have a rollup
   * transaction.
   */
  boolean hasTransaction(long from, long until) throws IOException, InterruptedException {
    if (from >= until) {
      return false;
    }
    Filter current = filter.get();
    if (from < emptyFrom || from > emptyUntil || !current.equals(assumed)) {
      assumed = current;
      counts = current.begin();
      emptyFrom = from;
      emptyUntil = from;
      found = false;
    }
    if (!found && emptyUntil < until) {
      try {
        source.read(emptyUntil, blocks -> extend(blocks) && emptyUntil < until);
      } catch (Unavailable _) {
        // Assume that there is a transaction. A needless commitment only costs gas, and moves the
        // contract past the pruned blocks.
        return true;
      }
    }
    return emptyUntil < until;
  }

  /**
   * Extends the cached range without rollup transactions by these blocks, and returns false if it
   * finds such a transaction. It stops at the first, since the filter may check signatures, which
   * is expensive.
   */
  private boolean extend(NamespaceBlocks blocks) {
    for (OrderedTransaction envelope : blocks.transactions()) {
      if (counts.test(envelope)) {
        emptyUntil = envelope.height();
        found = true;
        return false;
      }
    }
    emptyUntil = blocks.until();
    return true;
  }
}
