package io.hotshot4j.server.internal.program;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.program.internal.cli.GenesisL1Arguments;
import io.hotshot4j.program.internal.cli.Removed;
import io.hotshot4j.program.internal.commands.NewGenesisProgram;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Writes the genesis of a new network. */
@Command(
    name = "${bundle:program} genesis",
    description = "Writes the genesis of a new network on one L1, " + GenesisProgram.CONTENTS)
@Removed(
    option = "--fast-finality",
    advice = "remove it, because a new network has the newest protocol version")
final class GenesisProgram extends NewGenesisProgram {
  static final String CONTENTS =
      "with a random chain id, the newest protocol version and state rules and this program's machine"
          + " version, and prints its hash. Run it once, and give the file to every node. Never overwrites a file.";

  private final Definition definition;

  @Mixin private GenesisL1Arguments l1 = new GenesisL1Arguments();

  GenesisProgram(Definition definition) {
    this.definition = definition;
  }

  @Override
  protected boolean needsAddresses() {
    return definition.hasL1();
  }

  @Override
  protected Genesis genesis(List<Seat> seats) {
    return definition.genesis(seats, () -> l1.chainId(this::tell));
  }
}
