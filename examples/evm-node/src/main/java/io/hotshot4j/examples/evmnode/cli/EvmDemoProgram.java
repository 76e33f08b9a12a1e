package io.hotshot4j.examples.evmnode.cli;

import io.hotshot4j.examples.common.cli.Converters;
import io.hotshot4j.examples.common.cli.Programs;
import io.hotshot4j.examples.common.cli.Version;
import io.hotshot4j.examples.evmnode.demo.EvmDemo;
import io.hotshot4j.examples.evmnode.demo.Workspace;
import io.hotshot4j.examples.sequencer.cli.DemoSteps;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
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

  @Option(
      names = "--port",
      paramLabel = "PORT",
      converter = Converters.Port.class,
      description =
          "First of 20 consecutive ports. [default: 20000, or 20100, 20200 ... if a port is in use]")
  private @Nullable Integer port;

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
                  demo,
                  bin,
                  state.resolve(TOOLS),
                  state.resolve("demo-evm"),
                  Optional.ofNullable(port));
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

  @Command(name = "status", description = "Lists the demo's processes.")
  int status() {
    return DemoSteps.run(spec, (demo, bin, state) -> demo.status());
  }

  @Command(name = "down", description = "Stops only the processes that the demo started.")
  int down() {
    return DemoSteps.run(spec, (demo, bin, state) -> demo.down());
  }
}
