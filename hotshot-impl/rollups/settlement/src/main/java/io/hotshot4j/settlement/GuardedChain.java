package io.hotshot4j.settlement;

import io.hotshot4j.l1.L1Follower;
import io.hotshot4j.settlement.internal.l1.ChainKind;
import io.hotshot4j.settlement.internal.l1.Comparison;
import io.hotshot4j.settlement.internal.l1.GuardRounds;
import io.hotshot4j.settlement.internal.l1.SettledHeights;
import io.hotshot4j.settlement.internal.l1.StateKind;
import io.hotshot4j.settlement.internal.signing.OwnChain;
import io.hotshot4j.support.internal.thread.RepeatingTaskThread;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the code that reads or updates the light client access to a node's current chain, across
 * restarts of the engine.
 *
 * @param isForWriter whether {@link #chain} throws while the node may not sign for L1
 */
record GuardedChain(Settlement node, LightClient.Settings settings, boolean isForWriter)
    implements SettledHeights.Source {
  private static final Logger LOG = LoggerFactory.getLogger(GuardedChain.class);

  @Override
  public OwnChain chain() throws IOException {
    if (isForWriter && !node.maySign()) {
      throw new IOException(node.guard.reason().orElse("the node was held"));
    }
    return node.exchange().requireRunning().chain();
  }

  @Override
  public OptionalLong restoredHeight() {
    return node.guard.restoredHeight();
  }

  @Override
  public Comparison comparison() throws IOException {
    return Comparison.of(
        chain(), node.guard.known(), settings.l1().scheduler().currentTimeMillis());
  }

  /**
   * Returns a thread, not yet started, that compares the light clients on L1 with the node's chain,
   * so that {@code ChainGuard} can stop or resume signing.
   *
   * @param idle the pause between rounds while there is nothing to check
   */
  RepeatingTaskThread guard(
      Optional<ChainKind> kind, Optional<L1Follower> follower, Duration poll, Duration idle) {
    var contracts =
        new GuardRounds.Contracts(
            settings.address(),
            settings.inbox(),
            settings.payer(),
            kind.orElse(null) instanceof StateKind,
            () -> follower.flatMap(it -> it.status().position()));
    GuardRounds rounds = new GuardRounds(node.guard, settings.l1(), contracts, this);
    return new RepeatingTaskThread(
        settings.l1().scheduler(),
        "hotshot-l1-guard",
        () -> rounds.run() ? poll : idle,
        defect -> {
          LOG.error(
              "comparing the chain with the light client failed. The node tries again, and"
                  + " a held node stays held. Please report this bug with the stack trace",
              defect);
          return Duration.ofSeconds(10);
        });
  }
}
