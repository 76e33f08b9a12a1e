package io.hotshot4j.runtimesim.app;

import io.hotshot4j.api.HotShotNode;
import io.hotshot4j.api.ManagedApplication;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.crypto.CryptoSuite;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.SigningDomain;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.state.machine.StateMachine;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs your application on a network of real nodes in virtual time. Messages are lost, delayed and
 * duplicated, the network is partitioned, nodes are killed and lose power, and one loses its disk.
 * The same seed produces the same run, provided that the application is deterministic.
 *
 * <p>No test framework is needed: a violation is thrown as an {@link AssertionError}. This class is
 * not thread-safe.
 *
 * <p>Block timestamps come from the virtual clock. No call to the application may fail, and each
 * stage must complete without waiting for a later call. Every member stores every payload, even
 * with a {@code DispersedApplication}. A seed reproduces a run only with the same version of the
 * library.
 *
 * <p>With {@link #restarted}, a {@link io.hotshot4j.api.app.DurableApplication} also keeps its
 * database while its node loses the log.
 *
 * <p>With snapshots, nodes take one every 10 blocks and prune. Streamed chunks must pass the
 * verifier and be equal on all nodes, and the wiped node loses power while it downloads them.
 *
 * <p>A state machine runs with the memory backend, the newest state rules and its latest version.
 * The members take turns to sign its transactions, unless {@link #clients} names others. The
 * simulation compares the state after the genesis and after every proposed block, and each outcome
 * with its reason or class of exception. It compares results that are strings, numbers, booleans,
 * enums, UUIDs, {@code java.time} dates and times, hashes or bytes, and lists, optionals and
 * accessible records of these.
 *
 * @param <A> the application type
 */
public final class ApplicationSimulation<A extends Application> {
  /** The system property that makes every simulation run only the seed that it names. */
  public static final String SEED_PROPERTY = "hotshot4j.simulation.seed";

  // Exactly one of these two is present.
  final Optional<Function<CryptoSuite, A>> application;
  final Optional<Supplier<? extends StateMachine<?>>> machine;

  Optional<UnaryOperator<A>> restarted = Optional.empty();
  Optional<Function<A, ?>> state = Optional.empty();
  IntFunction<Transaction> transactions = number -> Transaction.ofUtf8("transaction " + number);
  Optional<LongFunction<L1Message>> l1Messages = Optional.empty();
  Optional<IntFunction<PublicKey>> clients = Optional.empty();
  Hash initialState = Hash.ZERO;
  BiConsumer<A, HotShotNode> attach = (_, _) -> {};
  Optional<BiConsumer<A, Transaction>> ownPool = Optional.empty();
  Optional<Function<Transaction, Duration>> transactionCost = Optional.empty();
  Optional<IntFunction<CryptoSuite>> crypto = Optional.empty();
  Duration commitTime = Duration.ZERO;
  int nodes = 4;
  int protocolVersion = SigningDomain.NEWEST_VERSION;
  @Nullable Consumer<String> log;
  private Seeds seeds = Seeds.DEFAULT;

  /**
   * The statistics of a run that found no violation.
   *
   * @param seed the seed of the run
   * @param blocks the number of decided blocks
   * @param transactions the number of decided transactions
   * @param restarts the number of node restarts
   * @param restores the number of restored snapshots
   * @param lostMessages the number of dropped messages, excluding those blocked by a partition
   * @param trace a digest of everything delivered and decided; identical runs have the same digest
   */
  public record Result(
      long seed,
      long blocks,
      long transactions,
      long restarts,
      long restores,
      long lostMessages,
      String trace) {}

  private ApplicationSimulation(
      Optional<Function<CryptoSuite, A>> application,
      Optional<Supplier<? extends StateMachine<?>>> machine) {
    this.machine = machine;
    this.application = application;
  }

  /**
   * Returns a simulation of 4 nodes that runs seeds 1 to 5.
   *
   * @param application returns a new application in its initial state; each call is for a separate
   *     node. An {@link AutoCloseable} application is closed when it is discarded
   */
  public static <A extends Application> ApplicationSimulation<A> of(Supplier<A> application) {
    Objects.requireNonNull(application, "application");
    return new ApplicationSimulation<>(Optional.of(_ -> application.get()), Optional.empty());
  }

  /**
   * Like {@link #of}, for an application that uses its engine, which is {@linkplain
   * ManagedApplication#attach attached} at each start. The function gets the node's {@linkplain
   * #crypto suite}.
   */
  public static <A extends ManagedApplication> ApplicationSimulation<A> ofManaged(
      Function<CryptoSuite, A> application) {
    var simulation = new ApplicationSimulation<A>(Optional.of(application), Optional.empty());
    simulation.attach = ManagedApplication::attach;
    return simulation;
  }

  /**
   * Returns a simulation of a state machine on 4 nodes that runs seeds 1 to 5. Each transaction is
   * sent as a request of a member, or of one of the {@link #clients}. The network has the newest
   * state rules and the machine's latest version. States and outcomes are always compared, so
   * {@link #initialState}, {@link #state} and {@link #restarted} throw an {@link
   * IllegalStateException}.
   *
   * @param machine returns a new state machine for each start of a node
   */
  public static ApplicationSimulation<?> ofStateMachine(
      Supplier<? extends StateMachine<?>> machine) {
    return new ApplicationSimulation<>(
        Optional.empty(), Optional.of(Objects.requireNonNull(machine, "machine")));
  }

  /**
   * Like {@link #ofStateMachine(Supplier)}, but all nodes share one instance. That hides a field
   * which is set only once, for example to a random number.
   */
  public static ApplicationSimulation<?> ofStateMachine(StateMachine<?> machine) {
    Objects.requireNonNull(machine, "machine");
    return ofStateMachine(() -> machine);
  }

  private void requireApplication(String method) {
    if (machine.isPresent()) {
      throw new IllegalStateException(
          method + " does not apply to a state machine, whose state is in its Store; remove it");
    }
  }

  /** Sets the commitment that you pass to {@code Genesis.withInitialState} (default: none). */
  public ApplicationSimulation<A> initialState(Hash commitment) {
    requireApplication("initialState");
    initialState = Objects.requireNonNull(commitment, "commitment");
    return this;
  }

  /**
   * Sets the function that creates the clients' transactions, numbered from 0. Clients resubmit
   * each until it is decided or rejected. The default is a text that contains the number.
   */
  public ApplicationSimulation<A> transactions(IntFunction<Transaction> byNumber) {
    transactions = Objects.requireNonNull(byNumber, "byNumber");
    return this;
  }

  /**
   * Sets the function that returns the client of each transaction, given its number. The machine
   * sees that key as {@code BlockInfo.client()}. Any key will do, also an Ethereum address, because
   * the simulation needs no secret to sign for it.
   *
   * @throws IllegalStateException unless this simulates a state machine
   */
  public ApplicationSimulation<A> clients(IntFunction<PublicKey> byNumber) {
    if (machine.isEmpty()) {
      throw new IllegalStateException(
          "clients applies only to a state machine; sign an application's transactions yourself");
    }
    clients = Optional.of(byNumber);
    return this;
  }

  /**
   * Sets the function that creates messages for {@link StateMachine#onL1Message}, given their index
   * from 0. They are delivered without any L1. All must arrive, and at least one must succeed. A
   * message with an amount is a deposit.
   *
   * @throws IllegalStateException unless this simulates a state machine
   */
  public ApplicationSimulation<A> l1Messages(LongFunction<L1Message> byIndex) {
    if (machine.isEmpty()) {
      throw new IllegalStateException(
          "l1Messages applies only to a state machine; give your application an L1Source instead");
    }
    l1Messages = Optional.of(byIndex);
    return this;
  }

  /**
   * Sets the function that returns the decided state as an immutable value with {@code equals}.
   * Nodes' states are compared at every height, start and restore. By default only verdicts are.
   */
  public ApplicationSimulation<A> state(Function<A, ?> value) {
    requireApplication("state");
    state = Optional.of(value);
    return this;
  }

  /**
   * Sets the function that reopens a crashed application from its durable state. The crashed one is
   * not closed, so release its files here. By default a restarted node gets a new application.
   */
  public ApplicationSimulation<A> restarted(UnaryOperator<A> reopen) {
    requireApplication("restarted");
    restarted = Optional.of(reopen);
    return this;
  }

  /** Makes the clients submit to the application's own pool instead of the engine's. */
  public ApplicationSimulation<A> ownPool(BiConsumer<A, Transaction> submit) {
    requireApplication("ownPool");
    ownPool = Optional.of(submit);
    return this;
  }

  /**
   * Sets the virtual time that each transaction adds to {@code validate}, and to a {@code build}
   * that computes the state commitment (default: none). The application thread is blocked
   * meanwhile. For a state machine, the function gets the signed request.
   */
  public ApplicationSimulation<A> transactionCost(Function<Transaction, Duration> cost) {
    transactionCost = Optional.of(cost);
    return this;
  }

  /**
   * Sets the virtual time after which the stage of each {@code onDecide} completes, from 0, the
   * default, to 10 s.
   */
  public ApplicationSimulation<A> commitTime(Duration time) {
    if (time.isNegative() || time.compareTo(Duration.ofSeconds(10)) > 0) {
      throw new IllegalArgumentException("commitTime is " + time + "; it must be 0 to 10 s");
    }
    commitTime = time;
    return this;
  }

  /** Returns the time that these transactions take. */
  long costNanos(Collection<Transaction> all) {
    return transactionCost
        .map(cost -> all.stream().map(cost).mapToLong(it -> Math.max(0, it.toNanos())).sum())
        .orElse(0L);
  }

  /** Sets the number of members, which must be at least 4 (default: 4). */
  public ApplicationSimulation<A> nodes(int count) {
    if (count < 4) {
      throw new IllegalArgumentException(
          "nodes is " + count + "; at least 4 are needed to tolerate a fault");
    }
    nodes = count;
    return this;
  }

  /**
   * Sets the protocol version, for an existing network on an earlier one (default: the newest).
   * From version 2 on, commit votes can decide a block before it has a child.
   */
  public ApplicationSimulation<A> protocolVersion(int version) {
    if (version < SigningDomain.FIRST_VERSION || version > SigningDomain.NEWEST_VERSION) {
      throw new IllegalArgumentException(
          "protocolVersion is " + version + "; it must be 1 to " + SigningDomain.NEWEST_VERSION);
    }
    protocolVersion = version;
    return this;
  }

  /**
   * Sets the function that returns each member's key and signature scheme, given its index from 0.
   * The default is a simulated scheme, which is much faster. A signer must answer at once, and a
   * seed reproduces a run only with the same keys and deterministic signatures.
   */
  public ApplicationSimulation<A> crypto(IntFunction<CryptoSuite> byMember) {
    crypto = Optional.of(byMember);
    return this;
  }

  /** Selects {@code count} consecutive seeds, starting at {@code first}. Each seed is one run. */
  public ApplicationSimulation<A> seeds(long first, int count) {
    seeds = new Seeds(first, count);
    return this;
  }

  /** Selects a single seed. */
  public ApplicationSimulation<A> seed(long seed) {
    return seeds(seed, 1);
  }

  /** Sets a consumer that receives a line for each start, crash, restore and applied block. */
  public ApplicationSimulation<A> log(Consumer<String> lines) {
    log = Objects.requireNonNull(lines, "lines");
    return this;
  }

  /**
   * Runs the seeds in order and returns a result for each.
   *
   * @throws AssertionError at the first violation; the message names the node, height and seed
   */
  public List<Result> run() {
    return seeds.toRun().mapToObj(seed -> new Run<>(this, seed).play()).toList();
  }

  /**
   * Runs the first seed of a simulation in five new JVMs, one after the other, and compares their
   * states and outcomes. The JVMs differ in their locale, their time zone and the order in which
   * {@code Map.of} and {@code Set.of} iterate. The nodes of one run cannot show a dependence on
   * these, because they share a JVM.
   *
   * @param simulation a class with a constructor without parameters, which each JVM instantiates.
   *     It must be on this JVM's class path or module path
   * @throws AssertionError if a run fails, or two runs differ
   */
  public static void runInFreshJvms(
      Class<? extends Supplier<? extends ApplicationSimulation<?>>> simulation) {
    FreshJvms.compare(simulation);
  }

  /** Runs the first seed, and returns a line for each new outcome and state, in their order. */
  List<String> observeFirstSeed() {
    Run<A> run = new Run<>(this, seeds.toRun().findFirst().orElseThrow());
    var _ = run.play();
    return run.history.observed;
  }
}
