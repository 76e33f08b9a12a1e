package io.hotshot4j.server.internal.program;

import io.hotshot4j.program.internal.cli.Converters;
import io.hotshot4j.program.internal.commands.NodeUrl;
import io.hotshot4j.program.internal.commands.StateProgram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Prints the digest of the events that a running node has emitted. */
@Command(
    name = "${bundle:program} event-digest",
    description =
        "Prints a digest of your running node's events in a range of blocks. All nodes must print"
            + " the same line before the members approve state rules 4.")
final class EventDigestProgram extends StateProgram {
  @Parameters(
      index = "0",
      paramLabel = "FROM",
      converter = Converters.Height.class,
      description = "The first height.")
  private long from;

  @Parameters(
      index = "1",
      paramLabel = "TO",
      converter = Converters.Height.class,
      description = "The last height.")
  private long to;

  @Mixin private NodeUrl url = new NodeUrl();

  @Override
  protected void run() {
    String digest = url.node(names()).text("event-digest/" + from + "/" + to);
    say("heights " + from + " to " + to + " have " + digest);
  }
}
