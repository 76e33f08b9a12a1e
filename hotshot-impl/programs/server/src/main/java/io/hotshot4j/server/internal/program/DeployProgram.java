package io.hotshot4j.server.internal.program;

import io.hotshot4j.api.types.Membership;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.PaymentArguments;
import io.hotshot4j.program.internal.cli.ProgramNames;
import io.hotshot4j.program.internal.cli.Programs;
import io.hotshot4j.program.internal.cli.ServiceArguments;
import io.hotshot4j.program.internal.cli.Subcommand;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.rollup.Rollup;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code deploy} command, which creates a new network's bridge and light client on L1. */
@Command(
    name = "${bundle:program} deploy",
    description =
        "Creates the bridge and its light client for the members in the genesis, and prints the"
            + " bridge's address. The same options give the same address, so the command can be repeated.")
final class DeployProgram extends Subcommand {

  @Option(
      names = "--genesis",
      paramLabel = "FILE",
      description = "Genesis file of the network. [default: genesis.json]")
  private Path genesis = Path.of("genesis.json");

  @Mixin private ProviderArguments l1 = new ProviderArguments();
  @Mixin private PaymentArguments payments = new PaymentArguments();

  @Option(
      names = "--step",
      paramLabel = "BLOCKS",
      defaultValue = "4",
      converter = Converters.Step.class,
      description =
          "Members read up to L1 blocks whose numbers are multiples of this. [default: 4]")
  private long step;

  @Option(
      names = "--window",
      paramLabel = "DURATION",
      defaultValue = "12h",
      converter = Converters.Window.class,
      description =
          "How long a deposit may be unconfirmed before the bridge refuses more. [default: 12h]")
  private Duration window = Duration.ZERO;

  static CommandLine commandLine(ProgramNames names, Map<String, String> environment) {
    Map<String, String> variables =
        ServiceArguments.variables(
            names.prefix(),
            new ProviderArguments(),
            Map.of("--genesis", names.prefix() + "GENESIS"));
    return Programs.commandLine(new DeployProgram(), names, variables, environment);
  }

  @Override
  protected void run() throws IOException, InterruptedException {
    String payer =
        l1.payer(environment())
            .orElseThrow(() ->
                new ProgramException(
                    "give the secret of the L1 account that pays, with --payer-file or "
                        + ProviderArguments.PAYER_VARIABLE));
    Membership first = Membership.of(GenesisFile.read(genesis));
    say(Rollup.deploy(open(l1.providers), payer, first, step, window, payments.options(this)));
  }
}
