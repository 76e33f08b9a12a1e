package io.hotshot4j.examples.evmnode.node;

import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.engine.EngineApplication;
import io.hotshot4j.engine.ExecutionBlock;
import io.hotshot4j.examples.sequencer.node.Execution;
import io.hotshot4j.l1.L1Entry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** The application of one run of the engine. */
record EngineRun(EngineApplication application) implements Execution.Run {
  private static final Logger LOG = LoggerFactory.getLogger(EngineRun.class);

  /** Execution blocks without transactions are logged at DEBUG level. */
  @Override
  public void log(DecidedBlock decided) {
    try {
      ExecutionBlock.of(decided.payload()).ifPresent(block -> log(decided, block));
    } catch (DecodeException e) {
      // The application reports that and stops the node.
    }
  }

  private static void log(DecidedBlock decided, ExecutionBlock block) {
    block
        .l1Entry()
        .map(L1Entry::batch)
        .filter(batch -> !batch.messages().isEmpty())
        .ifPresent(
            batch ->
                LOG.info(
                    "execution block {} delivers the messages {} to {} from L1",
                    block.number(),
                    batch.first(),
                    batch.position().next() - 1));
    int count = block.transactions().size();
    LOG.atLevel(count > 0 ? Level.INFO : Level.DEBUG)
        .log(
            "decided execution block {} at height {} in view {}: {} transactions, hash {}",
            block.number(),
            decided.height(),
            decided.view(),
            count,
            block.hash());
  }
}
