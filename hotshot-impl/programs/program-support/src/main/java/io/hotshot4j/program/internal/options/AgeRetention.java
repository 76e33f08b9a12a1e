package io.hotshot4j.program.internal.options;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.View;
import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.support.internal.chain.RetentionAgeSearch;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.thread.DaemonThreads;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node from pruning blocks that are younger than a given age. A background thread reads
 * block timestamps to find the oldest block to keep.
 */
public final class AgeRetention implements NodeExtension {
  private static final Logger LOG = LoggerFactory.getLogger(AgeRetention.class);

  /**
   * How many times per retention period the oldest block to keep is searched for. Searches are
   * rare, because each reads a few thousand blocks.
   */
  private static final int SEARCHES = 30;

  private final Duration age;
  private volatile long keptFrom;

  public AgeRetention(Duration age) {
    this.age = age;
  }

  @Override
  public void prepare(Node.Builder node) {
    node.engine(it -> it.retainedHistory(this::mayCover, Long.MAX_VALUE, age));
  }

  private boolean mayCover(Block block, Block latest) {
    return RetentionAgeSearch.mayCover(
        age,
        latest.height().value() - block.height().value(),
        Duration.ofMillis(latest.header().timestampMillis() - block.header().timestampMillis()));
  }

  @Override
  public ConsensusStorage wrapStorage(NodeRun run, ConsensusStorage storage) {
    return limit(storage);
  }

  ConsensusStorage limit(ConsensusStorage storage) {
    return new ForwardingStorage(storage) {
      @Override
      public void prune(View view, BlockHeight height) {
        super.prune(view, new BlockHeight(Math.min(height.value(), keptFrom)));
      }
    };
  }

  @Override
  public void attach(NodeRun run, HotShotNode engine) {
    ScheduledExecutorService thread =
        Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("retain"));
    run.<AutoCloseable>own(thread::shutdown);
    Runnable search =
        () -> {
          try {
            update(
                engine.status().appliedHeight().value(),
                height ->
                    engine
                        .decided(new BlockHeight(height))
                        .map(it -> it.block().header().timestampMillis()));
          } catch (RuntimeException e) {
            if (!thread.isShutdown()) {
              LOG.warn(
                  "cannot apply the retention; trying again: {}. Old blocks may not be"
                      + " pruned meanwhile; check the disk",
                  FailureText.describe(e));
            }
          }
        };
    thread.scheduleWithFixedDelay(search, 0, age.toSeconds() / SEARCHES, TimeUnit.SECONDS);
  }

  /**
   * Recomputes the lowest height to keep, by walking back from {@code height} until the retention
   * age is used up. Blocks that the node does not have add no age, so those that it is still
   * fetching are kept.
   */
  void update(long height, LongFunction<Optional<Long>> timestamps) {
    keptFrom = RetentionAgeSearch.cutoff(age, 0, height, it -> timestamps.apply(it).orElse(0L));
  }
}
