package io.hotshot4j.examples.l2adaptor.cli;

import io.hotshot4j.ethereum.internal.l1.WriterSettings;
import io.hotshot4j.ethereum.internal.types.EthereumAddress;
import io.hotshot4j.ethereum.internal.types.EthereumKey;
import io.hotshot4j.examples.l2adaptor.Adaptor;
import io.hotshot4j.examples.l2adaptor.AdaptorSettings;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.L1Arguments;
import io.hotshot4j.program.internal.cli.Program;
import io.hotshot4j.program.internal.cli.Programs;
import io.hotshot4j.program.internal.cli.ServiceArguments;
import io.hotshot4j.program.internal.cli.Subcommand;
import io.hotshot4j.program.internal.seats.TableSettings;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Runs an adaptor until it is told to stop. */
@Command(
    name = "l2-adaptor",
    sortOptions = false,
    usageHelpAutoWidth = true,
    description =
        "Serves JSON-RPC for a rollup that HotShot sequences. Accepts transactions from "
            + "wallets, feeds them to the rollup node in the decided order and, with "
            + "--rollup-address, records that order on L1. Options override environment "
            + "variables.",
    footer = {
      "%nSubcommands (see 'l2-adaptor SUBCOMMAND --help'):",
      "  deploy        Deploy a rollup's contracts.",
      "  deploy-inbox  Deploy a network's inbox, for forced transactions.",
      "  force         Send a signed transaction through the inbox on L1.",
      "  upgrade       Move an existing rollup to derivation version 2.",
      "  rebuild       Feed a rollup node from a phase 1 contract, without HotShot.",
      "  operator      Show or replace the operator of a phase 1 contract."
    })
public final class L2AdaptorProgram extends Program {
  private static final Map<String, Function<Map<String, String>, Subcommand>> SUBCOMMANDS =
      Map.of(
          "deploy",
          DeployProgram::new,
          "deploy-inbox",
          _ -> new DeployInboxProgram(),
          "force",
          _ -> new ForceProgram(),
          "upgrade",
          UpgradeProgram::new,
          "rebuild",
          _ -> new RebuildProgram(),
          "operator",
          _ -> new OperatorProgram());

  @Mixin private AdaptorArguments arguments = new AdaptorArguments();
  @Mixin private TermsArguments opening = new TermsArguments();
  @Mixin private ServiceArguments service = new ServiceArguments();
  @Mixin private L1Arguments l1 = new L1Arguments();

  private final Map<String, String> environment;

  private L2AdaptorProgram(Map<String, String> environment) {
    this.environment = environment;
  }

  /** Runs the adaptor, or the subcommand that the first argument names. */
  public static void main(String[] arguments) {
    Optional<CommandLine> subcommand =
        Arrays.stream(arguments).findFirst().flatMap(name -> subcommand(name, System.getenv()));
    System.exit(
        subcommand.isPresent()
            ? subcommand.get().execute(Arrays.copyOfRange(arguments, 1, arguments.length))
            : commandLine(System.getenv()).execute(arguments));
  }

  /** Returns the subcommand with this name. */
  public static Optional<CommandLine> subcommand(String name, Map<String, String> environment) {
    return Optional.ofNullable(SUBCOMMANDS.get(name))
        .map(it ->
            Programs.commandLine(it.apply(environment), AdaptorArguments.VARIABLES, environment));
  }

  static CommandLine commandLine(Map<String, String> environment) {
    return Programs.commandLine(
        new L2AdaptorProgram(environment), AdaptorArguments.VARIABLES, environment);
  }

  @Override
  public Integer call() throws InterruptedException {
    AdaptorSettings settings = settings();
    service.begin();
    Optional<Checkpoint> checkpoint = Optional.ofNullable(arguments.checkpoint);
    try (Adaptor adaptor =
        Programs.expecting(() -> Adaptor.startWhenReachable(settings, checkpoint))) {
      Programs.closeAtExit(adaptor);
      new CountDownLatch(1).await();
      return 0;
    }
  }

  AdaptorSettings settings() {
    return new AdaptorSettings(
        arguments.host,
        arguments.port,
        arguments.trustedProxies,
        arguments.sequencers,
        arguments.token(environment),
        Optional.ofNullable(arguments.genesis),
        arguments.rollup,
        Optional.ofNullable(arguments.namespace),
        arguments.storageDirectory(),
        writer(),
        l1.key(),
        l1.providers(),
        Optional.ofNullable(arguments.contract),
        arguments.interval,
        Optional.ofNullable(arguments.firstHeight),
        opening.terms(l1.key().map(EthereumKey::address).orElse(EthereumAddress.ZERO)),
        Optional.ofNullable(arguments.stakeTable).map(this::table));
  }

  private TableSettings table(EthereumAddress address) {
    if (l1.providers().isEmpty()) {
      throw new ProgramException("--stake-table requires --l1-provider, the JSON-RPC URL of L1");
    }
    return new TableSettings(address, arguments.reach.get(), arguments.interval);
  }

  private Optional<WriterSettings> writer() {
    if (arguments.contract == null || l1.key().isEmpty()) {
      return Optional.empty();
    }
    if (l1.providers().isEmpty()) {
      throw new ProgramException(
          "writing to --rollup-address requires --l1-provider; to follow the rollup without"
              + " writing, omit --sequencer-mnemonic");
    }
    return Optional.of(
        new WriterSettings(
            arguments.contract,
            arguments.interval,
            L1Arguments.TIMEOUT,
            arguments.gas.gasPerDay(),
            arguments.gas.maxGasPrice(),
            Objects.requireNonNullElse(arguments.maxStateAge, arguments.interval.multipliedBy(5)),
            Optional.ofNullable(arguments.inbox)));
  }
}
