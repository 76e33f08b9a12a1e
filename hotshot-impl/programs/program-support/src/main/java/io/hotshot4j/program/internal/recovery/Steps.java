package io.hotshot4j.program.internal.recovery;

import io.hotshot4j.program.internal.recovery.NodeReport.Plan;
import java.nio.file.Path;

/**
 * The shell commands of a recovery. None deletes a file.
 *
 * @param run the words that start a node, up to its directory
 * @param home an absolute path
 * @param key an absolute path
 */
record Steps(String program, String run, Path home, Path key) {
  String start(String options) {
    return line("%s %s %s $OPTIONS %s".formatted(program, run, quote(home), options).strip());
  }

  String start(Plan plan) {
    return start(options(plan));
  }

  static String options(Plan plan) {
    return (plan.fromBackups() ? "--recover-from-backups " : "--recover-from ")
        + plan.block()
        + (plan.absent().isEmpty() ? "" : " --recover-without " + String.join(",", plan.absent()));
  }

  /** Moves everything but the key and the genesis to a new directory beside the home. */
  String clear() {
    return aside("");
  }

  /** The key is away meanwhile, so that the backup may be any node's. */
  String restore() {
    return aside(" && %s restore \"$BACKUP\" %s".formatted(program, quote(home)));
  }

  private String aside(String meanwhile) {
    String keyBack =
        key.startsWith(home)
            ? "; cp -RPp \"$old\"/%s %s/"
                .formatted(quote(home.relativize(key).getName(0)), quote(home))
            : "";
    return line(
        "old=$(mktemp -d %1$s-old.XXXXXX) && { find %1$s/ -mindepth 1 -maxdepth 1 ! -name genesis.json ! -name lost+found -exec mv {} \"$old\" \\;%2$s%3$s; }"
            .formatted(quote(home), meanwhile, keyBack));
  }

  String export() {
    return line("%s export %s chain.export".formatted(program, quote(home)));
  }

  private static String line(String command) {
    return "\n    " + command + "\n";
  }

  private static String quote(Path path) {
    String text = path.toString();
    return text.matches("[\\w/.+-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
