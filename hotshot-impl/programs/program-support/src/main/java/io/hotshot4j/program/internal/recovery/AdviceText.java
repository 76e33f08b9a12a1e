package io.hotshot4j.program.internal.recovery;

import io.hotshot4j.ethereum.internal.shared.HomeFileNames;
import io.hotshot4j.light.Checkpoint;
import io.hotshot4j.program.internal.recovery.NodeReport.Plan;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Formats a {@link Diagnosis} as advice for the operator: the situation, the next recovery step and
 * what that step loses.
 *
 * @param failures the URLs that gave no report, each with the reason
 * @param possible the kind of state outside the data directory to assume for a node that reports
 *     none
 */
record AdviceText(Diagnosis facts, List<String> failures, Steps steps, ExternalState possible) {
  private static final String NOTHING = "nothing.";
  private static final String NO_BLOCK =
      "no decided block. Clients resubmit their pending transactions.";
  private static final String AGAIN = "Then run this command again, with this node's URL too.";

  private record Parts(String situation, String next, String loss) {}

  String text() {
    Advice advice = facts.advice();
    Parts parts = parts(advice);
    List<String> lines = new ArrayList<>();
    facts.nodes().forEach(it -> lines.add(describe(it)));
    for (String key : facts.silent()) {
      lines.add(
          "member "
              + key
              + (facts.absent().contains(key)
                  ? ": no answer; taken for lost because of --absent"
                  : ": no answer; its state is unknown"));
    }
    failures.forEach(it -> lines.add("no report from " + it));
    lines.add("\nSituation: " + parts.situation());
    externalStates(advice).forEach(it -> lines.add("State elsewhere: " + it.advice));
    lines.add("Loses: " + parts.loss());
    lines.add("Next: " + parts.next().stripTrailing());
    if (parts.next().contains("$OPTIONS")) {
      lines.add(
          "\n$OPTIONS stands for the node's other usual options, such as --config FILE."
              + " If the node is a service, start the service instead, with any options that follow $OPTIONS, because the node must run as its usual user.");
    }
    return String.join("\n", lines).strip();
  }

  /**
   * Returns the kinds of {@link ExternalState}, such as a query database, that may hold blocks
   * which the advised recovery step discards.
   */
  private List<ExternalState> externalStates(Advice advice) {
    Stream<NodeReport> affected =
        switch (advice.situation()) {
          case OTHER_CHAIN, MISSED_RECOVERY -> facts.nodes().stream().filter(facts::isOwn);
          case CHAINS_DIFFER, TOO_FEW_KEYS, NO_BLOCKS -> facts.nodes().stream();
          default ->
              facts.nodes().stream()
                  .filter(_ -> advice.plan().filter(Plan::fromBackups).isPresent());
        };
    return affected
        .map(it -> Objects.requireNonNullElse(it.externalState(), possible))
        .filter(it -> it != ExternalState.NONE)
        .distinct()
        .toList();
  }

  private String describe(NodeReport node) {
    String place = Objects.requireNonNullElse(node.externalState(), ExternalState.NONE).place;
    boolean isMember = facts.isMember(node.key());
    return "%s %s%s: height %s%s%s; %s"
        .formatted(
            isMember ? "member" : "observer",
            node.key(),
            facts.isOwn(node) ? " (this node)" : "",
            node.height(),
            isMember ? ", safety record " + node.safety().name().toLowerCase(Locale.ROOT) : "",
            place.isEmpty() ? "" : ", uses " + place,
            // Drop the node's own recovery hints, which are guesses and may contradict the advice.
            node.detail().replaceAll("; if [^;]*(recover-from|force)[^;]*", ""));
  }

