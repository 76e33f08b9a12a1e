package io.hotshot4j.examples.evmnode.node;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.engine.EngineApplication;
import io.hotshot4j.engine.ExecutionBlock;
import io.hotshot4j.examples.common.seats.TableUrls;
import io.hotshot4j.examples.evmnode.settlement.SettlementMeters;
import io.hotshot4j.examples.evmnode.settlement.SettlementSettings;
import io.hotshot4j.examples.l2adaptor.KnownNetwork;
import io.hotshot4j.examples.sequencer.node.Execution;
import io.hotshot4j.l1.L1Entry;
import io.hotshot4j.settlement.LightClient;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.settlement.internal.l1.SealedUrls;
import io.hotshot4j.support.internal.l1.L1Client;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.util.List;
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
  public AutoCloseable attach(HotShotNode node, Settlement signer) {
    if (settlement.isEmpty()) {
      return () -> {};
    }
    LightClient.Builder builder = settlement.get().builder();
    if (settlement.get().finalizes()) {
      builder.onSettled(application::onSettled);
    }
    Hash genesis = node.epochs().latest().genesis().hash();
    Optional<TableUrls> seats =
        settlement
            .get()
            .table()
            .map(
                it ->
                    new TableUrls(
                        new SealedUrls(L1Client.open(it.providers()), it.table(), genesis)::read,
                        it.reach(),
                        it.interval()));
    List<URI> members = settlement.get().members();
    seats.ifPresent(it -> builder.changingSequencers(() -> KnownNetwork.all(members, it)));
    LightClient client;
    try {
      client = builder.start(signer);
    } catch (RuntimeException e) {
      seats.ifPresent(TableUrls::close);
      throw e;
    }
    seats.ifPresent(TableUrls::start);
    SettlementMeters metrics = new SettlementMeters(client, meters);
    return () -> {
      client.close();
      seats.ifPresent(TableUrls::close);
      metrics.close();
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
