package io.hotshot4j.settlement;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DispersedApplication;
import io.hotshot4j.api.app.SnapshotApplication;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.node.internal.SettlementTreeFiles;
import io.hotshot4j.settlement.internal.signing.OwnChain;
import io.hotshot4j.settlement.internal.signing.OwnTree;
import io.hotshot4j.support.internal.thread.RepeatingTaskThread;
import io.hotshot4j.support.internal.time.Scheduler;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the Merkle tree of blocks that members sign for L1 ({@link OwnTree}), if the network
 * has a data availability committee. It is added after all other extensions, because their parts of
 * a snapshot must be taken at once and cannot wait for a quorum to sign the tree.
 */
final class TreeExtension implements NodeExtension {
  private static final Logger LOG = LoggerFactory.getLogger(TreeExtension.class);
  private static final Duration POLL = Duration.ofMillis(250);
  private static final long MAX_UNCERTIFIED = 500;

  private volatile @Nullable TreeApplication current;

  @Override
  public Application wrapApplication(NodeRun run, Application application) {
    if (!run.genesis().availability().isDispersed()
        || !(application instanceof DispersedApplication dispersed)) {
      return application;
    }
    SettlementTreeFiles files = new SettlementTreeFiles(run.file(SettlementTreeFiles.NAME));
    TreeApplication wrapped =
        application instanceof SnapshotApplication able
            ? new SnapshotTreeApplication(able, run.storage(), files)
            : new TreeApplication(dispersed, run.storage(), files);
    current = wrapped;
    return wrapped;
  }

  /**
   * Starts the thread that appends decided blocks to the {@link OwnTree}, and returns a copy of
   * {@code chain} that takes the roots to sign from that tree.
   */
  OwnChain start(NodeRun run, HotShotNode engine, OwnChain chain) {
    TreeApplication application = Objects.requireNonNull(current);
    OwnTree tree = application.tree();
    application.use(engine);
    run.own(tree::close);
    long retained = run.options().retainedBlocks();
    if (retained != NodeOptions.RETAIN_ALL && run.options().snapshotEvery() == 0) {
      tree.certifier().repeatEvery(MAX_UNCERTIFIED);
    }
    Scheduler time = run.find(Scheduler.class).orElse(Scheduler.SYSTEM);
    run.own(
            new RepeatingTaskThread(
                time,
                "hotshot-settlement-tree",
                () -> tree.grow() ? Duration.ZERO : POLL,
                TreeExtension::failed))
        .start();
    return chain.with(tree);
  }

  private static Duration failed(RuntimeException failure) {
    LOG.error(
        "cannot store the settlement tree; trying again. The node signs no later state"
            + " meanwhile; check the disk",
        failure);
    return Duration.ofSeconds(10);
  }
}