  private Parts parts(Advice advice) {
    String nodes = String.join(", ", advice.nodes());
    String problem = facts.directory().problem();
    return switch (advice.situation()) {
      case UNFINISHED_RESTORE ->
          new Parts(
              "a restore or import has not finished: " + problem,
              "unless it is still running, repeat the import, or " + restore(),
              NOTHING);
      case DAMAGED_RECORD ->
          rejoin("the safety record is unusable: " + problem.replaceFirst(";.*", ""));
      case COPIED -> rejoin("the directory is a copy, so its safety record may be outdated.");
      case DAMAGED_FILES ->
          new Parts(
              "a file is damaged: " + problem,
              "apply that remedy, if there is one. The node repairs what it can rebuild or fetch, so "
                  + (facts.isCopy() ? startToRejoin() + " " : start(""))
                  + "Only if it refuses to start, move its state aside:"
                  + steps.clear()
                  + AGAIN,
              (facts.isCopy() ? "the safety record" : "nothing")
                  + " by a start. Without its state, the node counts as a lost disk.");
      case NO_KEY ->
          new Parts(
              "the key is missing.",
              "check that the disk is mounted. Copy the key from its backup to "
                  + steps.key()
                  + ", or name it with --key, and run this command again."
                  + " If it is lost or stolen, a quorum of the others replaces the member: see '"
                  + steps.program()
                  + " members propose --help'. Without the keys of a quorum, the network ends.",
              NOTHING);
      case NO_OWN_ANSWER ->
          new Parts(
              "this node is running, but none of the URLs gave its report.",
              "add its URL. If it is still starting, wait.",
              NOTHING);
      case RUNS_ELSEWHERE ->
          new Parts(
              "a node with this key is running on another directory.",
              "do not start this one: two nodes with one key act as a Byzantine member."
                  + " To move the node here, stop it, disable its service, copy its whole directory, and run this command again.",
              NOTHING);
      case OTHER_CHAIN ->
          leaveChain("the members continue another chain, which lacks this node's last block.");
      case MISSED_RECOVERY ->
          leaveChain(
              "the members may continue another chain: they have been through a recovery from backups or a forced rejoin"
                  + " since this node's last block, and none of them has that block.");
      case CHAINS_DIFFER ->
          new Parts(
              "these nodes have different blocks at the same height: " + nodes,
              "find those whose backup has blocks that an earlier recovery gave up. If this node is one, "
                  + stop()
                  + "move its state aside:"
                  + steps.clear()
                  + AGAIN,
              "the blocks of the abandoned chain.");
      case STOPPED ->
          new Parts(
              "this node is stopped, and has its state.",
              "if the directory comes from a disk snapshot or an older copy, run this command with --copied instead. Otherwise "
                  + start("")
                  + AGAIN,
              NOTHING);
      case LOST_DISK ->
          new Parts(
              "this node has lost its state, and gets it from the members.",
              "make sure that no other process uses its key, and "
                  + start(checkpoint())
                  + "If the others prune, do not retain all blocks. Wait until it is ready before you replace another disk. "
                  + AGAIN,
              NO_BLOCK);
      case READY -> new Parts("this node is ready.", "nothing.", NOTHING);
      case NOT_READY ->
          new Parts(
              "this node is not ready, but needs no recovery.",
              "wait, or remove the cause that its line above names. If the members are not ready, run this command on one of them.",
              NOTHING);
      case UNREACHABLE -> unreachable(advice.nodes());
      case TOO_FEW_KEYS ->
          new Parts(
              "the members that can take part are not a quorum.",
              "start an absent member, which needs only its key: "
                  + nodes
                  + ". If those keys are lost, set ARCHIVE to a new file, archive the chain there, and create a new network:"
                  + steps.export(),
              "nothing with a quorum of keys. A new network gives up ALL FUNDS IN A BRIDGE.");
      case NO_BLOCKS ->
          new Parts(
              "no node has a block.",
              "only if this network has never run, stop each member, run '"
                  + steps.program()
                  + " mark-new-key DIR' and start it. Otherwise "
                  + restore(),
              NOTHING);
      case LATER_BLOCKS ->
          new Parts(
              "observers have later blocks than any member: " + nodes,
              "take a backup of the highest one with '"
                  + steps.program()
                  + " backup DIR FILE'. On one member, "
                  + restore(),
              NOTHING);
      case JOINT_RECOVERY ->
          new Parts(
              "the members with safety records are not a quorum, but have a third of the stake.",
              "never restore, clear or rejoin those members. " + join(advice),
              NO_BLOCK);
      case FROM_BACKUPS ->
          new Parts(
              "the members with safety records have less than a third of the stake.",
              "if any backup or stopped node has a later block, restore that first. Keep every other node with later blocks stopped, and check the clocks. "
                  + join(advice),
              loss(advice));
      case RECOVERING ->
          new Parts("this node takes part in the recovery.", waitFor(advice), loss(advice));
      case HELD ->
          new Parts(
              "the recovery is held until L1's latest state is known to be in the chain, so that no bridge pays twice. The lines above give the reason of "
                  + nodes,
              release(advice.nodes()),
              "nothing while it is held. If no copy has the settled blocks, the chain stays halted.");
    };
  }

