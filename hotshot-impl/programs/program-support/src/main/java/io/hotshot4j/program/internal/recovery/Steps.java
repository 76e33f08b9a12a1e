package io.hotshot4j.program.internal.recovery;

import io.hotshot4j.program.internal.recovery.NodeReport.Plan;
import java.nio.file.Path;

/**
 * The shell commands of a recovery. None deletes a file.
 *
 * @param run the words that start a node, up to its directory
 * @param home an absolute path
 * @param key an absolute path
 * @param asOwner the words that run a command as the owner of the home, or none if it is this user
 */
record Steps(String program, String run, Path home, Path key, String asOwner) {
  String start(String options) {
    return line(
        "%s %s %s %s $OPTIONS %s".formatted(asOwner, program, run, quote(home), options).strip());
  }

  String start(Plan plan) {
    return start(options(plan));
  }

  static String options(Plan plan) {
    return (plan.fromBackups() ? "--recover-from-backups " : "--recover-from ")
        + plan.block()
        + (plan.absent().isEmpty() ? "" : " --recover-without " + String.join(",", plan.absent()));
  }

  /**
   * Returns the command that moves everything but the key and the genesis to a new hidden
   * directory, which the node ignores. That is inside the home, because a service's user may not
   * write beside it.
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

  /** Renames a file of the home, so that the node ignores it. */
  String hide(String name) {
    return line("mv %1$s/%2$s %1$s/.old.%2$s".formatted(quote(home), name));
  }

  /**
   * Returns a command that moves the home's files aside, runs {@code meanwhile} and copies the key
   * back. If root runs it, it then gives the new files to the owner of the home.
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
