package io.hotshot4j.server;

import io.hotshot4j.program.internal.cli.LogLevel;
import io.hotshot4j.server.internal.api.MachineTypes;
import io.hotshot4j.server.internal.log.LogOutput;
import io.hotshot4j.server.internal.program.Commands;
import io.hotshot4j.server.internal.program.Definition;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Counters;
import io.hotshot4j.state.typed.Events;
import io.hotshot4j.state.typed.Query;
import io.hotshot4j.state.typed.Table;
import io.hotshot4j.state.typed.TypedMachine;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Makes a state machine a program that sets up and runs a network, and serves its users over HTTP.
 * The network is a rollup on Ethereum (L1), unless the program is {@link #withoutL1}.
 *
 * <pre>{@code
 * public static void main(String[] args) {
 *   RollupProgram.of(new Bank()).balances(Bank.CASH).expose(Bank.CASH).run(args);
 * }
 * }</pre>
 *
 * <p>{@code --help} lists the commands. The program owns its process: it configures Logback,
 * handles signals and exits. To run a node inside another program, use {@code Rollup} instead.
 * Immutable.
 */
public final class RollupProgram {
  private final Definition definition;

  private RollupProgram(Definition definition) {
    this.definition = definition;
  }

  /**
   * Returns a program that runs a state machine as a rollup. For a {@code TypedMachine}, the HTTP
   * API also publishes the type of its calls. For any machine, it publishes the {@linkplain
   * StateMachine#resultType type of results} that the latest version declares.
   *
   * @param machine must be thread-safe, because the four members that the {@code dev} command runs
   *     share it
   */
  public static RollupProgram of(StateMachine<?> machine) {
    MachineTypes types =
        machine instanceof TypedMachine<?, ?> typed
            ? MachineTypes.NONE.withCalls(typed.callType())
            : MachineTypes.NONE;
    return new RollupProgram(
        new Definition(
            "rollup",
            Objects.requireNonNull(machine, "machine"),
            machine.resultType(machine.machineVersion()).map(types::withResult).orElse(types),
            Optional.empty()));
  }

  /**
   * Returns a copy with this name in its help and messages (default {@code rollup}).
   *
   * @throws IllegalArgumentException unless it has 1 to 32 letters, digits, hyphens or underscores
   */
  public RollupProgram name(String name) {
    if (!name.matches("[\\w-]{1,32}")) {
      throw new IllegalArgumentException(
          "a program's name must have 1 to 32 letters, digits, hyphens or underscores");
    }
    return new RollupProgram(definition.with(name, definition.types(), definition.page()));
  }

  /**
   * Returns a copy whose bridge has an exit: if the chain halts for the bridge's delay, each
   * Ethereum address can take its entry in this table out of the bridge. The commands {@code
   * deploy} and {@code dev} need this or {@link #withoutExit}. The bridge fixes the table's name
   * for good, and a node refuses a bridge that was deployed with another.
   *
   * @param gwei must hold all ether of each user, in gwei, in every version of the machine
   */
  public RollupProgram balances(Counters<Account> gwei) {
    return new RollupProgram(definition.withExit(Optional.of(gwei)));
  }

  /**
   * Returns a copy whose bridge has no exit, for a machine without a table of {@link #balances}.
   * All deposited ether stays locked if the chain halts for good.
   */
  public RollupProgram withoutExit() {
    return new RollupProgram(definition.withExit(Optional.empty()));
  }

  /**
   * Returns a copy that runs a network without Ethereum. It lacks the commands and options for L1,
   * and its {@code dev} needs no anvil. The choice is part of the genesis, and so permanent: this
   * program refuses a rollup's genesis, and a rollup's program refuses this one's.
   *
   * @throws IllegalStateException if it is combined with {@link #balances} or {@link #withoutExit},
   *     in either order
   */
  public RollupProgram withoutL1() {
    return new RollupProgram(definition.withoutL1());
  }

  /**
   * Returns a copy whose HTTP API also lists the rows of these {@link Table}s, the typed key-value
   * maps in the machine's state, and whose nodes detect a change of their key or value types.
   * Single keys of any table can always be read.
   *
   * @throws IllegalArgumentException if two tables have the same name
   */
  public RollupProgram expose(Table<?, ?>... tables) {
    return with(definition.types().plusTables(List.of(tables)));
  }

  /**
   * Returns a copy whose HTTP API also answers this read-only {@link Query}, under the simple name
   * of its record class.
   *
   * @throws UnsupportedOperationException if the record or its answer cannot be encoded
   */
  public RollupProgram query(Class<? extends Query<?>> type) {
    return with(definition.types().plusQuery(type));
  }

  /**
   * Returns a copy that publishes the type of the results of the machine's calls, so that clients
   * can decode them. No commitment covers them unless the machine itself {@linkplain
   * StateMachine#resultType declares} the type.
   */
  public RollupProgram result(Class<?> type) {
    return with(definition.types().withResult(type));
  }

  /** Returns a copy that also tells clients the type of an event that {@link Events#emit} emits. */
  public RollupProgram event(Class<? extends Record> type) {
    return with(definition.types().plusEvent(type));
  }

  private RollupProgram with(MachineTypes types) {
    return new RollupProgram(definition.with(definition.name(), types, definition.page()));
  }

  /**
   * Returns a copy whose nodes serve the files in a directory as a web page. If the directory does
   * not exist, they look for it in the program's jar.
   */
  public RollupProgram page(Path directory) {
    return new RollupProgram(
        definition.with(definition.name(), definition.types(), Optional.of(directory)));
  }

  /**
   * Runs the command that the arguments name, and exits the JVM: with 0 after success, 1 after a
   * failure, and 2 for wrong arguments.
   */
  public void run(String... arguments) {
    LogOutput.useDefaults();
    LogLevel.INFO.apply();
    System.exit(
        Commands.run(definition, List.of(arguments), System.getenv(), UnaryOperator.identity()));
  }
}
