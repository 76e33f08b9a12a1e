package io.hotshot4j.examples.sequencer.node;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.CommitProof;
import io.hotshot4j.api.types.EpochHistory;
import io.hotshot4j.api.types.Payload;
import io.hotshot4j.examples.sequencer.live.Activity;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.query.BlockArchive;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wraps a {@link BlockArchive} to log decided blocks and add them to the node's statistics. Empty
 * blocks are logged at DEBUG level.
 */
final class DecideLog implements BlockArchive {
  private static final Logger LOG = LoggerFactory.getLogger(DecideLog.class);

  private final BlockArchive archive;
  private final LongSupplier floor;
  private final Activity activity;
  private final Consumer<String> waitingFor;
  private final Optional<Execution> execution;

  // Used only by the application's thread.
  private final CatchUp catchUp = new CatchUp();
  private long stored;

  /**
   * Wraps an archive.
   *
   * @param floor the height from which consensus must keep its blocks, so that the query database
   *     can be rebuilt
   * @param waitingFor receives what a starting node is waiting for
   * @param execution if present, logs new blocks in place of this class
   */
  DecideLog(
      BlockArchive archive,
      LongSupplier floor,
      Activity activity,
      Consumer<String> waitingFor,
      Optional<Execution> execution) {
    this.execution = execution;
    this.archive = archive;
    this.floor = floor;
    this.activity = activity;
    this.waitingFor = waitingFor;
  }

  @Override
  public long neededFrom() {
    return Math.min(archive.neededFrom(), floor.getAsLong());
  }

  @Override
  public void follow(EpochHistory epochs) {
    archive.follow(epochs);
  }

  @Override
  public long height() {
    return archive.height();
  }

  @Override
  public long resumeFrom(long lastDecided) {
    return archive.resumeFrom(lastDecided);
  }

  @Override
  public void expect(long lastDecided) {
    stored = lastDecided;
    archive.expect(lastDecided);
  }

  @Override
  public List<Long> missingPayloads(int most) {
    return archive.missingPayloads(most);
  }

  @Override
  public BlockTree treeBelow(long height) {
    return archive.treeBelow(height);
  }

  @Override
  public CompletionStage<Void> begin(Block at, BlockTree below) {
    LOG.info("starting from the snapshot at block {}", at.height());
    return archive.begin(at, below);
  }

  @Override
  public CompletionStage<Void> add(DecidedBlock block) {
    if (execution.isPresent() && block.height().value() > stored) {
      execution.get().log(block);
    } else if (execution.isEmpty() || block.height().value() < stored) {
      log(block.block());
    }
    activity.decided(block.block(), block.proof());
    return archive.add(block);
  }

  @Override
  public CompletionStage<Void> addHeader(Block block, CommitProof proof) {
    log(block);
    activity.decided(block, proof);
    return archive.addHeader(block, proof);
  }

  @Override
  public CompletionStage<Void> addPayload(long height, Payload payload) {
    LOG.debug(
        "payload of block {}: {} transactions, {} bytes",
        new BlockHeight(height),
        payload.transactions().size(),
        payload.encoded().length());
    return archive.addPayload(height, payload);
  }

  private void log(Block block) {
    if (block.height().value() < stored) {
      again(block.height().value());
      return;
    }
    int count = block.header().transactionCount();
    if (count > 0) {
      LOG.info(
          "decided block {} in view {}: {} transactions, {} bytes",
          block.height(),
          block.view(),
          count,
          block.header().payloadLength());
    } else {
      LOG.debug("decided block {} in view {}: empty", block.height(), block.view());
    }
  }

  /**
   * Reports progress while stored blocks are replayed into the query database. After an import,
   * that is the whole chain.
   */
  private void again(long height) {
    catchUp.observe(height, stored, System.nanoTime());
    waitingFor.accept("reading the stored chain: " + catchUp.text());
    if (catchUp.isDue()) {
      LOG.info("reading the stored chain: {}", catchUp.text());
    }
  }
}
