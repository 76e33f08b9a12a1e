package io.hotshot4j.adaptor.internal;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.client.NamespaceBlocks;
import io.hotshot4j.client.OrderedTransaction;
import io.hotshot4j.ethereum.internal.l1.Batches;
import io.hotshot4j.ethereum.internal.l1.Batches.Batch;
import io.hotshot4j.ethereum.internal.l1.Contract;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Builds the batches of phase 1, which post the rollup's inputs themselves to L1. Only a
 * transaction causes a call; other records wait for the next transaction. Not thread-safe.
 */
public final class DataBatches implements Batches {
  private final RollupTransactionScan.Source source;
  private final Supplier<Optional<Format>> format;
  private Optional<Idle> idle = Optional.empty();

  /**
   * A range without transactions, which need not be read again while the contract's cursor stays.
   *
   * @param blocks the records in the range
   */
  private record Idle(long height, int part, long until, List<Cut> blocks) {}

  /** The parts of one block's record. */
  public record Cut(long height, List<Bytes> parts, boolean hasTransaction) {}

  /**
   * A function that turns the entries of whole blocks into records. It is valid for the blocks
   * below {@code until}.
   */
  public record Format(Function<List<OrderedTransaction>, List<Cut>> cut, long until) {}

  /** Creates a source of batches, which has none while the format is unknown. */
  public DataBatches(RollupTransactionScan.Source source, Supplier<Optional<Format>> format) {
    this.source = source;
    this.format = format;
  }

  @Override
  public Optional<Batch> next(Contract contract) throws IOException, InterruptedException {
    Bytes cursor = contract.read("nextBatch()", 2);
    return next(Contract.number(cursor, 0), (int) Contract.number(cursor, 1));
  }

  /** Returns the call that continues from the contract's cursor. */
  public Optional<Batch> next(long height, int part) throws IOException, InterruptedException {
    Optional<Format> known = format.get();
    if (known.isEmpty()) {
      return Optional.empty();
    }
    Idle start =
        idle.filter(it -> it.height() == height && it.part() == part)
            .orElse(new Idle(height, part, height, List.of()));
    Draft draft = new Draft(start);
    long until = known.get().until();
    if (start.until() < until) {
      source.read(
          start.until(),
          blocks -> {
            draft.until = Math.min(until, blocks.until());
            draft.add(below(until, blocks, known.get()));
            return !draft.isFull && draft.until < until;
          });
    }
    if (!draft.isFull && draft.added.stream().noneMatch(Cut::hasTransaction)) {
      idle = Optional.of(new Idle(height, part, draft.until, draft.added));
      return Optional.empty();
    }
    return Optional.of(new Batch(draft.call.call(), draft.isFull));
  }

  /** A call that is being filled. */
  private final class Draft {
    private final Idle start;
    private final ForceBatchesCall call;
    private final List<Cut> added = new ArrayList<>();
    private long until;
    private boolean isFull;

    Draft(Idle start) {
      this.start = start;
      this.call = new ForceBatchesCall(start.height(), start.part());
      this.until = start.until();
      add(start.blocks());
    }

    /** Adds the parts from the cursor on, until one has no room. */
    void add(List<Cut> blocks) {
      for (Cut block : blocks) {
        List<Bytes> parts = block.parts();
        int first = block.height() == start.height() ? start.part() : 0;
        for (int number = first; number < parts.size(); number++) {
          if (!call.add(block.height(), number, parts.get(number))) {
            isFull = true;
            return;
          }
        }
        if (first < parts.size()) {
          added.add(block);
        }
      }
    }
  }

  /** Returns the number of parts of the block at a height, or the largest int if it is unknown. */
  public int parts(long height) throws IOException, InterruptedException {
    Optional<Format> known = format.get().filter(it -> height < it.until());
    if (known.isEmpty()) {
      return Integer.MAX_VALUE;
    }
    List<Cut> block = new ArrayList<>();
    source.read(
        height,
        blocks -> {
          block.addAll(below(height + 1, blocks, known.get()));
          return blocks.until() <= height;
        });
    return block.isEmpty() ? 0 : block.get(0).parts().size();
  }

  private List<Cut> below(long height, NamespaceBlocks blocks, Format known) {
    return known
        .cut()
        .apply(blocks.transactions().stream().filter(it -> it.height() < height).toList());
  }
}
