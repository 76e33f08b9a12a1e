package io.hotshot4j.server.internal.program;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.program.internal.cli.HelpText;
import io.hotshot4j.program.internal.cli.Program;
import io.hotshot4j.program.internal.cli.Programs;
import io.hotshot4j.program.internal.cli.ServiceArguments;
import io.hotshot4j.program.internal.options.OptionGroups;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;

/** Runs one node until it is told to stop. */
@Command(
    name = "${bundle:program} run",
    sortOptions = false,
    usageHelpAutoWidth = true,
    description =
        RunProgram.DESCRIPTION + " At least one node needs a payer, or the bridge never opens.")
final class RunProgram extends Program {
  static final String DESCRIPTION =
      "Runs a node, with its state in SQLite. An option overrides its environment variable. The"
          + " founders of a new network first need '${bundle:program} mark-new-key'.";

  /**
   * The help texts, by option name, that replace those of options shared with the sequencer
   * program, whose wording would be wrong for a rollup.
   */
  static final Map<String, String> DESCRIPTIONS =
      Map.of(
          "--peers",
              "Mesh addresses of other nodes; the list may include this one. The remaining addresses"
                  + " are learnt from them. [default: those of the previous run]",
          "--peer-host",
              "Address that the mesh listens on; 0.0.0.0 for all interfaces. [default: the interface that reaches --peers]",
          "--page-origins",
              "Other origins whose web pages may read the API, such as https://app.example, or '*' for"
                  + " all. [default: only the node's own origin]");

  private final Definition rollup;

  @Mixin private RunArguments arguments = new RunArguments();
  @Mixin private ServiceArguments service = new ServiceArguments();

  private RunProgram(Definition rollup) {
    this.rollup = rollup;
  }

  static CommandLine commandLine(Definition rollup, Map<String, String> environment) {
    CommandSpec spec = CommandSpec.forAnnotatedObject(new RunProgram(rollup));
    new HelpText(DESCRIPTIONS, Set.of()).applyTo(spec);
    Map<String, String> variables =
        ServiceArguments.variables(Definition.PREFIX, new RunArguments(), Map.of());
    return OptionGroups.apply(Programs.commandLine(spec, rollup.names(), variables, environment));
  }

  @Override
  public Integer call() {
    service.begin();
    RollupNode node = start(arguments.warmUp.isOn());
    ClassArchive.requested().ifPresent(it -> it.makeWhen(() -> node.state().readiness().isReady()));
    return Programs.runUntil(node.state().ended(), node);
  }

  RollupNode start() {
    return start(false);
  }

  private RollupNode start(boolean warmsUp) {
    return Programs.expecting(
        () -> new RollupNode(rollup, arguments, this, warmsUp),
        HotShotException.class,
        NodeException.class);
  }
}
