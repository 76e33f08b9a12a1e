package io.hotshot4j.settlement;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.ethereum.internal.shared.HomeFileNames;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.L1Bridge;
import io.hotshot4j.l1.L1Follower;
import io.hotshot4j.l1.L1Position;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.node.internal.L1StartupTimeBudget;
import io.hotshot4j.settlement.internal.l1.ChainKind;
import io.hotshot4j.settlement.internal.l1.ExitWatch;
import io.hotshot4j.support.internal.thread.RepeatingTaskThread;
import io.hotshot4j.support.internal.time.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link LightClient} each time the node's engine starts. Unless the operator has named the
 * light client's contract, it waits until the chain has begun to read the inbox or bridge contract.
 * A quorum has then checked a bridge and its light client, so the node never pays for calls of a
 * forged one. Thread-safe.
 */
final class Settling implements NodeExtension {
  private static final Logger LOG = LoggerFactory.getLogger(Settling.class);
  private static final Duration CHECK_LIMIT = Duration.ofSeconds(5);

  private final LightClient.Settings settings;
  private final Duration round;
  private final Optional<L1Follower> follower;
  private final Monitor monitor;
  private volatile boolean hasStarted;

  /**
   * The fixed settings of the inbox or bridge contract from which the chain reads L1 messages.
   *
   * @param lightClient empty if the contract takes no proofs of delivery
   * @param window the time limit for such a proof
   */
  record Terms(
      MessageQueue queue,
      Optional<EthereumAddress> lightClient,
      Duration window,
      boolean isBridge) {}

  Settling(
      LightClient.Settings settings,
      Duration round,
      Optional<L1Follower> follower,
      Monitor monitor) {
    this.settings = settings;
    this.round = round;
    this.follower = follower;
    this.monitor = monitor;
  }

  /** Loads what is known of the bridge's exit before the application can take a call. */
  @Override
  public Application wrapApplication(NodeRun run, Application application) {
    run.find(ExitWatch.class)
        .ifPresent(exit -> run.file(HomeFileNames.BRIDGE_EXIT).ifPresent(exit::keepIn));
    return application;
  }

  @Override
  public void attach(NodeRun run, HotShotNode engine) {
    Rounds rounds = run.own(new Rounds(run));
    if (!hasStarted) {
      Duration limit = L1StartupTimeBudget.limit(run.find(L1StartupTimeBudget.class), CHECK_LIMIT);
      rounds.kind.ifPresent(kind -> kind.checkAtStart(limit, isFollowed()));
    }
    hasStarted = true;
    monitor.watch(run);
    run.own(
            new GuardedChain(rounds.settlement, settings, false)
                .guard(rounds.kind, follower, round, Duration.ofDays(1)))
        .start();
    settings.address().ifPresent(rounds::start);
    run.own(
            new RepeatingTaskThread(
                settings.l1().scheduler(), "hotshot-l1-contracts", rounds, rounds::failed))
        .start();
  }

  private boolean isFollowed() {
    Optional<Bytes> followed =
        follower.flatMap(it -> it.status().position()).map(L1Position::inbox);
    return followed.isPresent() && followed.equals(settings.inbox().map(EthereumAddress::bytes));
  }

  private final class Rounds implements Scheduler.Round, AutoCloseable {
    private final NodeRun run;
    private final Settlement settlement;
    private final Optional<ChainKind> kind;
    private volatile Optional<LightClient> client = Optional.empty();
    private Optional<Terms> terms = Optional.empty();
    private boolean hasFailed;

    Rounds(NodeRun run) {
      this.run = run;
      settlement = run.find(Settlement.class).orElseThrow();
      kind = run.find(ChainKind.class);
    }

    void start(EthereumAddress address) {
      if (client.isEmpty()) {
        client = Optional.of(new LightClient(settings, address, settlement, kind, () -> {}));
        monitor.watch(client.get());
      }
    }

    @Override
    public Duration run() throws InterruptedException {
      try {
        if (isFollowed()) {
          terms = terms.isPresent() ? terms : readTerms(follower.orElseThrow());
          terms.flatMap(Terms::lightClient).ifPresent(this::start);
          kind.orElseThrow().poll();
        }
        monitor.check(terms, kind, settlement.exchange().chain().decidedHeight().getAsLong());
        hasFailed = false;
      } catch (IOException e) {
        monitor.failed(e);
      }
      // The start could not check the table if L1 was unreachable.
      kind.flatMap(ChainKind::exit)
          .flatMap(ExitWatch::objectionToTable)
          .ifPresent(why -> run.fail(new NodeException(why)));
      return round;
    }

    private Optional<Terms> readTerms(L1Follower reader) throws IOException {
      MessageQueue queue = new MessageQueue(settings.l1(), settings.inbox().orElseThrow());
      if (reader.exit().isEmpty()) {
        return Optional.empty();
      }
      L1Bridge it = reader.bridge().orElse(null);
      if (it == null) {
        Optional<EthereumAddress> lightClient = queue.lightClient();
        return Optional.of(
            new Terms(
                queue, lightClient, lightClient.isEmpty() ? Duration.ZERO : queue.window(), false));
      }
      // Check the bridge again: its address proves these constants, whatever the provider says.
      L1Bridge active =
          new L1Bridge(it.address(), it.exit(), it.lightClient(), it.step(), it.window(), true);
      Optional<String> objection = kind.orElseThrow().objectionTo(active, Optional.empty());
      if (objection.isPresent()) {
        throw new IOException(objection.get());
      }
      return Optional.of(
          new Terms(queue, Optional.of(new EthereumAddress(it.lightClient())), it.window(), true));
    }

    Duration failed(RuntimeException defect) {
      if (!hasFailed) {
        LOG.error(
            "reading the bridge failed; the node continues. Please report this bug with the"
                + " stack trace",
            defect);
      }
      hasFailed = true;
      monitor.failed(defect);
      return round;
    }

    @Override
    public void close() {
      client.ifPresent(LightClient::close);
    }
  }
}
