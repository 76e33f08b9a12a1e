package io.hotshot4j.server.internal.program;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.ProgramNames;
import io.hotshot4j.rollup.Deployment;
import io.hotshot4j.rollup.Rollup;
import io.hotshot4j.server.internal.api.MachineTypes;
import io.hotshot4j.state.StateRules;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Counters;
import io.hotshot4j.support.internal.genesis.GenesisL1;
import io.hotshot4j.support.internal.genesis.RandomChainId;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import picocli.CommandLine;

/**
 * The parts of a state machine's command-line program that its developer supplies.
 *
 * @param page the directory of the web page
 * @param balances the table that the bridge's exit pays
 * @param isWithoutExit whether the developer has said that there is no such table
 * @param hasL1 whether the program is a rollup
 */
public record Definition(
    String name,
    StateMachine<?> machine,
    MachineTypes types,
    Optional<Path> page,
    Optional<Counters<Account>> balances,
    boolean isWithoutExit,
    boolean hasL1) {
  static final String PREFIX = "ROLLUP_";

  private static final Map<String, String> SETTINGS =
      Map.of(
          "STORAGE", "--home",
          "L1_INBOX", "--bridge",
          "NODE_URLS", "--node");

  /** Throws if the program has an exit, or a choice of none, but no L1. */
  public Definition {
    if (!hasL1 && (balances.isPresent() || isWithoutExit)) {
      throw new IllegalStateException(
          "a program without L1 has no bridge: remove withoutL1(), or balances and withoutExit()");
    }
  }

  /** Creates the definition of a rollup that says nothing of an exit. */
  public Definition(String name, StateMachine<?> machine, MachineTypes types, Optional<Path> page) {
    this(name, machine, types, page, Optional.empty(), false, true);
  }

  /** Returns a copy with this name, these types and this page. */
  public Definition with(String newName, MachineTypes newTypes, Optional<Path> newPage) {
    return new Definition(newName, machine, newTypes, newPage, balances, isWithoutExit, hasL1);
  }

  /** Returns a copy whose bridge pays this table after a freeze, or has no exit if it is empty. */
  public Definition withExit(Optional<Counters<Account>> table) {
    return new Definition(name, machine, types, page, table, table.isEmpty(), hasL1);
  }

  /** Returns a copy that runs without L1. */
  public Definition withoutL1() {
    return new Definition(name, machine, types, page, balances, isWithoutExit, false);
  }

  /** Returns a member's entry, which has an Ethereum address only in a rollup. */
  Seat seat(KeyPair key) {
    return hasL1 ? Seat.of(key) : Seat.of(new Member(key.publicKey(), 1));
  }

  /**
   * Returns the genesis of a new network.
   *
   * @param l1ChainId is asked only for a rollup
   */
  Genesis genesis(List<Seat> seats, LongSupplier l1ChainId) {
    if (hasL1) {
      return Rollup.genesis(seats, machine, l1ChainId.getAsLong());
    }
    Genesis plain = RandomChainId.applyTo(Genesis.of(new Roster(seats).committee()));
    return StateRules.newest(GenesisL1.withoutL1(plain), machine);
  }

  /**
   * Throws unless the developer has chosen a table of balances or no exit, as a new bridge needs.
   */
  void requireChoiceOfExit() {
    if (balances.isEmpty() && !isWithoutExit) {
      throw new ProgramException(
          "a new bridge must know where the users' ether is, so that they can leave if the chain"
              + " halts: add .balances(TABLE) to the program's main method, or .withoutExit() if"
              + " it has no such table");
    }
  }

  /** Returns the deployment of this program's bridge. */
  Deployment deployment(Genesis genesis) {
    requireChoiceOfExit();
    Deployment deployment = Rollup.deployment(genesis);
    return balances.map(deployment::balances).orElseGet(deployment::withoutExit);
  }

  /**
   * Returns the web page's directory on the state machine's class path, if it contains an {@code
   * index.html}.
   */
  Optional<String> packagedPage() {
    return page.map(it -> it.normalize().toString().replace(File.separatorChar, '/'))
        .filter(base -> loader().getResource(base + "/index.html") != null);
  }

  /** Returns a command with only the options that this program offers. */
  CommandLine adapt(CommandLine command) {
    return hasL1 ? command : WithoutL1.adapt(command);
  }

  ClassLoader loader() {
    return machine.getClass().getClassLoader();
  }

  ProgramNames names() {
    return new ProgramNames(
        name,
        PREFIX,
        name + " keys",
        PREFIX + "KEY_",
        name + " stakes",
        PREFIX + "STAKE_",
        SETTINGS);
  }
}
