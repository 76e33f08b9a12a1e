package io.hotshot4j.examples.l2adaptor.cli;

import io.hotshot4j.examples.l2adaptor.demo.FullDemo;
import io.hotshot4j.examples.sequencer.cli.DemoOptions;
import io.hotshot4j.examples.sequencer.cli.DemoSteps;
import io.hotshot4j.program.internal.cli.LogLevel;
import io.hotshot4j.program.internal.cli.Program;
import io.hotshot4j.program.internal.cli.Programs;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Starts, shows and stops the demo of the whole architecture. */
@Command(
    name = "demo --full",
    sortOptions = false,
    description =
        "Starts an L1, members from an open stake table with a DA committee, and a JVM rollup"
            + " with the adaptor inside. Under load, a staker joins, a DA member is killed, a"
            + " transaction is forced through L1, and members prune. A contract then verifies a"
            + " transaction, and a second rollup node reaches the same state. Each run starts a new"
            + " network. Requires Node.js 26 or later.")
public final class FullDemoProgram extends Program {
  @Option(names = "--full", required = true, description = "Run this demo.")
  private boolean full;

  @Option(
      names = "--background",
      description = "Return after the last step, and leave the processes running.")
  private boolean background;

  @Mixin private DemoOptions options = new DemoOptions();

  private FullDemoProgram() {}

  /** Runs the program. */
  public static void main(String[] arguments) {
    System.exit(
        Programs.commandLine(new FullDemoProgram(), Map.of(), System.getenv()).execute(arguments));
  }

  @Override
  public Integer call() {
    LogLevel.WARN.apply();
    return DemoSteps.run(
        program(),
        (demo, bin, state) -> {
          if (!background) {
            Programs.closeAtExit(demo::stop);
          }
          FullDemo.up(demo, bin, state, state.resolve("tools"), options.port());
          if (!background) {
            demo.watch();
          }
        });
  }
}
