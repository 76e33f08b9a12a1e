package io.hotshot4j.program.internal.commands;

import io.hotshot4j.api.types.BlockLimits;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.cli.ProgramNames;
import io.hotshot4j.program.internal.members.ChangeText;
import io.hotshot4j.program.internal.members.MembersStatus;
import io.hotshot4j.support.internal.text.TextFileDecoder;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tracks a submitted membership change by polling a node's status, and submits the change again if
 * the node has lost it.
 */
public final class ChangeProgress {
  /**
   * The progress of a membership change. The text says what the change waits for or, once it is
   * done, what its effect was.
   */
  public record Step(boolean isDone, String text) {}

  private final MembersNode node;
  private final Change change;
  private final String hash;
  private final String statusCommand;

  public ChangeProgress(MembersNode node, Change change, ProgramNames names) {
    this.node = node;
    this.change = change;
    this.hash = change.hash().toString();
    this.statusCommand = names.command("members status");
  }

  /**
   * Polls the node and returns the membership change's progress, after submitting it again if the
   * node has lost it. Throws if the change can no longer take effect.
   */
  public Step next() {
    try {
      MembersStatus status = node.status();
      try {
        return stepOrSubmit(status);
      } catch (ProgramException e) {
        // Check again: a block may have included the change between the two requests.
        return step(node.status()).orElseThrow(() -> e);
      }
    } catch (MembersNode.UnavailableException e) {
      return waiting(e.getMessage() + "; trying again");
    }
  }

  private Step stepOrSubmit(MembersStatus status) {
    Optional<Step> step = step(status);
    if (step.isEmpty()) {
      node.submit(change);
    }
    return step.orElseGet(() -> waiting("the node had lost the change; submitted it again"));
  }

  /**
   * Returns the membership change's progress according to a node's status, or empty if that node
   * does not know the change.
   */
  private Optional<Step> step(MembersStatus status) {
    if (!status.genesis().equals(change.domain().genesis().toString())) {
      return Optional.empty();
    }
    if (status.epoch() > change.epoch().value()) {
      return Optional.of(ended(status));
    }
    if (hash.equals(status.lastChange())) {
      return Optional.of(
          change.isWithdrawal()
              ? new Step(
                  true,
                  "the change is cancelled: epoch %s keeps its members, and all earlier change files are refused from now on"
                      .formatted(change.epoch()))
              : unlessStale(status, waiting(due(status.due()))));
    }
    return Optional.ofNullable(status.held())
        .filter(held -> held.hash().equals(hash))
        .map(_ ->
            unlessStale(
                status, waiting("waiting for the node's turn to put the change into a block")));
  }

  /**
   * Returns {@code waiting} if the node is up to date. Otherwise returns a warning, because the
   * node cannot tell what the membership change waits for.
   */
  private static Step unlessStale(MembersStatus status, Step waiting) {
    return status.node().upToDate()
        ? waiting
        : waiting(
            "the node has the change, but may be out of date, because %s. If this lasts, submit it to another member"
                .formatted(status.node().staleReason()));
  }

  private String due(MembersStatus.@Nullable Due due) {
    if (due != null && due.heldBack() != null) {
      return "the change is held back: " + due.heldBack();
    }
    List<String> awaited = due == null ? List.of() : due.awaited(change.current());
    Long ends = due == null ? null : due.patienceEndsMillis();
    return awaited.isEmpty()
        ? "the change is due; waiting for the last block of the epoch"
        : "the change is due; waiting for these members to be ready: "
            + TextFileDecoder.some(awaited)
            + (ends == null ? "" : "; a quorum is enough from " + ChangeText.time(ends))
            + (change.limits().isPresent()
                ? ". A raise needs all of them; %s on a member says why it is not ready"
                    .formatted(statusCommand)
                : ". If this lasts, check that a node runs with each key, and its /readyz");
  }

  private Step ended(MembersStatus status) {
    Epoch next = change.epoch().next();
    String height = status.epoch() == next.value() ? " at height " + status.firstHeight() : "";
    if (change.limits().isPresent()) {
      BlockLimits limits = node.limits(status);
      if (!limits.covers(change.limits().get())) {
        throw new ProgramException(
            "epoch %s ended before the limits were raised: see %s, and propose again"
                .formatted(change.epoch(), statusCommand));
      }
      return new Step(
          true, "epoch %s has begun%s, with limits of %s".formatted(next, height, limits));
    }
    Roster roster = node.roster(next.value());
    if (!roster.equals(change.next())) {
      throw new ProgramException(
          "epoch %s ended with other members before this change took effect: see %s, and propose again"
              .formatted(change.epoch(), statusCommand));
    }
    List<PublicKey> left =
        change.current().members().stream()
            .map(Member::key)
            .filter(key -> roster.committee().indexOf(key).isEmpty())
            .toList();
    String advice =
        "\nkeep the nodes of removed members running until %s on each says that it may leave: "
            .formatted(statusCommand);
    return new Step(
        true,
        "epoch %s has begun%s: %s%s"
            .formatted(
                next,
                height,
                roster.committee(),
                left.isEmpty() ? "" : advice + TextFileDecoder.some(left)));
  }

  private static Step waiting(String text) {
    return new Step(false, text);
  }
}
