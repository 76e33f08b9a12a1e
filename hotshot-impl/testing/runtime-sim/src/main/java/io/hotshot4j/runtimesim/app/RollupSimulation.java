package io.hotshot4j.runtimesim.app;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.runtimesim.internal.rollup.RollupRun;
import io.hotshot4j.runtimesim.internal.rollup.Workload;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs your state machine as a whole rollup in virtual time, on a model of L1. Each seed chooses a
 * network and a few events, such as crashes, lost disks, restores, upgrades, changes of members and
 * failing providers. Wallets deposit, call, withdraw and claim meanwhile. At the end they withdraw
 * everything: L1 must have paid each withdrawal once, and the bridge must hold the {@linkplain
 * #remainder remainder}.
 *
 * <p>The same seed produces the same run, provided that the machine and the functions given here
 * are deterministic. A violation is thrown as an {@link AssertionError}. Not thread-safe.
 *
 * <p>Networks have 1 to 7 members, one of which may lie. Their directories are temporary files. A
 * seed takes seconds, and ends early if it destroys every copy of a settled block, once the nodes
 * have halted.
 */
public final class RollupSimulation {
  private final IntFunction<? extends StateMachine<?>> machines;
  private int versions = 1;
  private List<String> wallets = List.of("alice", "bob");
  private Function<Wallet, Bytes> deposits = wallet -> wallet.key().encoded();
  private Optional<BiFunction<Wallet, Integer, Transaction>> calls = Optional.empty();
  private @Nullable BiFunction<Wallet, StateView, Optional<Transaction>> withdrawals;
  private ToLongFunction<StateView> remainder = _ -> 0;
  private Consumer<String> log = _ -> {};
  private Seeds seeds = Seeds.DEFAULT;

  /**
   * A user of the rollup.
   *
   * @param key signs its calls; that of {@code LocalCluster.wallet(name)}
   * @param address the 20 bytes of its account on L1
   */
  public record Wallet(String name, PublicKey key, Bytes address) {}

  /**
   * The statistics of a run that found no violation.
   *
   * @param counts how often each kind of event took effect. The names may change between releases
   * @param trace a digest of everything delivered and decided; identical runs have the same digest
   */
  public record Result(long seed, Map<String, Long> counts, String trace) {}

  private RollupSimulation(IntFunction<? extends StateMachine<?>> machines) {
    this.machines = Objects.requireNonNull(machines, "machines");
  }

  /**
   * Returns a simulation that runs seeds 1 to 5. It needs {@link #withdrawals}.
   *
   * @param machines returns a new machine for each start of a node, whose {@link
   *     StateMachine#machineVersion} is the argument
   */
  public static RollupSimulation of(IntFunction<? extends StateMachine<?>> machines) {
    return new RollupSimulation(machines);
  }

  /** Sets the latest version (default: 1). Networks begin with 1, and some seeds upgrade them. */
  public RollupSimulation versions(int latest) {
    if (latest < 1) {
      throw new IllegalArgumentException(
          "the latest version is " + latest + "; it must be at least 1");
    }
    versions = latest;
    return this;
  }

  /** Names the wallets (default: alice and bob). */
  public RollupSimulation wallets(String... names) {
    List<String> all = List.of(names);
    if (all.isEmpty() || all.stream().distinct().count() < all.size()) {
      throw new IllegalArgumentException(
          "the wallets are " + all + "; name at least one, and none twice");
    }
    wallets = all;
    return this;
  }

  /** Sets the data of a wallet's deposits (default: its key), which have 0.001 to 1 ether. */
  public RollupSimulation deposits(Function<Wallet, Bytes> data) {
    deposits = Objects.requireNonNull(data, "data");
    return this;
  }

  /** Sets a wallet's ordinary calls, given a random number that is not negative. They may fail. */
  public RollupSimulation calls(BiFunction<Wallet, Integer, Transaction> byNumber) {
    calls = Optional.of(byNumber);
    return this;
  }

  /**
   * Sets how a wallet takes all its funds out. The function returns the next call, which may first
   * free funds, and finally withdraws them to {@link Wallet#address}. It returns empty once the
   * wallet has nothing left.
   */
  public RollupSimulation withdrawals(BiFunction<Wallet, StateView, Optional<Transaction>> next) {
    withdrawals = Objects.requireNonNull(next, "next");
    return this;
  }

  /** Sets the gwei that the machine's own accounts hold at the end, such as fees (default: 0). */
  public RollupSimulation remainder(ToLongFunction<StateView> gwei) {
    remainder = Objects.requireNonNull(gwei, "gwei");
    return this;
  }

  /**
   * Selects {@code count} consecutive seeds, starting at {@code first}. {@link
   * ApplicationSimulation#SEED_PROPERTY} overrides this.
   */
  public RollupSimulation seeds(long first, int count) {
    seeds = new Seeds(first, count);
    return this;
  }

  /** Selects a single seed. */
  public RollupSimulation seed(long seed) {
    return seeds(seed, 1);
  }

  /** Sets a consumer that receives a line for each event, and each step of the operator. */
  public RollupSimulation log(Consumer<String> lines) {
    log = Objects.requireNonNull(lines, "lines");
    return this;
  }

  /**
   * Runs the seeds in order and returns a result for each.
   *
   * @throws IllegalStateException if {@link #withdrawals} is not set, a machine has another version
   *     than it was asked for, or the wallets got nothing but refunds in all seeds
   * @throws AssertionError at the first violation; the message has the seed, the last events and
   *     each node's problems
   */
  public List<Result> run() {
    if (withdrawals == null) {
      throw new IllegalStateException(
          "set withdrawals, so that the wallets can take their funds out");
    }
    for (int version = 1; version <= versions; version++) {
      int actual = machines.apply(version).machineVersion();
      if (actual != version) {
        throw new IllegalStateException(
            "the machine for version %s has machineVersion() %s; they must be equal"
                .formatted(version, actual));
      }
    }
    String replay =
        "Replay it with .seed(%1$sL) or -D%2$s=%1$s; .log(System.out::println) shows each step.";
    List<Result> results =
        seeds
            .toRun()
            .mapToObj(seed ->
                RollupRun.play(
                    seed,
                    new Settings(),
                    log,
                    replay.formatted(seed, ApplicationSimulation.SEED_PROPERTY)))
            .map(run -> new Result(run.seed(), run.counts(), run.trace()))
            .toList();
    List<String> seen = results.stream().flatMap(it -> it.counts().keySet().stream()).toList();
    if (seen.contains("refunds") && !seen.contains("withdrawals") && !seen.contains("halts")) {
      throw new IllegalStateException(
          "the wallets got only refunds, so no withdrawal was tested: the machine's onL1Message"
              + " must accept the data that deposits() sets, by default the wallet's key");
    }
    return results;
  }

  private static Wallet wallet(Workload.Wallet account) {
    return new Wallet(account.name(), account.key(), account.address());
  }

  private final class Settings implements Workload {
    @Override
    public StateMachine<?> machine(int version) {
      return machines.apply(version);
    }

    @Override
    public int versions() {
      return versions;
    }

    @Override
    public List<String> wallets() {
      return wallets;
    }

    @Override
    public Bytes deposit(Workload.Wallet account) {
      return deposits.apply(wallet(account));
    }

    @Override
    public Optional<Transaction> call(Workload.Wallet account, int number) {
      return calls.map(it -> it.apply(wallet(account), number));
    }

    @Override
    public Optional<Transaction> exit(Workload.Wallet account, StateView state) {
      return Objects.requireNonNull(withdrawals).apply(wallet(account), state);
    }

    @Override
    public long remainder(StateView state) {
      return remainder.applyAsLong(state);
    }

    @Override
    public boolean movesFunds() {
      return true;
    }
  }
}
