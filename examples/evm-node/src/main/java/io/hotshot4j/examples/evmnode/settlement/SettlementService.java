package io.hotshot4j.examples.evmnode.settlement;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.query.QueryException;
import io.hotshot4j.settlement.internal.l1.BatchWriter;
import io.hotshot4j.settlement.internal.l1.FinalityPoller;
import io.hotshot4j.settlement.internal.l1.HttpCertificates;
import io.hotshot4j.settlement.internal.l1.SettledHeights;
import io.hotshot4j.settlement.internal.l1.StateUpdates;
import io.hotshot4j.settlement.internal.l1.WriterSettings;
import io.hotshot4j.support.internal.ethereum.EthereumKey;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the chain's light client on L1 and, with an account, posts finalized states to it. Every
 * failure is logged, shown in a metric and retried; none reaches the node.
 */
public final class SettlementService implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SettlementService.class);
  private static final String PREFIX = "hotshot.settlement.";

  private final FinalityPoller follower;
  private final Optional<BatchWriter> writer;

  private SettlementService(FinalityPoller follower, Optional<BatchWriter> writer) {
    this.follower = follower;
    this.writer = writer;
  }

  /**
   * Starts the threads, without waiting for L1. Close the service before the node.
   *
   * @param rootBelow returns the root over this node's leaves below a decided height
   * @param onSettled receives rising heights, if the settings say that L1 finalizes blocks
   */
  public static SettlementService start(
      SettlementSettings settings,
      HotShotNode node,
      LongFunction<Hash> rootBelow,
      Consumer<BlockHeight> onSettled,
      MeterRegistry registry) {
    WriterSettings l1 = settings.l1();
    LOG.info("following the light client {} on L1", l1.contract());
    Genesis genesis = node.epochs().latest().genesis();
    SettledHeights heights =
        new SettledHeights(
            l1.contract(),
            genesis.hash(),
            () -> decidedHeight(node),
            height -> node.decided(new BlockHeight(height)).map(DecidedBlock::block),
            block -> root(rootBelow, block),
            settings.finalizes() ? onSettled : height -> {});
    Function<EthereumKey, BatchWriter> writer =
        key ->
            new BatchWriter(
                l1,
                l1.account(key),
                new StateUpdates(
                    node.epochs(),
                    () -> decidedHeight(node),
                    new HttpCertificates(genesis, settings.members())));
    SettlementService service =
        new SettlementService(
            new FinalityPoller(l1.providers(), l1.interval(), heights).start(),
            settings.account().map(writer).map(BatchWriter::start));
    service.register(registry);
    return service;
  }

  private static long decidedHeight(HotShotNode node) {
    return node.status().decidedHeight().value();
  }

  private static Optional<Hash> root(LongFunction<Hash> rootBelow, Block block) {
    try {
      return Optional.of(rootBelow.apply(block.height().value()));
    } catch (QueryException e) {
      return Optional.empty();
    }
  }

  private void register(MeterRegistry registry) {
    gauge(
        registry,
        "finalized.height",
        "HotShot height that the light client has in a finalized L1 block.",
        follower::finalizedUntil);
    gauge(
        registry,
        "failing",
        "1 while the light client cannot be read or does not match this node's chain.",
        () -> follower.problem().isEmpty() ? 0 : 1);
    writer.ifPresent(it -> register(registry, it));
  }

  private static void register(MeterRegistry registry, BatchWriter writer) {
    gauge(
        registry,
        "writer.height",
        "HotShot height that the light client has in the latest L1 block.",
        writer::writtenUntil);
    gauge(registry, "writer.gas.day", "L1 gas used in the last 24 hours.", writer::gasUsedToday);
    gauge(
        registry,
        "writer.failing",
        "1 while states cannot be posted to L1.",
        () -> writer.problem().isEmpty() ? 0 : 1);
    FunctionCounter.builder(PREFIX + "writer.states", writer, BatchWriter::stateUpdates)
        .description("States that this node has posted to L1.")
        .register(registry);
  }

  private static void gauge(
      MeterRegistry registry, String name, String meaning, Supplier<Number> value) {
    Gauge.builder(PREFIX + name, value).description(meaning).register(registry);
  }

  @Override
  public void close() {
    writer.ifPresent(BatchWriter::close);
    follower.close();
  }
}
