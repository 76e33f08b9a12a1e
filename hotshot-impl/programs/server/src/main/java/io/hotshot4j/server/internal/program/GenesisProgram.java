package io.hotshot4j.server.internal.program;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.program.internal.cli.GenesisL1Arguments;
import io.hotshot4j.program.internal.cli.Removed;
import io.hotshot4j.program.internal.commands.NewGenesisProgram;
import io.hotshot4j.rollup.Rollup;
import io.hotshot4j.state.machine.StateMachine;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Writes the genesis of a new network. */
@Command(
    name = "${bundle:program} genesis",
    description =
        "Writes the genesis of a new network on one L1, with a random chain id, the newest protocol version and state rules and this program's machine"
            + " version, and prints its hash. Run it once, and give the file to every node. Never overwrites a file.")
@Removed(
    option = "--fast-finality",
    advice = "remove it, because a new network has the newest protocol version")
final class GenesisProgram extends NewGenesisProgram {
  private final StateMachine<?> machine;

  @Mixin private GenesisL1Arguments l1 = new GenesisL1Arguments();

  GenesisProgram(StateMachine<?> machine) {
    this.machine = machine;
  }

  @Override
  protected Genesis genesis(List<Seat> seats) {
    return Rollup.genesis(seats, machine, l1.chainId(this::tell));
  }
}
