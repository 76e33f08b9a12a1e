package io.hotshot4j.examples.stake;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DurableApplication;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeRun;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The example's command {@code run}, which prunes the first three blocks and prints when block 1 is
 * gone. It keeps the later ones, so that a slow start cannot miss the height of its database.
 */
public final class PruningValidator implements NodeExtension {
  private PruningValidator() {}

  public static void main(String[] args) throws Exception {
    Validator.run(
        Validator.builder(args)
            .options(options -> options.withRetainedBlocks(4))
            .with(new PruningValidator()),
        args[1] + ".db");
  }

  @Override
  public Application wrapApplication(NodeRun run, Application application) {
    return (Application)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {DurableApplication.class},
            (_, method, arguments) ->
                method.getName().equals("oldestNeededBlock")
                    ? Optional.of(new BlockHeight(4))
                    : method.invoke(application, arguments));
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
