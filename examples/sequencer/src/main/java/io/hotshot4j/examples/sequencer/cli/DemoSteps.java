package io.hotshot4j.examples.sequencer.cli;

import io.hotshot4j.examples.common.ProgramException;
import io.hotshot4j.examples.common.cli.Programs;
import io.hotshot4j.examples.sequencer.demo.Demo;
import io.hotshot4j.examples.sequencer.demo.DemoException;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** Code shared by the demo programs. */
public final class DemoSteps {
  private DemoSteps() {}

  /** An action on a demo. */
  public interface Step {
    /** Runs the action, given the launchers' directory and the state directory. */
    void run(Demo demo, Path bin, Path state);
  }

  /** Runs a step, reports its failure to the user, and returns the exit code. */
  public static int run(@Nullable CommandSpec program, Step step) {
    Path bin = Path.of(System.getProperty("hotshot4j.bin", "examples/bin"));
    Path state = Programs.stateRoot();
    try {
      step.run(
          new Demo(bin, state, Objects.requireNonNull(program).commandLine().getOut()), bin, state);
      return 0;
    } catch (DemoException e) {
      throw new ProgramException(String.valueOf(e.getMessage()), e);
    }
  }

  /** Starts a demo and, unless it is to stay in the background, runs until the program ends. */
  public static int start(@Nullable CommandSpec program, boolean background, Step start) {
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
