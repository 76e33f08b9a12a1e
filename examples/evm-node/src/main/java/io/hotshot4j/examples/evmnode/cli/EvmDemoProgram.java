package io.hotshot4j.examples.evmnode.cli;

import io.hotshot4j.examples.common.cli.Programs;
import io.hotshot4j.examples.common.cli.Version;
import io.hotshot4j.examples.evmnode.demo.EvmDemo;
import io.hotshot4j.examples.evmnode.demo.Workspace;
import io.hotshot4j.examples.sequencer.cli.DemoOptions;
import io.hotshot4j.examples.sequencer.cli.DemoSteps;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Starts, shows and stops the demo of an EVM chain. */
@Command(
    name = "demo --evm",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    versionProvider = Version.class,
    description =
        "Starts a new EVM chain of four members, each with its own EthereumJS client, in place of"
            + " the previous demo's chain. Wallets deploy and call a contract while a client and"
            + " a member are killed and restarted. Requires Node.js 20 or later.")
public final class EvmDemoProgram implements Callable<Integer> {
  /** The directory of the npm packages, under the state directory. */
  static final String TOOLS = "evm-tools";

  @Spec private @Nullable CommandSpec spec;

  @Option(
      names = "--evm",
      scope = CommandLine.ScopeType.INHERIT,
      description = "Select the EVM demo.")
  private boolean evm;

  @Option(names = "--background", description = "Return at the end, and leave the chain running.")
  private boolean background;

  @Mixin private DemoOptions options = new DemoOptions();

  EvmDemoProgram() {}

  /** Runs the program. */
  public static void main(String[] arguments) {
    System.exit(Programs.commandLine(new EvmDemoProgram(), Map.of(), Map.of()).execute(arguments));
  }

  @Override
  public Integer call() {
    return DemoSteps.run(
        spec,
        (demo, bin, state) -> {
          Workspace space =
              Workspace.prepare(
                  demo, bin, state.resolve(TOOLS), state.resolve("demo-evm"), options.port());
          if (!background) {
            Programs.closeAtExit(demo::stop);
          }
          demo.whole(() -> EvmDemo.up(space));
          if (background) {
            demo.say("stop the demo with: examples/demo down");
          } else {
            demo.watch();
          }
        });
  }
}
