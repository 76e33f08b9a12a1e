package io.hotshot4j.server.internal.program;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.LogLevel;
import io.hotshot4j.program.internal.cli.Programs;
import io.hotshot4j.program.internal.cli.Subcommand;
import io.hotshot4j.program.internal.commands.ProgressLines;
import io.hotshot4j.rollup.ExitProofWriter;
import io.hotshot4j.server.internal.api.PageCopy;
import io.hotshot4j.state.StateReplay;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Counters;
import io.hotshot4j.support.internal.genesis.GenesisL1;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code exit-proofs} command, which writes the static site that users of a frozen bridge need.
 */
@Command(
    name = "${bundle:program} exit-proofs",
    description =
        "Writes the proofs with which users take their ether out of a frozen bridge, and this"
            + " program's web page, as files for any static host. It rebuilds the state at the"
            + " bridge's anchor on a database in the temporary directory. Needs no key or running"
            + " node, and only reads the source.")
final class ExitProofsProgram extends Subcommand {
  private final Definition rollup;

  @Parameters(
      index = "0",
      paramLabel = "SOURCE",
      description = "A node's home, a backup or an export.")
  private Path source = Path.of("");

  @Parameters(
      index = "1",
      paramLabel = "DIR",
      description = "New or empty directory for the files.")
  private Path directory = Path.of("");

  @Option(
      names = "--bridge",
      paramLabel = "ADDRESS",
      converter = Converters.Account.class,
      description = "Address of the bridge. Required without --height.")
  private @Nullable EthereumAddress bridge;

  @Option(
      names = "--l1-provider",
      paramLabel = "URL",
      converter = Converters.Provider.class,
      description =
          "Comma-separated JSON-RPC URLs of L1, used for failover. Required without --height.")
  private List<URI> providers = new ArrayList<>();

  @Option(
      names = "--height",
      paramLabel = "HEIGHT",
      converter = Converters.Height.class,
      description =
          "Prove the state at this height, the bridge's anchorHeight(), without asking L1. [default: ask L1]")
  private @Nullable Long height;

  @Option(
      names = "--l1-chain-id",
      paramLabel = "ID",
      converter = Converters.ChainId.class,
      description = "With --height, the chain id of L1, if the genesis does not name it.")
  private @Nullable Long l1ChainId;

  @Mixin private RetainedStateArguments begin = new RetainedStateArguments();

  @Option(
      names = "--page",
      paramLabel = "DIR",
      description = "Directory of a web page to copy. [default: the program's own, if it exists]")
  private @Nullable Path page;

  private ExitProofsProgram(Definition rollup) {
    this.rollup = rollup;
  }

  static CommandLine commandLine(Definition rollup, Map<String, String> environment) {
    Map<String, String> variables =
        Map.of(
            "--bridge",
            Definition.PREFIX + "BRIDGE",
            "--l1-provider",
            Definition.PREFIX + "L1_PROVIDER",
            "--page",
            Definition.PREFIX + "PAGE");
    return Programs.commandLine(
        new ExitProofsProgram(rollup), rollup.names(), variables, environment);
  }

  @Override
  protected void run() throws IOException {
    Counters<Account> balances =
        rollup
            .balances()
            .orElseThrow(() ->
                new ProgramException(
                    "this program names no table of balances, so its bridge has no exit"));
    if (page != null && !Files.isDirectory(page)) {
      throw new ProgramException("--page: " + page + " is not a directory");
    }
    LogLevel.ERROR.apply();
    StateReplay replay = ReplayProgram.replayOf(source, rollup.machine());
    ExitProofWriter writer =
        ExitProofWriter.of(replay, balances)
            .progress(new ProgressLines(program().getErr(), System::nanoTime));
    if (height != null) {
      writer.at(new BlockHeight(height), l1ChainIdOf(replay.genesis()));
    } else if (bridge != null) {
      writer.bridge(bridge.toString(), open(providers));
    } else {
      throw new ProgramException("give --bridge and --l1-provider, or the anchor's --height");
    }
    try (Scratch scratch = Scratch.create();
        var _ = begin.open(replay)) {
      ExitProofWriter.Summary done = writer.write(scratch.database(), directory);
      copyPage();
      report(done, balances);
    }
  }

  private long l1ChainIdOf(Genesis genesis) {
    OptionalLong named = GenesisL1.chainId(genesis);
    if (l1ChainId == null) {
      return named.orElseThrow(
          () -> new ProgramException("the genesis names no L1: give --l1-chain-id"));
    }
    if (named.orElse(l1ChainId) != l1ChainId) {
      throw new ProgramException(
          "the genesis names the L1 with chain id " + named.getAsLong() + ": omit --l1-chain-id");
    }
    return l1ChainId;
  }

  private void copyPage() throws IOException {
    Optional<Path> own = Optional.ofNullable(page).or(rollup::page).filter(Files::isDirectory);
    Optional<String> packaged = rollup.packagedPage();
    if (own.isPresent()) {
      PageCopy.copy(own.get(), directory);
    } else if (packaged.isPresent()) {
      PageCopy.copy(rollup.loader(), packaged.get(), directory);
    } else {
      tell("found no web page to copy; name one with --page, or users need a client of their own");
    }
  }

  private void report(ExitProofWriter.Summary done, Counters<Account> balances) {
    say(
        "wrote the proofs of %s addresses to %s, with %s gwei in balances, for the state %s at height %s"
            .formatted(
                done.accounts(), directory, done.provedGwei(), done.anchor(), done.height()));
    if (height != null) {
      tell(
          "warning: L1 was not asked. The proofs work only if that state is the frozen bridge's anchor()");
    } else if (!done.isFrozen()) {
      tell(
          "warning: the bridge is not frozen, so its anchor can still move. Keep the source, and run this again after the freeze");
    }
    if (done.provedGwei() > done.heldGwei()) {
      tell(
          "warning: the bridge pays only %s gwei for all balances, to those who come first"
              .formatted(done.heldGwei()));
    } else if (done.provedGwei() < done.heldGwei()) {
      tell(
          "%s gwei are in no address's balance, and stay in the bridge"
              .formatted(done.heldGwei() - done.provedGwei()));
    }
    if (done.unprovedRows() > 0) {
      tell(
          "warning: %s rows of the table '%s' are not balances of Ethereum addresses, and have no proof"
              .formatted(done.unprovedRows(), balances.name()));
    }
  }
}
