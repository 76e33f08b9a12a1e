package io.hotshot4j.examples.evmnode.settlement;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.examples.l2adaptor.writer.BatchWriter;
import io.hotshot4j.examples.l2adaptor.writer.Settlement;
import io.hotshot4j.examples.l2adaptor.writer.WriterSettings;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Optional;
import java.util.function.Consumer;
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

  private final Settlement follower;
  private final Optional<BatchWriter> writer;

  private SettlementService(Settlement follower, Optional<BatchWriter> writer) {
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
    LOG.info("following the light client {} on L1", l1.rollup());
    SettledHeights heights =
        new SettledHeights(
            l1.rollup(),
            node.epochs().latest().genesis().hash(),
            height -> own(node, rootBelow, height),
            settings.finalizes() ? onSettled : height -> {});
    SettlementService service =
        new SettlementService(
            Settlement.start(l1.providers(), l1.interval(), heights),
            settings
                .account()
                .map(
                    key ->
                        BatchWriter.startForLightClient(
                            l1,
                            key,
                            node.epochs(),
                            () -> decidedHeight(node),
                            settings.members())));
    service.register(registry);
    return service;
  }

  private static long decidedHeight(HotShotNode node) {
    return node.status().decidedHeight().value();
  }

  private static Optional<SettledHeights.Own> own(
      HotShotNode node, LongFunction<Hash> rootBelow, long height) {
    if (height > decidedHeight(node)) {
      return Optional.empty();
    }
    return node.decided(new BlockHeight(height))
        .map(
            decided ->
                new SettledHeights.Own(
                    decided.block().header().timestampMillis(), rootBelow.apply(height)));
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
