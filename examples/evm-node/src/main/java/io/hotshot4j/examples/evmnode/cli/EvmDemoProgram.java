package io.hotshot4j.examples.evmnode.cli;

import io.hotshot4j.examples.contracts.Tools;
import io.hotshot4j.examples.evmnode.demo.BridgeDemo;
import io.hotshot4j.examples.evmnode.demo.Chain;
import io.hotshot4j.examples.evmnode.demo.EvmDemo;
import io.hotshot4j.examples.evmnode.demo.Workspace;
import io.hotshot4j.examples.sequencer.cli.DemoOptions;
import io.hotshot4j.examples.sequencer.cli.DemoSteps;
import io.hotshot4j.examples.sequencer.demo.Demo;
import io.hotshot4j.program.internal.cli.Program;
import io.hotshot4j.program.internal.cli.Programs;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Starts, shows and stops the demo of an EVM chain. */
@Command(
    name = "demo --evm",
    sortOptions = false,
    description =
        "Starts a new EVM chain of four members, each with its own EthereumJS client, in place of"
            + " the previous demo's chain. Wallets deploy and call a contract while a client and"
            + " a member are killed and restarted. Requires Node.js 26 or later.")
public final class EvmDemoProgram extends Program {
  /** The directory of the npm packages, under the data directory. */
  public static final String TOOLS = "evm-tools";

  @Option(
      names = "--evm",
      scope = CommandLine.ScopeType.INHERIT,
      description = "Select the EVM demo.")
  private boolean evm;

  @Option(
      names = "--bridge",
      scope = CommandLine.ScopeType.INHERIT,
      description =
          "Start without coins and with an L1 instead. Users deposit, transfer and withdraw ether.")
  private boolean bridge;

  @Option(names = "--background", description = "Return at the end, and leave the chain running.")
  private boolean background;

  @Mixin private DemoOptions options = new DemoOptions();

  EvmDemoProgram() {}

  /** Runs the program. */
  public static void main(String[] arguments) {
    System.exit(
        Programs.commandLine(new EvmDemoProgram(), Map.of(), System.getenv()).execute(arguments));
  }

  /** Runs a command of {@code evm-node} in this process, and returns its exit code. */
  public static int evmNode(
      List<String> arguments, Consumer<String> results, Consumer<String> messages) {
    return EvmNodeProgram.run(
        arguments,
        Map.of(),
        program -> program.setOut(Lines.to(results)).setErr(Lines.to(messages)));
  }

  @Override
  public Integer call() {
    return DemoSteps.run(
        program(),
        (demo, bin, state) -> {
          Workspace space =
              Workspace.prepare(
                  demo, bin, state.resolve(TOOLS), state.resolve("demo-evm"), options.port());
          if (!background) {
            Programs.closeAtExit(demo::stop);
          }
          if (bridge) {
            demo.say("installing anvil (first run only) ...");
            Path anvil = Demo.attempt(() -> Tools.anvil(state.resolve("tools")));
            demo.whole(
                () -> new BridgeDemo(space, Chain.FOUNDERS, EvmDemoProgram::evmNode).up(anvil));
          } else {
            demo.whole(() -> EvmDemo.up(space));
          }
          if (background) {
            demo.say("stop the demo with: examples/demo down");
          } else {
            demo.watch();
          }
        });
  }
}