  private Parts leaveChain(String situation) {
    return new Parts(
        situation,
        stop()
            + "move its blocks aside, and start it:"
            + steps.clear().stripTrailing()
            + steps.start(checkpoint()),
        "the blocks that only this node has. They stay in the directory $old, which may be their only copy."
            + " Resubmit their transactions, and never restore a backup that has them.");
  }

  /**
   * Returns the advice for nodes that refuse to sign after a recovery until their chain is known to
   * contain L1's latest state. For a node that waits because of its file {@code signed-states}, it
   * advises no restore, which would only bring that file back.
   *
   * @param held the keys of those nodes
   */
  private String release(List<String> held) {
    List<NodeReport> marked =
        facts.nodes().stream()
            .filter(
                it -> held.contains(it.key()) && it.detail().contains(HomeFileNames.SIGNED_STATES))
            .toList();
    Optional<NodeReport> own = marked.stream().filter(facts::isOwn).findFirst();
    if (own.isPresent()) {
      return "this node has signed a state, which anyone can request. If any contract has this chain's states,"
          + " restart the node with --l1-provider and --light-client, or a bridge may pay twice."
          + " Only if none has, stop the node, move its file signed-states aside, and start it:"
          + steps.hide(HomeFileNames.SIGNED_STATES).stripTrailing()
          + steps.start("")
          + AGAIN;
    }
    return marked.size() == held.size()
        ? "run this command on those nodes, which are held by their file signed-states."
        : "if L1 has a height or an epoch that no node has reached, or another chain, the backups are too old. For any other reason, remove it or wait. With a newer backup, on one member, "
            + restore();
  }

  private Parts unreachable(List<String> unknown) {
    String others =
        "Have all other members started as usual, on an empty directory if need be, and give this command their URLs.";
    if (facts.runs()) {
      return new Parts(
          "members have not answered, and may still have their state: "
              + String.join(", ", unknown),
          "keep this node running. "
              + others
              + " Only if one cannot take part, name it with --absent KEY.",
          NOTHING);
    }
    return new Parts(
        "this node has no safety record, and no quorum with records has answered.",
        "make sure that its disk is mounted and no other process uses its key. Then "
            + (facts.directory().height() == 0
                ? restore() + " Without a backup, skip the first line."
                : start(checkpoint()) + AGAIN)
            + "\n"
            + others,
        NOTHING);
  }

  private Parts rejoin(String situation) {
    return new Parts(situation, startToRejoin(), "the safety record, but no block.");
  }

  private String startToRejoin() {
    return "make sure that no other process uses its key. Then "
        + stop()
        + "discard its safety record and start it:"
        + steps.rejoin(facts.directory().rejoins(), checkpoint())
        + "Then run this command again, without --copied.";
  }

  private String join(Advice advice) {
    return "Every member needs the same arguments. Stop this node, prepare the recovery and start it:"
        + steps.recover(advice.plan().orElseThrow())
        + "Run this command again to see the progress.";
  }

  private String waitFor(Advice advice) {
    return advice.nodes().isEmpty()
        ? "wait. If this lasts, do what the members' lines above say."
        : "have %s stopped, prepared with '%s recover-from DIR %s' and started as usual."
            .formatted(
                String.join(", ", advice.nodes()),
                steps.program(),
                Steps.arguments(advice.plan().orElseThrow()));
  }

  private String loss(Advice advice) {
    Plan plan = advice.plan().orElseThrow();
    if (!plan.fromBackups()) {
      return NO_BLOCK;
    }
    return "ALL BLOCKS ABOVE HEIGHT "
        + Checkpoint.parse(plan.block()).height()
        + ", whose heights are used again. Whoever has kept a signed state of the lost blocks can post it until L1 passes its height,"
        + " and a bridge then pays its withdrawals. A node without L1 options is not held, so compare that height with the light client's yourself."
        + (failures.isEmpty() && plan.absent().isEmpty()
            ? ""
            : " This takes the nodes that have not answered for lost. If one has its disk, start it instead: it may save these blocks.");
  }

  private String restore() {
    return stop()
        + "set BACKUP to the newest backup of any node that you trust, restore it, and start as usual:"
        + steps.restore().stripTrailing()
        + steps.start(checkpoint())
        + AGAIN;
  }

  private String start(String options) {
    return (facts.runs() ? "restart" : "start") + " the node:" + steps.start(options);
  }

  private String stop() {
    return facts.runs() ? "stop the node, " : "";
  }

  private String checkpoint() {
    return facts.latest().map(NodeReport::checkpoint).map(it -> "--checkpoint " + it).orElse("");
  }
}
