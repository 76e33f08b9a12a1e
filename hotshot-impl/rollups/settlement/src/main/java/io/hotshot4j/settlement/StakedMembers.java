package io.hotshot4j.settlement;

import io.hotshot4j.api.EpochStatus;
import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.NodeReadiness;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.ethereum.internal.http.ProviderUrls;
import io.hotshot4j.ethereum.internal.http.Rpc;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.ethereum.internal.l1.MessageQueue;
import io.hotshot4j.ethereum.internal.shared.Ed25519Only;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.l1.L1Follower;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.node.internal.L1StartupTimeBudget;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.ChangeStatus;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.settlement.internal.seats.Agreement;
import io.hotshot4j.settlement.internal.seats.SealAtPosition;
import io.hotshot4j.settlement.internal.seats.SeatChannel;
import io.hotshot4j.settlement.internal.seats.TableReader;
import io.hotshot4j.support.internal.text.FailureText;
import io.hotshot4j.support.internal.thread.RepeatingTaskThread;
import io.hotshot4j.support.internal.time.LongWaitLogger;
import io.hotshot4j.support.internal.time.Scheduler;
import io.hotshot4j.transport.Transport;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a network's members and their stakes from a {@link StakeTable} contract on L1. The members
 * approve ordinary {@linkplain Change changes}, each of which moves less than a third of the stake,
 * until the members are those validators of the table's latest snapshot whose nodes run. Add one
 * instance to each member, and to the node of each registered key, together with its {@link
 * Members} and its {@link L1Follower}, or use {@link Ethereum.Builder#stakeTable}. Thread-safe.
 *
 * <p>The node does not start with a bridge and a table that anyone may join or that has another
 * light client. Until its chain has read from L1, it also does not start with the table of another
 * network. It waits for the provider's answers about that, and goes on without them if the first
 * takes over 5 seconds, or 2 with a stored chain that has read from L1. Later, these findings and
 * an address without a table are {@linkplain #status problems}. A provider that is down affects
 * neither consensus nor readiness.
 */
public final class StakedMembers implements NodeExtension {
  private static final Logger LOG = LoggerFactory.getLogger(StakedMembers.class);
  private static final Duration LONGEST_ROUND = Duration.ofSeconds(1);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final Duration LOG_PAUSE = Duration.ofSeconds(5);

  private final EthereumAddress table;
  private final Function<NodeRun, L1Client> client;
  private final Members members;
  private final L1Follower follower;
  private final Optional<Duration> pollInterval;
  private final Function<Rpc, TableReader.Source> sources;
  private final TableReader reader;

  private volatile @Nullable SeatChannel channel;
  private volatile boolean hasStarted;
  private volatile StakeStatus status =
      new StakeStatus(
          OptionalLong.empty(), 0, List.of(), false, "the node has not started", Optional.empty());

  StakedMembers(Builder builder, Function<Rpc, TableReader.Source> sources) {
    this.table = builder.table;
    this.client = builder.client;
    this.members = builder.members;
    this.follower = builder.follower;
    this.pollInterval = builder.pollInterval;
    this.sources = sources;
    this.reader = new TableReader(table);
  }

  /**
   * Returns a builder.
   *
   * @param table the address of the stake table, as {@code 0x} and 40 hexadecimal digits
   * @param provider a JSON-RPC endpoint of L1, which no other member should use
   * @throws IllegalArgumentException if the address or the URL is malformed
   */
  public static Builder builder(String table, URI provider, Members members, L1Follower follower) {
    List<URI> providers = ProviderUrls.of(Collections.singletonList(provider));
    return new Builder(
        EthereumAddress.parse("the stake table", table),
        run -> run.own(L1Client.open(providers)),
        members,
        follower);
  }

  /** Returns how far the members match the stake table contract, and why. Does not block. */
  public StakeStatus status() {
    return status;
  }

  @Override
  public Transport wrapTransport(NodeRun run, Transport transport) {
    Ed25519Only.require("a stake table", run.genesis(), NodeException::new);

    follower.restrictBridge(reader::objectionTo);
    SeatChannel wrapped = new SeatChannel(transport);
    channel = wrapped;
    return wrapped.transport();
  }

  @Override
  public void attach(NodeRun run, HotShotNode engine) {
    L1Client l1 = client.apply(run);
    TableReader.Source source = sources.apply(l1);
    Hash genesis = run.genesis().hash();
    if (!hasStarted) {
      checkAtStart(
          l1,
          source,
          genesis,
          L1StartupTimeBudget.limit(run.find(L1StartupTimeBudget.class), TIMEOUT));
      hasStarted = true;
    }
    LOG.info("taking the members from the stake table {}", table);
    Scheduler.Round poll =
        () -> {
          reader.poll(
              l1,
              source,
              genesis,
              follower.status().position(),
              follower.exit(),
              follower.bridge());
          return pollInterval.orElseGet(l1::pace);
        };
    Function<RuntimeException, Duration> failed =
        failure -> {
          reader.fail(FailureText.describe(failure));
          return pollInterval.orElseGet(l1::pace);
        };
    run.own(new RepeatingTaskThread(l1.scheduler(), "hotshot-stake-table", poll, failed)).start();
    Rounds rounds = new Rounds(l1.scheduler(), run, engine, Objects.requireNonNull(channel));
    run.own(new RepeatingTaskThread(l1.scheduler(), "hotshot-stake-rounds", rounds, rounds::failed))
        .start();
  }

  private void checkAtStart(L1Client l1, TableReader.Source source, Hash genesis, Duration limit) {
    try {
      Optional<String> objection =
          l1.within(
              limit,
              _ -> {
                reader.terms(source, genesis);
                return follower.readBridge().flatMap(reader::objectionTo);
              });
      if (objection.isPresent()) {
        throw new NodeException(objection.get());
      }
    } catch (TableReader.WrongTable e) {
      // Refuse to start only if the chain has no L1 position yet. One false answer can cause this
      // exception, and must not keep a node out of a chain that it follows.
      if (follower.status().position().isEmpty()) {
        throw new NodeException(String.valueOf(e.getMessage()), e);
      }
    } catch (IOException _) {
      LOG.debug("the stake table will be checked when the provider answers");
    }
  }

  /**
   * Runs the periodic rounds in which members agree on the next change from the stake table, until
   * the engine stops. It logs changes of the status.
   */
  private final class Rounds implements Scheduler.Round, Agreement.Host {
    private final HotShotNode engine;
    private final SeatChannel transport;
    private final Optional<Settlement> settlement;
    private final Agreement agreement;
    private final Scheduler time;
    private final LongWaitLogger problems;
    private long loggedNanos;
    private String logged = "";

    Rounds(Scheduler time, NodeRun run, HotShotNode engine, SeatChannel transport) {
      this.time = time;
      this.problems =
          new LongWaitLogger(
              time::nanoTime,
              cause -> LOG.info("waiting for the stake table: {}", cause),
              cause ->
                  LOG.warn(
                      "cannot follow the stake table: {}. This node approves no change from the"
                          + " table meanwhile; check its L1 provider, and see"
                          + " doc/rollups/staking.md#status",
                      cause));
      this.loggedNanos = time.nanoTime() - LOG_PAUSE.toNanos();
      this.engine = engine;
      this.settlement = run.find(Settlement.class);
      this.transport = transport;
      this.agreement =
          transport.agreement(table.bytes(), run.crypto(), engine.epochs().latest(), this);
    }

    @Override
    public Duration run() throws InterruptedException {
      TableReader.Result read = reader.result();
      long now = time.currentTimeMillis();
      transport.admit(read.sealed());
      Optional<ChangeStatus> chain = members.status();
      if (chain.isPresent()) {
        Agreement.Report round = agreement.round(chain.get(), read.sealed(), read.problem(), now);
        report(
            new StakeStatus(
                read.sealed().stream().mapToLong(SealAtPosition::number).findAny(),
                read.sealed().map(it -> it.seats().size()).orElse(0),
                round.notReady(),
                round.isCurrent(),
                round.detail(),
                read.problem()));
      }
      return pollInterval.filter(it -> it.compareTo(LONGEST_ROUND) < 0).orElse(LONGEST_ROUND);
    }

    Duration failed(RuntimeException failure) {
      StakeStatus last = status;
      report(
          new StakeStatus(
              last.seal(),
              last.seats(),
              last.notReady(),
              last.isCurrent(),
              last.detail(),
              Optional.of(FailureText.describe(failure))));
      return LONGEST_ROUND;
    }

    private void report(StakeStatus now) {
      status = now;
      now.problem().ifPresentOrElse(problems::warn, problems::end);
      if (!now.detail().equals(logged) && time.nanoTime() - loggedNanos >= LOG_PAUSE.toNanos()) {
        loggedNanos = time.nanoTime();
        logged = now.detail();
        LOG.info("stake table: {}", logged);
      }
    }

    @Override
    public List<PublicKey> awaited() {
      return engine.epochStatus().change().map(EpochStatus.Change::missing).orElse(List.of());
    }

    @Override
    public Optional<String> obstacle() {
      return obstacleIn(engine.readiness()).or(transport.transport()::membershipProblem);
    }

    @Override
    public Optional<String> keyProblem(Seat seat) {
      return settlement.flatMap(it -> it.keyProblem(seat));
    }

    @Override
    public Optional<String> heldBack() {
      return engine.epochStatus().change().flatMap(EpochStatus.Change::heldBack);
    }

    @Override
    public Optional<String> neededFor() {
      return engine.epochStatus().neededFor();
    }

    @Override
    public void submit(Change change) {
      members.submit(change);
    }
  }

  /**
   * Returns why the node cannot work as a committee member, or empty if it can. Retrieving lost
   * payloads is no obstacle: such a node votes, and may be needed to replace a dead member. Nor is
   * an earlier removal of its key.
   */
  static Optional<String> obstacleIn(NodeReadiness readiness) {
    return readiness.isReady()
            || readiness.reason() == NodeReadiness.Reason.RETRIEVING
            || readiness.reason() == NodeReadiness.Reason.REMOVED
        ? Optional.empty()
        : Optional.of(readiness.detail());
  }

  /** Configures the extension. */
  public static final class Builder {
    private final EthereumAddress table;
    private final Function<NodeRun, L1Client> client;
    private final Members members;
    private final L1Follower follower;
    private Optional<Duration> pollInterval = Optional.empty();

    Builder(
        EthereumAddress table,
        Function<NodeRun, L1Client> client,
        Members members,
        L1Follower follower) {
      this.table = table;
      this.client = client;
      this.members = Objects.requireNonNull(members, "members");
      this.follower = Objects.requireNonNull(follower, "follower");
    }

    /**
     * Sets the time between reads of the stake table, from 100 ms to a minute. The default follows
     * the pace of L1. Nodes exchange readiness and approval messages at this interval, but at least
     * every second. Members should use the same.
     */
    public Builder pollInterval(Duration interval) {
      pollInterval = Optional.of(MessageQueue.requirePollInterval(interval));
      return this;
    }

    /** Returns the extension, which has no thread or connection until its node starts. */
    public StakedMembers build() {
      return new StakedMembers(this, rpc -> TableReader.Source.of(rpc, table));
    }
  }
}
