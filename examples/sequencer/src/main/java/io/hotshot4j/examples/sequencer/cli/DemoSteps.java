package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.examples.sequencer.demo.Demo;
import io.hotshot4j.program.internal.cli.Installation;
import io.hotshot4j.program.internal.cli.Programs;
import java.nio.file.Path;
import picocli.CommandLine;

/** Code shared by the demo programs. */
public final class DemoSteps {
  private DemoSteps() {}

  /** An action on a demo. */
  public interface Step {
    /** Runs the action, given the directory of the launch scripts and the data directory. */
    void run(Demo demo, Path bin, Path state);
  }

  /** Runs a step and returns the exit code. */
  public static int run(CommandLine program, Step step) {
    Path bin = Installation.launchers();
    Path state = Installation.demoState();
    Demo demo = new Demo(bin, state, program.getOut());
    step.run(demo, bin, state);
    return 0;
  }

  /** Starts a demo and, unless it is to stay in the background, runs until the program ends. */
  public static int start(CommandLine program, boolean background, Step start) {
    return run(
        program,
        (demo, bin, state) -> {
          if (!background) {
            Programs.closeAtExit(demo::stop);
          }
          start.run(demo, bin, state);
          if (!background) {
            demo.follow();
          }
        });
  }
}
