package io.hotshot4j.examples.evmnode.node;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.engine.EngineApplication;
import io.hotshot4j.engine.ExecutionBlock;
import io.hotshot4j.examples.evmnode.settlement.SettlementService;
import io.hotshot4j.examples.evmnode.settlement.SettlementSettings;
import io.hotshot4j.examples.sequencer.node.Execution;
import io.hotshot4j.query.ChainReader;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.search.Search;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** The application and the settlement of one run of the engine. */
record EngineRun(
    EngineApplication application, Optional<SettlementSettings> settlement, MeterRegistry meters)
    implements Execution.Run {
  private static final Logger LOG = LoggerFactory.getLogger(EngineRun.class);

  @Override
  public AutoCloseable attach(HotShotNode node, ChainReader chain) {
    if (settlement.isEmpty()) {
      return () -> {};
    }
    SettlementService service =
        SettlementService.start(
            settlement.get(),
            node,
            height -> chain.treeBelow(height).root(),
            application::onSettled,
            meters);
    return () -> {
      service.close();
      // Otherwise the registry would keep them and ignore those of the next run.
      Search.in(meters)
          .name(name -> name.startsWith("hotshot.settlement."))
          .meters()
          .forEach(meters::remove);
    };
  }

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
