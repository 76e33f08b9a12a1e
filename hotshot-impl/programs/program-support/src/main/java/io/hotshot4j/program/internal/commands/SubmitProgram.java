package io.hotshot4j.program.internal.commands;

import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.ChangeFile;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.Durations;
import io.hotshot4j.program.internal.options.NodeConverters;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command {@code members submit}, which sends an approved membership change to a node and waits
 * until it has taken effect.
 */
@Command(
    name = "${bundle:program} members submit",
    sortOptions = false,
    description =
        "Hands an approved change to a current member and waits until the new epoch has begun."
            + " Hands it in again if that node restarts. Stopping this command does not cancel"
            + " the change, and it is safe to run it again.")
final class SubmitProgram extends StateProgram {
  /**
   * The minimum time before a progress line with new text is printed. The same text is printed
   * again only after {@code REPEAT}.
   */
  private static final Duration NEWS = Duration.ofSeconds(2);

  private static final Duration REPEAT = Duration.ofSeconds(15);

  @Parameters(
      paramLabel = "FILE",
      arity = "1..*",
      description = "Change file with approvals. The approvals of several copies are merged.")
  private List<Path> files = new ArrayList<>();

  @Mixin private NodeUrl url = new NodeUrl();

  @Option(
      names = "--timeout",
      paramLabel = "DURATION",
      converter = NodeConverters.Lifetime.class,
      description = "Stop waiting after this long, with exit code 1. [default: no limit]")
  private @Nullable Duration timeout;

  @Override
  protected void run() {
    Change change = merged();
    MembersNode node = url.node(names());
    ChangeProgress progress = new ChangeProgress(node, change, names());
    node.submit(change); // Unlike later attempts, this one is not retried.
    long begun = System.nanoTime();
    long toldAt = begun;
    String told = "";
    while (true) {
      ChangeProgress.Step step = progress.next();
      if (step.isDone()) {
        step.text().lines().forEach(this::say);
        return;
      }
      long now = System.nanoTime();
      if (timeout != null && now - begun > timeout.toNanos()) {
        throw new ProgramException(
            "stopped waiting after %s, but the change may still take effect: %s"
                .formatted(Durations.format(timeout), step.text()));
      }
      if (told.isEmpty() || now - toldAt > (step.text().equals(told) ? REPEAT : NEWS).toNanos()) {
        told = step.text();
        toldAt = now;
        tell("[%d s] %s".formatted(Duration.ofNanos(now - begun).toSeconds(), told));
      }
      MembersNode.pause("interrupted; the change may still take effect");
    }
  }

  private Change merged() {
    Change change = ChangeFile.read(files.getFirst());
    for (Path file : files.subList(1, files.size())) {
      Change copy = ChangeFile.read(file);
      if (!copy.isCopyOf(change)) {
        throw new ProgramException(
            "%s and %s are different changes: all members must approve copies of one proposal"
                .formatted(files.getFirst(), file));
      }
      change = change.merge(copy);
    }
    return change;
  }
}
