package io.hotshot4j.program.internal.recovery;

import io.hotshot4j.program.internal.recovery.NodeReport.Plan;
import java.nio.file.Path;

/**
 * Builds the shell commands that {@code recover} prints for the operator. None deletes a file.
 *
 * @param run the arguments that start a node and precede its data directory
 * @param home the absolute path of the data directory
 * @param key the absolute path of the key file
 * @param asOwner the prefix that runs a command as the owner of {@code home}, or "" if none is
 *     needed
 */
record Steps(String program, String run, Path home, Path key, String asOwner) {
  String start(String options) {
    return line(
        "%s %s %s %s $OPTIONS %s".formatted(asOwner, program, run, quote(home), options).strip());
  }

  /**
   * Returns the commands that discard the safety record, after some rejoins, and start the node.
   */
  String rejoin(int earlier, String options) {
    return prepare("rejoin", earlier == 0 ? "" : "--again " + (earlier + 1L)) + start(options);
  }

  /** Returns the commands that have the node take part in a recovery, and start it. */
  String recover(Plan plan) {
    return prepare("recover-from", arguments(plan)) + start("");
  }

  private String prepare(String command, String arguments) {
    return line("%s %s %s %s %s"
            .formatted(asOwner, program, command, quote(home), arguments)
            .strip())
        .stripTrailing();
  }

  /** Returns what follows the data directory in {@code recover-from}. */
  static String arguments(Plan plan) {
    return plan.block()
        + (plan.fromBackups() ? " --backups" : "")
        + (plan.absent().isEmpty() ? "" : " --without " + String.join(",", plan.absent()));
  }

  /**
   * Returns the shell command that moves everything in the data directory but the key and the
   * genesis to a new hidden subdirectory, which the node ignores. It is a subdirectory because a
   * service's user may not be able to write elsewhere.
   */
  String clear() {
    return aside("");
  }

  /**
   * Returns the command that moves the state aside and restores a backup. The key is moved aside
   * too during the restore, so that the backup may be any node's.
   */
  String restore() {
    return aside(" && %s restore \"$BACKUP\" %s".formatted(program, quote(home)));
  }

  /** Returns the command that renames a file in the data directory, so that the node ignores it. */
  String hide(String name) {
    return line("mv %1$s/%2$s %1$s/.old.%2$s".formatted(quote(home), name));
  }

  /**
   * Returns a shell command that moves the data directory's files aside, runs {@code meanwhile} and
   * copies the key back. If root runs it, it then gives the new files to the directory's owner.
   */
  private String aside(String meanwhile) {
    String keyBack =
        key.startsWith(home)
            ? "; cp -RPp \"$old\"/%s %s/"
                .formatted(quote(home.relativize(key).getName(0)), quote(home))
            : "";
    return line(
        ("old=$(mktemp -d %1$s/.old.XXXXXX) && { find %1$s/ -mindepth 1 -maxdepth 1 ! -name '.old.*' ! -name genesis.json ! -name lost+found -exec mv {} \"$old\" \\;%2$s%3$s;"
                + " [ \"$(id -u)\" != 0 ] || [ -O %1$s/ ] || chown -hR \"$(ls -nd %1$s/ | awk '{print $3 \":\" $4}')\" %1$s/; }")
            .formatted(quote(home), meanwhile, keyBack));
  }

  String export() {
    return line("%s export %s \"$ARCHIVE\"".formatted(program, quote(home)));
  }

  private static String line(String command) {
    return "\n    " + command + "\n";
  }

  private static String quote(Path path) {
    String text = path.toString();
    return text.matches("[\\w/.+-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
