package io.hotshot4j.examples.evmnode.cli;

import com.google.common.collect.ImmutableMap;
import io.hotshot4j.engine.EngineClient;
import io.hotshot4j.examples.evmnode.bridge.DepositProgram;
import io.hotshot4j.examples.evmnode.bridge.WithdrawProgram;
import io.hotshot4j.examples.evmnode.node.EngineExecution;
import io.hotshot4j.examples.evmnode.settlement.ProveProgram;
import io.hotshot4j.examples.evmnode.settlement.SettlementArguments;
import io.hotshot4j.examples.sequencer.cli.NodeProgram;
import io.hotshot4j.examples.sequencer.node.Sequencer;
import io.hotshot4j.examples.sequencer.node.SequencerSettings;
import io.hotshot4j.program.internal.cli.L1Arguments;
import io.hotshot4j.program.internal.cli.ProgramNames;
import io.hotshot4j.program.internal.cli.Programs;
import io.hotshot4j.program.internal.commands.MemberKey;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Runs one member of an EVM chain until it is told to stop. */
@Command(
    name = EvmNodeProgram.NAME,
    sortOptions = false,
    usageHelpAutoWidth = true,
    description =
        "Runs a node of an EVM chain, which drives an execution client through the Engine API."
            + " Wallets talk to that client. A new node needs --genesis, and --peers, --cdn-url or"
            + " --nats-url. An option overrides its environment variable.",
    footer = {
      "",
      "Commands, each with its own --help:",
      "  evm-node genesis ENTRY...   print the genesis of a new chain",
      "  evm-node fee-key FILE       export the key of a member's fee account",
      "  evm-node deploy             deploy the chain's contracts on L1",
      "  evm-node prove              prove an execution block's hash on L1",
      "  evm-node deposit AMOUNT     move ether from L1 to the chain",
      "  evm-node withdraw AMOUNT    move it back",
      "  evm-node members propose | show | approve | submit | status",
      "  evm-node mark-new-key | inspect | check | backup | restore | export | import",
      "  evm-node recover | rejoin | recover-from"
    })
public final class EvmNodeProgram extends NodeProgram {
  static final String NAME = "evm-node";

  /** The environment variables of {@code deploy} and {@code prove}. */
  private static final Map<String, String> L1_VARIABLES =
      ImmutableMap.<String, String>builder()
          .putAll(SettlementArguments.VARIABLES)
          .put("--genesis", "ESPRESSO_SEQUENCER_GENESIS")
          .put("--execution-blocks", "ESPRESSO_SEQUENCER_EXECUTION_BLOCKS")
          .put("--eth-url", NodeOptions.variable("--eth-url"))
          .put("--evm-genesis", NodeOptions.variable("--evm-genesis"))
          .buildOrThrow();

  private static final Map<String, String> GENESIS_VARIABLES =
      ImmutableMap.<String, String>builder()
          .putAll(NodeOptions.VARIABLES)
          .putAll(L1Arguments.VARIABLES)
          .buildOrThrow();

  /** Those of {@code deposit} and {@code withdraw}, whose {@code --bridge} is an address. */
  private static final Map<String, String> BRIDGE_VARIABLES =
      ImmutableMap.<String, String>builder()
          .putAll(L1_VARIABLES)
          .put("--bridge", "ESPRESSO_SEQUENCER_BRIDGE")
          .put("--account-key", "ESPRESSO_SEQUENCER_ACCOUNT_KEY")
          .buildOrThrow();

  @Mixin private ClientArguments client = new ClientArguments();
  @Mixin private ExecutionArguments blocks = new ExecutionArguments();
  @Mixin private SettlementArguments l1 = new SettlementArguments();

  private EvmNodeProgram() {}

  /** Runs the program. */
  public static void main(String[] arguments) {
    System.exit(run(List.of(arguments), System.getenv(), program -> program));
  }

  /**
   * Runs the command that the first argument names, or else the node.
   *
   * @param streams may redirect the output
   * @return the exit code
   */
  public static int run(
      List<String> arguments, Map<String, String> environment, UnaryOperator<CommandLine> streams) {
    Optional<CommandLine> own =
        arguments.stream().findFirst().flatMap(name -> command(name, environment));
    String[] rest = arguments.stream().skip(own.isPresent() ? 1 : 0).toArray(String[]::new);
    return NodeOptions.PROGRAM
        .runCommand(arguments, environment, streams)
        .orElseGet(
            () -> streams.apply(own.orElseGet(() -> commandLine(environment))).execute(rest));
  }

  /** Returns the command line of a command that a sequencer does not have. */
  static Optional<CommandLine> command(String name, Map<String, String> environment) {
    return switch (name) {
      case "genesis" ->
          Optional.of(Programs.commandLine(new GenesisProgram(), GENESIS_VARIABLES, environment));
      case "fee-key" ->
          Optional.of(
              Programs.commandLine(
                  new FeeKeyProgram(), MemberKey.variables(ProgramNames.SEQUENCER), environment));
      case "deploy" ->
          Optional.of(Programs.commandLine(new DeployProgram(), L1_VARIABLES, environment));
      case "prove" ->
          Optional.of(Programs.commandLine(new ProveProgram(), L1_VARIABLES, environment));
      case "deposit" ->
          Optional.of(Programs.commandLine(new DepositProgram(), BRIDGE_VARIABLES, environment));
      case "withdraw" ->
          Optional.of(Programs.commandLine(new WithdrawProgram(), BRIDGE_VARIABLES, environment));
      default -> Optional.empty();
    };
  }

  /** Returns the command line that runs the node. */
  static CommandLine commandLine(Map<String, String> environment) {
    return NodeOptions.PROGRAM.commandLine(new EvmNodeProgram(), environment);
  }

  /**
   * Starts a node in this process, which the caller must close. It leaves the log as it is.
   *
   * @param arguments the node's options
   * @throws RuntimeException with a message for the operator if the node cannot start
   */
  public static Sequencer start(List<String> arguments) {
    CommandLine program = commandLine(Map.of());
    program.parseArgs(arguments.toArray(String[]::new));
    return start(program);
  }

  /** Starts the node of a command line that has been parsed. */
  static Sequencer start(CommandLine program) {
    return program.<EvmNodeProgram>getCommand().start(_ -> {}, false);
  }

  @Override
  protected List<URI> l1Providers() {
    return l1Inbox().isPresent() || l1.hasLightClient() ? l1.providers() : List.of();
  }

  @Override
  public Integer call() {
    return runUntilEnd(() -> start(this::prepare, warmsUp()));
  }

  private Sequencer start(Consumer<SequencerSettings> preparation, boolean warmsUp) {
    NodeOptions.PROGRAM.requireNoRefusedOption(program());
    SequencerSettings settings = settings();
    var execution = blocks.get();
    // A provider in the environment may be meant for other commands.
    l1.check(
        l1Inbox().isPresent() || !program().getParseResult().hasMatchedOption("--l1-provider"));
    EngineClient.Builder engine = client.builder();
    preparation.accept(settings);
    EngineExecution executor =
        new EngineExecution(blocks.connect(engine), blocks.eth(), execution, l1);
    if (settings.l1().isPresent()) {
      executor.addTo(settings.l1().get(), stakeTable(), blocks.funding());
      Optional.ofNullable(blocks.bridgeEpoch).ifPresent(settings.l1().get()::trustedEpoch);
    }
    return Sequencer.start(settings, Optional.of(executor), warmsUp);
  }
}
