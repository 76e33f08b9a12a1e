package io.hotshot4j.server.internal.program;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.cli.PaymentArguments;
import io.hotshot4j.program.internal.cli.ProgramNames;
import io.hotshot4j.program.internal.cli.Programs;
import io.hotshot4j.program.internal.cli.ServiceArguments;
import io.hotshot4j.program.internal.cli.Subcommand;
import io.hotshot4j.program.internal.members.GenesisFile;
import io.hotshot4j.rollup.Deployment;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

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
          "How old the newest state on L1, or an unconfirmed deposit, may be before the bridge"
              + " refuses deposits. [default: 12h]")
  private Duration window = Duration.ZERO;

  @Option(
      names = "--exit-delay",
      paramLabel = "DURATION",
      converter = Converters.ExitDelay.class,
      description =
          "How long the chain must fail to settle before anyone can freeze the bridge, so that users"
              + " can take their balances out: 14d to 180d. [default: 30d]")
  private @Nullable Duration delay;

  private final Definition rollup;

  private DeployProgram(Definition rollup) {
    this.rollup = rollup;
  }

  static CommandLine commandLine(Definition rollup, Map<String, String> environment) {
    ProgramNames names = rollup.names();
    Map<String, String> variables =
        ServiceArguments.variables(
            names.prefix(),
            new ProviderArguments(),
            Map.of("--genesis", names.prefix() + "GENESIS"));
    return Programs.commandLine(new DeployProgram(rollup), names, variables, environment);
  }

  @Override
  protected void run() throws IOException, InterruptedException {
    if (delay != null && rollup.isWithoutExit()) {
      throw new ParameterException(program(), "remove --exit-delay: this rollup has no exit");
    }
    String payer = l1.requirePayer(environment());
    Genesis network = GenesisFile.read(genesis);
    WithoutL1.requireSameKind(rollup, network);
    Deployment bridge = rollup.deployment(network).step(step).window(window);
    Optional.ofNullable(delay).ifPresent(bridge::delay);
    say(bridge.payments(payments.options(this)).deploy(open(l1.providers), payer));
  }
}
