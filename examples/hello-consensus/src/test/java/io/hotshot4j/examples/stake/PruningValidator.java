package io.hotshot4j.examples.stake;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeRun;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The example's command {@code run}, which retains 24 blocks and prints when block 1 is gone. */
public final class PruningValidator implements NodeExtension {
  private PruningValidator() {}

  public static void main(String[] args) throws Exception {
    Validator.run(
        Validator.builder(args)
            .options(options -> options.withRetainedBlocks(24))
            .with(new PruningValidator()),
        args[1] + ".db");
  }

  @Override
  public void attach(NodeRun run, HotShotNode engine) {
    BlockHeight first = BlockHeight.GENESIS.next();
    if (engine.status().decidedHeight().isAfter(first) && engine.decided(first).isEmpty()) {
      System.out.println("the log has no block 1");
    } else {
      CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS)
          .execute(() -> attach(run, engine));
    }
  }
}
