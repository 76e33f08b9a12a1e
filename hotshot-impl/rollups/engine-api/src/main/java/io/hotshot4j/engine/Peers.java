package io.hotshot4j.engine;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.transport.PeerId;
import io.hotshot4j.transport.Transport;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges settings ({@link Notice}) with the other members, and passes theirs to {@link
 * PeerForkCheck} and {@link Fees}.
 */
final class Peers {
  final PeerForkCheck forks;
  private final Notice own;
  private final Fees fees;
  private final ScheduledExecutorService thread;
  private volatile @Nullable Notices notices;

  Peers(
      ForkSchedule schedule,
      boolean approvesFeeAddresses,
      Fees fees,
      InstantSource clock,
      ScheduledExecutorService thread) {
    this.thread = thread;
    this.forks = new PeerForkCheck(schedule, clock);
    this.own = new Notice(approvesFeeAddresses, schedule.times());
    this.fees = fees;
  }

  Transport wrap(PeerId self, Transport transport) {
    Notices wrapped = new Notices(transport, self, own);
    notices = wrapped;
    return wrapped.router;
  }

  /**
   * Starts a task that, once a second, announces this member's settings if that is due and
   * evaluates those of the others. Does nothing unless {@link #wrap} has been called.
   */
  void start(HotShotNode node, Supplier<Optional<Tip>> decided) {
    Notices exchange = notices;
    if (exchange != null) {
      Runnable tick =
          () -> {
            Survey survey = exchange.tick(node.epochs().latest().committee());
            forks.check(survey);
            fees.onSurvey(survey, decided.get());
          };
      var _ = thread.scheduleWithFixedDelay(tick, 0, 1, TimeUnit.SECONDS);
    }
  }
}
