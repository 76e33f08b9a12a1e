package io.hotshot4j.program.internal.commands;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.node.members.Roster;
import io.hotshot4j.program.internal.ProgramException;
import io.hotshot4j.program.internal.members.ChangeText;
import io.hotshot4j.program.internal.members.MembersStatus;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * The command {@code members status}, which prints a network's members and the progress of any
 * pending membership change.
 */
@Command(
    name = "${bundle:program} members status",
    description =
        "Shows whether the node is up to date, the epoch, its limits, its members and which are unreachable, a"
            + " change that is due and who is not ready for it, and whether"
            + " the node may leave. GET /v0/members/status returns the same as JSON.",
    footer = {
      "",
      "Lines of the output:",
      "  up to date     Whether the node has caught up with a quorum, not counting",
      "                 rejoining members. After 'no', all lines may be outdated.",
      "  checkpoint     The last block of the previous epoch, for --checkpoint.",
      "  limits         The largest block that the epoch allows.",
      "  unreachable    Current and next members that this node cannot reach.",
      "  last number    The latest change in a block. Changes up to it are refused.",
      "  submitted      A change that only this node has.",
      "  change due     The change that is in a block and has not taken effect.",
      "  held back      Too few of the ready members can sign for L1.",
      "  patience ends  When this node stops waiting for all next members; a restart",
      "                 resets it. The epoch can end once a quorum stops waiting.",
      "  not ready      Members that are offline, catching up, rejoining or do not",
      "                 allow the version: check their /readyz. After a start, the",
      "                 node may need a minute to hear from all.",
      "  obstacle       Why this node is not ready, such as too little heap for new",
      "                 limits. For another member's reason, use its --url.",
      "  wrong key      An Ethereum key does not match its member's entry.",
      "  may leave      Whether you can stop this node permanently, or why not.",
      "  may destroy key  For a former member: whether L1 has finalized the current",
      "                 epoch, and the key holds no fees of an EVM chain. It is not in",
      "                 the JSON, but based on /v0/status/l1 and /v0/evm/fees."
    })
final class StatusProgram extends StateProgram {
  private static final Duration CATCH_UP = Duration.ofSeconds(2);

  @Mixin private NodeUrl url = new NodeUrl();

  @Override
  protected void run() {
    MembersNode node = url.node(names());
    MembersStatus status = node.upToDateStatus(CATCH_UP);
    MembersStatus.Node self = status.node();
    Roster roster = node.roster(status.members());
    Committee committee = roster.committee();
    line("up to date", self.upToDate() ? "yes" : "no: " + self.staleReason());
    if (!self.upToDate()) {
      say("  What follows is this node's own state. The network may have other members by now.");
    }
    line("genesis", status.genesis());
    line("epoch", status.epoch() + ", from height " + status.firstHeight());
    line(
        "protocol version",
        status.protocolVersion()
            + (status.supported() ? "" : ", which needs a newer release on this node"));
    line("checkpoint", Objects.requireNonNullElse(status.checkpoint(), "none; no epoch has ended"));
    line("limits", node.limits(status).toString());
    line(
        "members",
        "%d, stake %d, quorum %d, faults tolerated: %d"
            .formatted(
                committee.size(),
                committee.totalStake(),
                committee.quorum(),
                roster.toleratedFaults()));
    roster.seats().forEach(seat -> say("  " + ChangeText.seat(seat)));
    keys("unreachable", self.unreachable());
    line("last number", String.valueOf(status.lastNumber()));
    MembersStatus.Held held = status.held();
    if (held != null) {
      line("submitted", "change " + held.number() + ", not in a block yet");
    }
    MembersStatus.Due due = status.due();
    if (due == null) {
      line("change due", "none");
    } else {
      describe(due, committee, node);
    }
    String role = self.member() ? ", a member" : ", an observer";
    line("this node", self.key() + role + (self.upToDate() ? "" : " as far as it knows"));
    Optional.ofNullable(self.keyProblem()).ifPresent(why -> line("wrong key", why));
    line("may leave", self.mayLeave() ? "yes" : "no: " + String.join("; ", self.neededFor()));
    if (!self.member()) {
      line(
          "may destroy key",
          heldFees(node).orElseGet(() -> mayDestroyKey(status, node.settledHeight())));
    }
  }

  /** Returns the text that withholds a key because its account has coins, or may have some. */
  private static Optional<String> heldFees(MembersNode node) {
    try {
      return node.feeAccount()
          .filter(account -> account.path("spendable").asBoolean(true))
          .map(account ->
              "no: its account %s holds %s wei in fees. Export the account's key with 'evm-node fee-key', and move them"
                  .formatted(
                      account.path("address").asString("?"), account.path("wei").asString("?")));
    } catch (ProgramException e) {
      return Optional.of("no: cannot check whether it holds fees: " + e.getMessage());
    }
  }

  /**
   * Returns the text that says whether a former member's key may be destroyed. The key is needed
   * until the light client contract on L1 has entered the current epoch, which it does with the
   * state of the previous epoch's last block.
   */
  static String mayDestroyKey(MembersStatus status, OptionalLong settledHeight) {
    if (!status.node().mayLeave() || !status.node().upToDate()) {
      return "no: the node may not leave yet";
    }
    if (settledHeight.isEmpty()) {
      return "unknown: the node has read no finalized state from a light client contract. If the"
          + " chain settles on L1, keep the key until newest() returns a later epoch than the"
          + " member's last in L1's finalized block";
    }
    return settledHeight.getAsLong() >= status.firstHeight() - 1
        ? "yes"
        : "no: the light client does not have epoch %d in L1's finalized block yet"
            .formatted(status.epoch());
  }

  private void describe(MembersStatus.Due due, Committee current, MembersNode node) {
    Roster next = node.roster(due.members());
    Long since = due.sinceMillis();
    line(
        "change due",
        "%s, protocol version %d%s"
            .formatted(
                due.number() == null
                    ? "the same members"
                    : "number " + due.number() + ", " + next.committee(),
                due.protocolVersion(),
                since == null ? "" : ", since " + ChangeText.time(since)));
    if (due.limits() != null) {
      line("next limits", node.limits(due.limits()).toString());
    } else if (due.number() != null) {
      ChangeText.difference(current, next).forEach(this::say);
    }
    Optional.ofNullable(due.heldBack()).ifPresent(why -> line("held back", why));
    Long ends = due.patienceEndsMillis();
    if (ends != null) {
      line("patience ends", ChangeText.time(ends) + "; from then on a quorum is enough");
    }
    Set<String> awaited = Set.copyOf(due.awaited(current));
    keys(
        "not ready",
        due.notReady().stream()
            .map(key -> awaited.contains(key) ? key : key + "  (being removed; not needed)")
            .toList());
    Optional.ofNullable(due.obstacle()).ifPresent(why -> line("obstacle", why));
  }

  private void keys(String name, List<String> keys) {
    line(name, keys.isEmpty() ? "none" : String.valueOf(keys.size()));
    keys.forEach(key -> say("  " + key));
  }

  private void line(String name, String value) {
    say("%-17s %s".formatted(name + ":", value));
  }
}
