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
 * Builds the contract calls that post a rollup's inputs themselves to L1 (phase 1), as one record
 * for each HotShot block that has any. Only a record with a transaction causes a call; other
 * records wait for the next transaction. Not thread-safe.
 */
public final class DataBatches implements Batches {
  private final RollupTransactionScan.Source source;
  private final Supplier<Optional<Format>> format;
  private Optional<Idle> idle = Optional.empty();

  /**
   * A range of HotShot blocks that was found to have no transaction to post. It need not be read
   * again while the rollup contract still expects this {@code height} and {@code part} next.
   *
   * @param blocks the encoded blocks in the range, which wait to be posted
   */
  private record Idle(long height, int part, long until, List<Cut> blocks) {}

  /** One HotShot block's data for L1, split into parts that each fit into a contract call. */
  public record Cut(long height, List<Bytes> parts, boolean hasTransaction) {}

  /**
   * The encoding of a rollup's data for L1: a function that turns the namespace entries of whole
   * HotShot blocks into one {@link Cut} for each block. It is valid for the blocks below {@code
   * until}.
   */
  public record Format(Function<List<OrderedTransaction>, List<Cut>> cut, long until) {}

  /**
   * Creates a builder of the calls that post the blocks of {@code source} to L1. It builds none
   * while {@code format} returns empty.
   */
  public DataBatches(RollupTransactionScan.Source source, Supplier<Optional<Format>> format) {
    this.source = source;
    this.format = format;
  }

  @Override
  public Optional<Batch> next(Contract contract) throws IOException, InterruptedException {
    Bytes cursor = contract.read("nextBatch()", 2);
    return next(Contract.number(cursor, 0), (int) Contract.number(cursor, 1));
  }

  /**
   * Returns the next call to the rollup contract, which posts data from part number {@code part} of
   * the HotShot block at {@code height} on; empty if there is nothing to post.
   */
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

  /**
   * A call to the rollup contract that is being filled with the data of consecutive HotShot blocks.
   */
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

    /**
     * Adds the parts of these blocks' data that the contract lacks to the call, until one does not
     * fit.
     */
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

  /**
   * Returns the number of parts into which the data of the HotShot block at a height is split for
   * L1, or {@link Integer#MAX_VALUE} if its encoding is not known yet.
   */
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
    return block.isEmpty() ? 0 : block.getFirst().parts().size();
  }

  private List<Cut> below(long height, NamespaceBlocks blocks, Format known) {
    return known
        .cut()
        .apply(blocks.transactions().stream().filter(it -> it.height() < height).toList());
  }
}
