package io.hotshot4j.runtimesim.app;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Runs your application on a network of real nodes in virtual time. Messages are lost, delayed and
 * duplicated, the network is partitioned, nodes are killed and lose power, and one loses its disk.
 * The same seed gives the same run, as long as the application is deterministic.
 *
 * <p>Needs no test framework: a broken requirement is an {@link AssertionError}. Not thread-safe.
 *
 * @param <A> the application
 */
public final class ApplicationSimulation<A extends Application> {
  /** The system property that makes every simulation run this one seed. */
  public static final String SEED_PROPERTY = "hotshot4j.simulation.seed";

  final Supplier<A> application;
  Optional<UnaryOperator<A>> restarted = Optional.empty();
  Optional<Function<A, ?>> state = Optional.empty();
  IntFunction<Transaction> transactions = number -> Transaction.ofUtf8("transaction " + number);
  Hash initialState = Hash.ZERO;
  int nodes = 4;
  @Nullable Consumer<String> log;
  private long firstSeed = 1;
  private int seeds = 5;

  /**
   * What happened in a run that found nothing.
   *
   * @param seed of the run
   * @param blocks decided
   * @param transactions decided
   * @param restarts of nodes
   * @param restores of snapshots
   * @param lostMessages without those that a partition held back
   * @param trace a digest of what was delivered and decided; equal for equal runs
   */
  public record Result(
      long seed,
      long blocks,
      long transactions,
      long restarts,
      long restores,
      long lostMessages,
      String trace) {}

  private ApplicationSimulation(Supplier<A> application) {
    this.application = application;
  }

  /**
   * Four nodes, seeds 1 to 5.
   *
   * @param application makes one that has seen nothing yet, of another node in each call. If it is
   *     {@link AutoCloseable} it is closed when it is discarded
   */
  public static <A extends Application> ApplicationSimulation<A> of(Supplier<A> application) {
    return new ApplicationSimulation<>(Objects.requireNonNull(application, "application"));
  }

  /** What your networks pass to {@code Genesis.withInitialState}. By default none. */
  public ApplicationSimulation<A> initialState(Hash commitment) {
    initialState = Objects.requireNonNull(commitment, "commitment");
    return this;
  }

  /**
   * What clients submit, by number from 0. They submit again until it is decided or refused. By
   * default a text with the number.
   */
  public ApplicationSimulation<A> transactions(IntFunction<Transaction> byNumber) {
    transactions = Objects.requireNonNull(byNumber, "byNumber");
    return this;
  }

  /**
   * The state after the decided blocks, as an immutable value with {@code equals}. It is compared
   * between nodes at every height, start and restore. By default only verdicts are compared.
   */
  public ApplicationSimulation<A> state(Function<A, ?> value) {
    state = Optional.of(value);
    return this;
  }

  /**
   * Makes the application of a restarted node from what the crashed one kept durably. The crashed
   * one is not closed: release its files here. By default nothing is kept.
   */
  public ApplicationSimulation<A> restarted(UnaryOperator<A> reopen) {
    restarted = Optional.of(reopen);
    return this;
  }

  /** The number of members, 4 or more. */
  public ApplicationSimulation<A> nodes(int count) {
    if (count < 4) {
      throw new IllegalArgumentException(
          "nodes is " + count + ", not 4 or more: one has to be able to fail");
    }
    nodes = count;
    return this;
  }

  /** One run for each of so many consecutive seeds. */
  public ApplicationSimulation<A> seeds(long first, int count) {
    if (count < 1) {
      throw new IllegalArgumentException("the number of seeds is " + count + ", not 1 or more");
    }
    firstSeed = first;
    seeds = count;
    return this;
  }

  /** One run, with this seed. */
  public ApplicationSimulation<A> seed(long seed) {
    return seeds(seed, 1);
  }

  /** Gets a line for each start, crash, restore and applied block. */
  public ApplicationSimulation<A> log(Consumer<String> lines) {
    log = Objects.requireNonNull(lines, "lines");
    return this;
  }

  /**
   * Runs the seeds one after the other.
   *
   * @throws AssertionError at the first broken requirement, with node, height and seed
   */
  public List<Result> run() {
    return seedsToRun().mapToObj(seed -> new Run<>(this, seed).play()).toList();
  }

  private LongStream seedsToRun() {
    String replayed = System.getProperty(SEED_PROPERTY);
    try {
      return replayed == null
          ? LongStream.range(0, seeds).map(offset -> firstSeed + offset)
          : LongStream.of(Long.parseLong(replayed));
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(SEED_PROPERTY + " is '" + replayed + "', not a number", e);
    }
  }
}
