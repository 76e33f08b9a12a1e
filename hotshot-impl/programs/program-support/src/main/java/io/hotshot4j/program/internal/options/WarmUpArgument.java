package io.hotshot4j.program.internal.options;

import io.hotshot4j.program.internal.cli.Converters;
import picocli.CommandLine.Option;

/** The option that turns a node's warm-up off. */
public final class WarmUpArgument {
  @Option(
      names = "--warm-up",
      defaultValue = "true",
      arity = "1",
      paramLabel = "BOOLEAN",
      converter = Converters.YesNo.class,
      description =
          "Whether to use idle time in the first minutes to have the JVM compile the node's code,"
              + " which lowers latency at light loads: true or false. [default: true]")
  private boolean isOn = true;

  /** Returns the option's value. */
  public boolean isOn() {
    return isOn;
  }
}
