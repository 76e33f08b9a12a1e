package io.hotshot4j.server.internal.program;

import io.hotshot4j.server.internal.cli.HelpText;
import io.hotshot4j.server.internal.cli.Program;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import picocli.CommandLine;

/**
 * Commands are written with the names of the sequencer and its variables, which scripts depend on.
 * This gives them those of a rollup's program.
 */
record Wording(String name) {
  static final String PREFIX = "ROLLUP_";

  private static final Map<String, String> PREFIXES =
      Map.of(
          "ESPRESSO_SEQUENCER_",
          PREFIX,
          "ESPRESSO_KEYGEN_",
          PREFIX + "KEY_",
          "ESPRESSO_STAKE_",
          PREFIX + "STAKE_");

  private static final Map<String, String> DESCRIPTIONS =
      Map.of(
          "--node",
          "Operators' port of a node that you trust, for the members of epochs after the first.");

  private static final Map<String, String> PHRASES =
      Map.of(
          "HTTP API of a node,", "URL of a node's --operator-port,",
          "the HTTP API of a sequencer that can change members: check --url, or upgrade that node",
              "the operators' port of a node: start the node with --operator-port, and use that in --url",
          "--port of a sequencer, not of the CDN server", "--operator-port of a node");

  /** Returns the environment under the names that the commands read, without a sequencer's own. */
  static Map<String, String> forSharedCommands(Map<String, String> environment) {
    Map<String, String> shared = new HashMap<>(environment);
    shared.keySet().removeIf(variable -> variable.startsWith("ESPRESSO_"));
    PREFIXES.forEach(
        (theirs, ours) ->
            environment.forEach(
                (variable, value) -> {
                  if (variable.startsWith(ours)) {
                    shared.put(theirs + variable.substring(ours.length()), value);
                  }
                }));
    return shared;
  }

  /** Rewrites the name, help and messages of a command. */
  CommandLine adapt(CommandLine command) {
    command.<Program>getCommand().reword(this::message);
    return new HelpText(line -> command("^", message(line)), DESCRIPTIONS, Set.of()).adapt(command);
  }

  private String message(String text) {
    String result = text;
    for (Map<String, String> table : List.of(PHRASES, PREFIXES)) {
      for (Map.Entry<String, String> entry : table.entrySet()) {
        result = result.replace(entry.getKey(), entry.getValue());
      }
    }
    return command("(?<=')", result.replaceAll("\\b(a|[Tt]he) sequencer(?=[ .])", "$1 node"))
        .replaceFirst("^keygen:", name + " keys:");
  }

  /** Replaces the names of programs that follow a pattern. */
  private String command(String before, String text) {
    return Pattern.compile(before + "(sequencer|keygen|stake)(?= |$)")
        .matcher(text)
        .replaceAll(
            found ->
                switch (found.group(1)) {
                  case "keygen" -> name + " keys";
                  case "stake" -> name + " stakes";
                  default -> name;
                });
  }
}
