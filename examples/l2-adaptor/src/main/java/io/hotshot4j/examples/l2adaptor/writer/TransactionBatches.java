package io.hotshot4j.examples.l2adaptor.writer;

import io.hotshot4j.adaptor.internal.DataBatches;
import io.hotshot4j.adaptor.internal.Namespace;
import io.hotshot4j.adaptor.internal.RollupTransactionScan;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.client.HotShotClient;
import io.hotshot4j.ethereum.internal.l1.Batches;
import io.hotshot4j.ethereum.internal.l1.Contract;
import io.hotshot4j.examples.l2adaptor.Rules;
import io.hotshot4j.examples.l2adaptor.chain.Derivation;
import io.hotshot4j.examples.l2adaptor.chain.Inputs;
import io.hotshot4j.examples.l2adaptor.chain.RollupId;
import io.hotshot4j.examples.l2adaptor.chain.Stage;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Phase 1: posts the rollup's inputs themselves. Only a transaction causes a call; the activation
 * waits for the first one. Not thread-safe.
 */
public final class TransactionBatches implements Batches {
  private final DataBatches batches;
  private final LongSupplier networkHeight;
  private final RollupId rollup;
  private final LongSupplier reached;
  private final Supplier<Optional<Stage>> stage;
  private final boolean release2;

  /** The stage with the activation, once the feed has reported it. It never changes. */
  private Optional<Stage> active = Optional.empty();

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
        RollupTransactionScan.of(Namespace.of(hotshot, rollup.namespace())),
        hotshot::height,
        rollup,
        reached,
        stage,
        release2);
  }

  TransactionBatches(
      RollupTransactionScan.Source source,
      LongSupplier networkHeight,
      RollupId rollup,
      LongSupplier reached,
      Supplier<Optional<Stage>> stage,
      boolean release2) {

    this.networkHeight = networkHeight;
    this.rollup = rollup;
    this.reached = reached;
    this.stage = stage;
    this.release2 = release2;
    this.batches = new DataBatches(source, this::known);
  }

  @Override
  public Optional<Batch> next(Contract contract) throws IOException, InterruptedException {
    return batches.next(contract);
  }

  /** Returns the call that continues from the contract's cursor. */
  Optional<Batch> next(long height, int part) throws IOException, InterruptedException {
    return batches.next(height, part);
  }

  /** Returns the number of parts of the block at a height, or the largest int if it is unknown. */
  public int parts(long height) throws IOException, InterruptedException {
    return batches.parts(height);
  }

  private DataBatches.Cut cut(Inputs block) {
    List<Bytes> parts = release2 ? BlockData.partsOfRelease2(block) : BlockData.parts(block);
    return new DataBatches.Cut(block.height(), parts, !block.transactions().isEmpty());
  }

  /**
   * The contract's cursor says nothing about the rules there, so they come from the feed. Until it
   * has seen the activation, only the blocks that it has executed are known to have none. A new
   * rollup has nothing to write.
   */
  private Optional<DataBatches.Format> known() {
    long executed = reached.getAsLong();
    Optional<Stage> now = active.or(stage).filter(it -> !it.equals(Stage.NEW));
    active = now.filter(it -> it.activation().isPresent());
    return now.map(it -> new Derivation(rollup, new Rules(rollup.chainId()), it))
        .map(derivation ->
            new DataBatches.Format(
                entries -> derivation.read(entries).stream().map(this::cut).toList(),
                active.isPresent() ? networkHeight.getAsLong() + 1 : executed));
  }
}
