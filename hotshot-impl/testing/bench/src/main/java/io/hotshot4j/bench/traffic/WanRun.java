package io.hotshot4j.bench.traffic;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeOptions;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.api.types.View;
import io.hotshot4j.runtime.internal.context.NodeComponents;
import io.hotshot4j.runtime.internal.context.VoteBroadcastPolicy;
import io.hotshot4j.runtime.internal.epoch.EpochSettings;
import io.hotshot4j.sim.kit.Dice;
import io.hotshot4j.storage.MemoryStorage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;

/**
 * One measurement of whole nodes with default options on a wide-area network, in virtual time.
 * Transactions arrive at random times and at random members.
 */
final class WanRun {
  private static final long SECOND = 1_000_000_000L;
  private static final long STARTUP_NANOS = 10 * SECOND;

  /** A transaction that is not decided this long after the load has ended counts as undecided. */
  private static final long DRAIN_NANOS = 120 * SECOND;

  /** The load also runs for this long before and after the measurement. */
  private static final long MARGIN_NANOS = 3 * SECOND;

  private static final double JITTER = 0.02;
  private static final long STORAGE_BYTES = 4 << 20;

  /**
   * The figures of a run. Times are from submission until the last member has decided.
   *
   * @param transactions the number of transactions that were submitted during the measurement
   * @param undecided how many of those some member has not decided; the times exclude them
   * @param duplicates the number of transactions that were decided more than once
   * @param votesPerMember vote frames per member in a healthy view: a view that did not fail, and
   *     was followed by another such view
   * @param forwardsPerTransaction frames of forwarded transactions per submitted transaction
   */
  record Result(
      int transactions,
      double meanMillis,
      double p99Millis,
      double maxMillis,
      long failedViews,
      long duplicates,
      long undecided,
      double votesPerMember,
      double forwardsPerTransaction) {}

  /** The progress of one transaction. */
  private static final class Submission {
    final long submittedNanos;
    final BitSet decidedBy = new BitSet();
    long decidedNanos;
    boolean duplicate;

    Submission(long submittedNanos) {
      this.submittedNanos = submittedNanos;
    }
  }

  private final Wan settings;
  private final Dice load;
  private final VirtualNodes nodes;

  private final Map<Hash, Submission> submissions = new HashMap<>();

  /** The views of the blocks that member 0 has decided. */
  private final List<View> decidedViews = new ArrayList<>();

  private long decisions;

  private WanRun(Wan settings) {
    this.settings = settings;
    Dice dice = Dice.of(settings.seed);
    load = dice.split();
    Dice jitter = dice.split();

    VirtualWire.Delays delays =
        (from, to) ->
            (long) (settings.network.delayNanos(from, to) * (1 + JITTER * (2 * jitter.unit() - 1)));
    nodes = new VirtualNodes(settings.members, it -> it, delays, dice);
    for (int i = 0; i < settings.members; i++) {
      NodeComponents parts =
          new NodeComponents(
              nodes.genesis,
              nodes.crypto(i),
              nodes.wire.endpoint(i),
              nodes.founder(i, MemoryStorage.create(STORAGE_BYTES)),
              new Recorder(i),
              NodeOptions.defaults(),
              new VoteBroadcastPolicy(settings.voteBroadcastLimit, !settings.noCommitVotes),
              EpochSettings.defaults(),
              /* history= */ Optional.empty(),
              /* bootstrapObjection= */ Optional::empty);
      nodes.start(parts, UnaryOperator.identity());
    }
  }

  static Result measure(Wan settings) {
    return new WanRun(settings).run();
  }

  private Result run() {
    nodes.runFor(STARTUP_NANOS);
    submitFor(MARGIN_NANOS);
    int firstBlock = decidedViews.size();
    List<Submission> measured = submitFor(settings.seconds * SECOND);
    submitFor(MARGIN_NANOS);
    long deadline = nodes.nowNanos() + DRAIN_NANOS;
    long expected = (long) submissions.size() * settings.members;
    nodes.run(() -> decisions == expected || nodes.nowNanos() >= deadline, "its end");
    return result(measured, decidedViews.subList(Math.max(0, firstBlock - 1), decidedViews.size()));
  }

  /** Submits transactions with exponentially distributed gaps, and returns them. */
  private List<Submission> submitFor(long nanos) {
    List<HotShotNode> members = nodes.all();
    List<Submission> submitted = new ArrayList<>();
    long end = nodes.nowNanos() + nanos;
    for (long gap = gapNanos(); gap < end - nodes.nowNanos(); gap = gapNanos()) {
      nodes.runFor(gap);
      int member = settings.dropping + load.below(settings.members - settings.dropping);
      byte[] bytes = ByteBuffer.allocate(settings.payload).putLong(submissions.size()).array();
      Transaction transaction = Transaction.of(Bytes.wrap(bytes));
      Submission submission = new Submission(nodes.nowNanos());
      submissions.put(transaction.hash(), submission);
      submitted.add(submission);
      var _ = members.get(member).submit(transaction); // A rejected one stays undecided.
    }
    nodes.runFor(end - nodes.nowNanos());
    return submitted;
  }

  private long gapNanos() {
    return (long) (-Math.log(1 - load.unit()) * SECOND / settings.rate);
  }

  private Result result(List<Submission> measured, List<View> views) {
    double[] millis =
        measured.stream()
            .filter(each -> each.decidedBy.cardinality() == settings.members)
            .mapToDouble(each -> (each.decidedNanos - each.submittedNanos) / 1e6)
            .sorted()
            .toArray();
    long failed = 0;
    long healthy = 0;
    long votes = 0;
    for (int i = 1; i < views.size(); i++) {
      View previous = views.get(i - 1);
      failed += views.get(i).value() - previous.value() - 1;
      if (views.get(i).follows(previous)) {
        healthy++;
        votes += nodes.traffic.of(previous, Traffic.Kind.VOTE).delivered();
      }
    }
    return new Result(
        measured.size(),
        Arrays.stream(millis).average().orElse(Double.NaN),
        millis.length == 0 ? Double.NaN : millis[(int) (millis.length * 0.99)],
        Arrays.stream(millis).max().orElse(Double.NaN),
        failed,
        submissions.values().stream().filter(each -> each.duplicate).count(),
        measured.size() - millis.length,
        (double) votes / healthy / settings.members,
        (double) nodes.traffic.forwards().sent() / submissions.size());
  }

  /** The application of one member: accepts every block and records what is decided. */
  private final class Recorder implements Application {
    private final int member;

    Recorder(int member) {
      this.member = member;
    }

    @Override
    public Optional<String> objectionTo(Transaction transaction) {
      return member < settings.dropping ? Optional.of("dropped") : Optional.empty();
    }

    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      return CompletableFuture.completedStage(Verdict.accept(block.parentState()));
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      if (member == 0) {
        decidedViews.add(block.view());
      }
      for (Transaction each : block.payload().transactions()) {
        Submission submission = Objects.requireNonNull(submissions.get(each.hash()));
        if (submission.decidedBy.get(member)) {
          submission.duplicate = true;
        } else {
          submission.decidedBy.set(member);
          submission.decidedNanos = nodes.nowNanos();
          decisions++;
        }
      }
      return CompletableFuture.completedStage(null);
    }
  }
}
