package io.hotshot4j.program.internal.commands;

import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.ChangeFile;
import io.hotshot4j.program.internal.members.ChangeText;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * The command {@code members show}, which prints a proposed membership change and its approvals
 * without signing it.
 */
@Command(
    name = "${bundle:program} members show",
    description =
        "Shows a change and the members that have approved it. Needs no key and no network, and"
            + " leaves the file as it is.")
final class ShowProgram extends StateProgram {
  @Parameters(
      paramLabel = "FILE",
      description = "Change file from '${bundle:program} members propose'.")
  private @Nullable Path file;

  @Override
  protected void run() {
    Path source = Objects.requireNonNull(file);
    Change change = ChangeFile.read(source);
    describe(change, this::say, this::tell);
    say(ChangeText.approvals(change, source));
    Set<PublicKey> missing = Set.copyOf(change.notApproving());
    for (Member member : change.current().members()) {
      say(
          "  %-12s %s"
              .formatted(
                  missing.contains(member.key()) ? "not approved" : "approved", member.key()));
    }
  }

  /**
   * Prints everything that a member signs by approving a membership change, and a warning if the
   * change has expired.
   */
  static void describe(Change change, Consumer<String> out, Consumer<String> warnings) {
    ChangeText.describe(change).forEach(out);
    if (change.expires().isBefore(Instant.now())) {
      warnings.accept(
          "warning: the change has expired by this machine's clock, so the network will refuse it");
    }
  }
}
