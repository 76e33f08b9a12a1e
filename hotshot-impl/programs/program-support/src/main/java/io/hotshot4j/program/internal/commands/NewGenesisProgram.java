package io.hotshot4j.program.internal.commands;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.node.members.ChangeFile;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.support.internal.text.FailureText;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The base class of the commands that write the genesis of a new network from members' entries. */
public abstract class NewGenesisProgram extends StateProgram {
  @Parameters(
      paramLabel = "ENTRY.json",
      arity = "1..*",
      description = "One file for each member, as printed by '${bundle:keys} --member'.")
  private List<Path> entries = new ArrayList<>();

  @Option(
      names = "--out",
      paramLabel = "FILE",
      description = "File to create. [default: genesis.json]")
  private Path file = Path.of("genesis.json");

  /** Returns a new genesis for these members. */
  protected abstract Genesis genesis(List<Seat> seats);

  /** Returns whether every member must have an Ethereum address, as by default. */
  protected boolean needsAddresses() {
    return true;
  }

  @Override
  protected final void run() {
    List<Seat> seats = entries.stream().map(ChangeFile::readEntry).toList();
    if (needsAddresses() && seats.stream().anyMatch(seat -> seat.address().isEmpty())) {
      throw new ProgramException(
          "every member needs an Ethereum address: use the entries that %s prints"
              .formatted(names().command("keys --member")));
    }
    Genesis genesis = genesis(seats);
    try {
      Files.writeString(
          file,
          GenesisFile.format(genesis),
          StandardOpenOption.CREATE_NEW,
          StandardOpenOption.SYNC);
    } catch (FileAlreadyExistsException _) {
      throw new ProgramException(
          file
              + " already exists, and a network has only one genesis: for another network, use --out");
    } catch (IOException e) {
      throw new ProgramException("cannot write " + file + ": " + FailureText.describe(e), e);
    }
    if (new Roster(seats).toleratedFaults() == 0) {
      tell("warning: this network tolerates no fault; four members with equal stakes tolerate one");
    }
    say(genesis.hash().toString());
  }
}
