package io.hotshot4j.server.internal.program;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.node.chain.ReplayReport;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Libsecp256k1;
import io.hotshot4j.program.internal.cli.LogLevel;
import io.hotshot4j.program.internal.cli.Subcommand;
import io.hotshot4j.program.internal.commands.ProgressLines;
import io.hotshot4j.state.StateReplay;
import io.hotshot4j.state.machine.StateMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Replays a stored chain through the program's machine. */
@Command(
    name = "${bundle:program} replay",
    description =
        "Executes a stored chain with this program's code, on a database in the temporary directory."
            + " Needs no key or network, and only reads the source. Exits with 0 if every state is the"
            + " network's. Exits with 1 if a block differs, there is no call, or a migration to this"
            + " program's version fails.")
final class ReplayProgram extends Subcommand {
  private final StateMachine<?> machine;

  @Parameters(paramLabel = "SOURCE", description = "A node's home, a backup or an export.")
  private @Nullable Path source;

  @Mixin private RetainedStateArguments begin = new RetainedStateArguments();

  @Option(
      names = "--to",
      paramLabel = "HEIGHT",
      description = "Last block to execute. [default: the last stored]")
  private @Nullable Long to;

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description =
          "New file for the calls, results and writes of the first block that differs, or else of block --to.")
  private @Nullable Path report;

  ReplayProgram(StateMachine<?> machine) {
    this.machine = machine;
  }

  /** Returns a replay that checks the wallets' signatures as fast as a node does. */
  static StateReplay replayOf(Path source, StateMachine<?> machine) {
    return StateReplay.of(source, machine)
        .crypto(Libsecp256k1.addTo(Ed25519.verifier()), Ed25519.quorumScheme());
  }

  @Override
  protected void run() throws IOException {
    if (to != null && to < 1) {
      throw new ProgramException("--to must be at least 1, not " + to);
    }
    LogLevel.ERROR.apply();
    StateReplay replay =
        replayOf(Objects.requireNonNull(source), machine)
            .members(Members.create())
            .progress(new ProgressLines(program().getErr(), System::nanoTime));
    Optional.ofNullable(to).map(BlockHeight::new).ifPresent(replay::to);
    Optional.ofNullable(report).ifPresent(replay::report);
    try (Scratch scratch = Scratch.create();
        var _ = begin.open(replay)) {
      ReplayReport done = replay.run(scratch.database());
      say(
          "good: blocks %s to %s, with %s calls, have the network's states"
              .formatted(done.first(), done.last(), done.calls()));
    }
  }

  /**
   * The {@code compare} command, which finds the first difference between two reports of a block's
   * execution.
   */
  @Command(
      name = "${bundle:program} compare",
      description =
          "Compares two reports of a block, from replay or from the home of a diverged node. Exits with"
              + " 0 if they agree; otherwise prints the first call and key that differ and exits with 1.")
  static final class Compare extends Subcommand {
    @Parameters(paramLabel = "REPORT", arity = "2", description = "The two files.")
    private Path[] reports = {};

    @Override
    protected void run() {
      Optional<String> difference = StateReplay.compare(reports[0], reports[1]);
      say(difference.orElse("the reports have the same calls, results, writes and state"));
      if (difference.isPresent()) {
        throw new ProgramException("the reports differ");
      }
    }
  }
}
