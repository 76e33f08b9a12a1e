package io.hotshot4j.examples.l2adaptor.writer;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.client.NamespaceBlocks;
import io.hotshot4j.examples.l2adaptor.Rules;
import io.hotshot4j.examples.l2adaptor.chain.Derivation;
import io.hotshot4j.examples.l2adaptor.chain.Inputs;
import io.hotshot4j.examples.l2adaptor.chain.RollupId;
import io.hotshot4j.examples.l2adaptor.chain.Stage;
import io.hotshot4j.support.internal.l1.Batches;
import io.hotshot4j.support.internal.l1.Contract;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Phase 1: posts the rollup's inputs themselves. Only a transaction causes a call; the activation
 * waits for the first one. Not thread-safe.
 */
public final class TransactionBatches implements Batches {
  private final Backlog.Source source;
  private final LongSupplier networkHeight;
  private final RollupId rollup;
  private final LongSupplier reached;
  private final Supplier<Optional<Stage>> stage;
  private final boolean release2;

  /** The stage with the activation, once the feed has reported it. It never changes. */
  private Optional<Stage> active = Optional.empty();

  private Optional<Idle> idle = Optional.empty();

  /**
   * A range without transactions, which need not be read again while the contract's cursor stays.
   *
   * @param blocks the block of the activation, if it is in the range
   */
  private record Idle(long height, int part, long until, List<Inputs> blocks) {}

  /** A derivation that is right for any blocks below a height. */
  private record Known(Derivation derivation, long until) {}

  /**
   * Creates a source of batches.
   *
   * @param reached the height below which the feed has executed everything
   * @param stage the feed's stage there
   * @param release2 whether the contract is of release 2, whose data has only the transactions
   */
  public static TransactionBatches of(
      HotShotClient hotshot,
      RollupId rollup,
      LongSupplier reached,
      Supplier<Optional<Stage>> stage,
      boolean release2) {
    return new TransactionBatches(
        Backlog.of(hotshot, rollup.namespace()), hotshot::height, rollup, reached, stage, release2);
  }

  TransactionBatches(
      Backlog.Source source,
      LongSupplier networkHeight,
      RollupId rollup,
      LongSupplier reached,
      Supplier<Optional<Stage>> stage,
      boolean release2) {
    this.source = source;
    this.networkHeight = networkHeight;
    this.rollup = rollup;
    this.reached = reached;
    this.stage = stage;
    this.release2 = release2;
  }

  @Override
  public Optional<Batch> next(Contract contract) throws IOException, InterruptedException {
    Bytes cursor = contract.read("nextBatch()", 2);
    return next(Contract.number(cursor, 0), (int) Contract.number(cursor, 1));
  }

  /** Returns the call that continues from the contract's cursor. */
  Optional<Batch> next(long height, int part) throws IOException, InterruptedException {
    Optional<Known> known = known();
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
    if (!draft.isFull && draft.added.stream().allMatch(block -> block.transactions().isEmpty())) {
      idle = Optional.of(new Idle(height, part, draft.until, draft.added));
      return Optional.empty();
    }
    return Optional.of(new Batch(draft.call.call(), draft.isFull));
  }

  /** A call that is being filled. */
  private final class Draft {
    private final Idle start;
    private final ForcedParts call;
    private final List<Inputs> added = new ArrayList<>();
    private long until;
    private boolean isFull;

    Draft(Idle start) {
      this.start = start;
      this.call = new ForcedParts(start.height(), start.part());
      this.until = start.until();
      add(start.blocks());
    }

    /** Adds the parts from the cursor on, until one has no room. */
    void add(List<Inputs> blocks) {
      for (Inputs block : blocks) {
        List<Bytes> parts = cut(block);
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
    Optional<Known> known = known().filter(it -> height < it.until());
    if (known.isEmpty()) {
      return Integer.MAX_VALUE;
    }
    List<Inputs> block = new ArrayList<>();
    source.read(
        height,
        blocks -> {
          block.addAll(below(height + 1, blocks, known.get()));
          return blocks.until() <= height;
        });
    return block.isEmpty() ? 0 : cut(block.get(0)).size();
  }

  private static List<Inputs> below(long height, NamespaceBlocks blocks, Known known) {
    return known
        .derivation()
        .read(blocks.transactions().stream().filter(it -> it.height() < height).toList());
  }

  private List<Bytes> cut(Inputs block) {
    return release2 ? BlockData.partsOfRelease2(block) : BlockData.parts(block);
  }

  /**
   * The contract's cursor says nothing about the rules there, so they come from the feed. Until it
   * has seen the activation, only the blocks that it has executed are known to have none. A new
   * rollup has nothing to write.
   */
  private Optional<Known> known() {
    long executed = reached.getAsLong();
    Optional<Stage> now = active.or(stage).filter(it -> !it.equals(Stage.NEW));
    active = now.filter(it -> it.activation().isPresent());
    return now.map(
        it ->
            new Known(
                new Derivation(rollup, new Rules(rollup.chainId()), it),
                active.isPresent() ? networkHeight.getAsLong() + 1 : executed));
  }
}
