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

/** Exchanges notices with the members, and passes them to the parts that use them. */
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
   * Starts to exchange notices once a second. Does nothing unless the node's transport is wrapped.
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
      var unused = thread.scheduleWithFixedDelay(tick, 0, 1, TimeUnit.SECONDS);
    }
  }
}
