package io.hotshot4j.program.internal.options;

import io.hotshot4j.program.internal.cli.Converters;
import picocli.CommandLine.Option;

/**
 * The {@code --warm-up} option, which says whether a node uses idle time after it starts to have
 * the JVM compile its code.
 */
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

  /** Returns whether the node should warm up the JVM's JIT compiler after it starts. */
  public boolean isOn() {
    return isOn;
  }
}
