package io.hotshot4j.program.internal.recovery;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.program.internal.recovery.Directory.Condition;
import io.hotshot4j.program.internal.recovery.NodeReport.Plan;
import io.hotshot4j.program.internal.recovery.NodeReport.Safety;
import io.hotshot4j.program.internal.recovery.NodeReport.Seat;
import io.hotshot4j.program.internal.recovery.NodeReport.State;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Chooses a node's next recovery step, as a pure function of its data directory and the nodes'
 * reports. It never advises a forced rejoin, because a joint recovery of all members covers the
 * same cases and loses no more.
 *
 * @param answers the reports of the nodes that have answered
 * @param absent the members that the operator has declared unable to take part
 * @param isCopy whether the operator has declared the directory to be an older copy
 */
record Diagnosis(
    Directory directory, List<NodeReport> answers, Set<String> absent, boolean isCopy) {
  Advice advice() {
    return ofDirectory().map(Advice::of).orElseGet(this::ofNetwork);
  }

  private Optional<Situation> ofDirectory() {
    return switch (directory.condition()) {
      case UNFINISHED -> Optional.of(Situation.UNFINISHED_RESTORE);
      case DAMAGED_RECORD -> Optional.of(Situation.DAMAGED_RECORD);
      case DAMAGED -> Optional.of(Situation.DAMAGED_FILES);
      case RUNNING, STOPPED -> ofProcess();
    };
  }

  private Optional<Situation> ofProcess() {
    if (directory.key().isEmpty()) {
      return Optional.of(Situation.NO_KEY);
    }
    if (runs() != answers.stream().anyMatch(this::isOwn)) {
      return Optional.of(runs() ? Situation.NO_OWN_ANSWER : Situation.RUNS_ELSEWHERE);
    }
    // Even a copy without a usable record may hold a new key, or a recovery that is over.
    return ofChain().or(() -> Optional.of(Situation.COPIED).filter(_ -> isCopy));
  }

  /**
   * Returns {@code OTHER_CHAIN} or {@code MISSED_RECOVERY} if voting members with a third of the
   * stake have left the chain in this node's data directory; otherwise empty.
   */
  private Optional<Situation> ofChain() {
    if (directory.height() == 0) {
      return Optional.empty();
    }
    NodeReport stored = directory.stored().orElseThrow();
    NodeReport own = own().orElseThrow();
    if (stake(it -> it.isActive() && differs(it) && !stored.hasJumpedFrom(it)) >= third()) {
      return Optional.of(Situation.OTHER_CHAIN);
    }
    // Also look for a jump in views: pruning may leave no height to compare, and the new chain may
    // have no decided block yet.
    Predicate<NodeReport> recovered = it -> it.isActive() && it.hasJumpedFrom(own);
    boolean isConfirmed =
        answers.stream().filter(recovered).anyMatch(it -> stored.decided().equals(it.asked()));
    return Optional.of(Situation.MISSED_RECOVERY)
        .filter(_ -> !isConfirmed && stake(recovered) >= third());
  }

  /** Returns whether a node and the local data directory have different blocks at one height. */
  private boolean differs(NodeReport node) {
    return directory.conflicts().contains(node.key())
        || directory.stored().filter(node::contradicts).isPresent();
  }

  private Advice ofNetwork() {
    if (nodes().isEmpty()) {
      return Advice.of(Situation.UNREACHABLE);
    }
    boolean hasQuorum =
        stake(it -> it.safety() == Safety.INTACT && it.state() != State.HELD)
            >= committee().quorum();
    if (hasQuorum
        || !isMember(directory.key().orElseThrow())
        || own().filter(it -> it.state() == State.READY).isPresent()) {
      return Advice.of(alone());
    }
    List<String> split =
        keys(it ->
            differs(it)
                || nodes().stream()
                    .anyMatch(other -> it.contradicts(other) || other.contradicts(it)));
    if (!split.isEmpty()) {
      return Advice.about(Situation.CHAINS_DIFFER, split);
    }
    if (!runs()) {
      // Advise a normal start: it is always safe, and lets the other operators see this node.
      return Advice.about(hasRecord() ? Situation.STOPPED : Situation.UNREACHABLE, unknown());
    }
    return unknown().isEmpty() ? jointly() : Advice.about(Situation.UNREACHABLE, unknown());
  }

  /** Returns the local node's situation when it needs no action from other nodes' operators. */
  private Situation alone() {
    if (!runs()) {
      boolean hasState =
          isMember(directory.key().orElseThrow()) ? hasRecord() : directory.height() > 0;
      return hasState ? Situation.STOPPED : Situation.LOST_DISK;
    }
    NodeReport own = own().orElseThrow();
    if (own.state() != State.READY) {
      return Situation.NOT_READY;
    }
    return Situation.READY;
  }

  /**
   * Returns the advice for a recovery in which all members restart from the same block. It applies
   * once every member has answered or is declared absent, and those that still have an intact
   * record of their votes are not a quorum.
   */
  private Advice jointly() {
    if (stake(_ -> true) < committee().quorum()) {
      return Advice.about(Situation.TOO_FEW_KEYS, silent());
    }
    NodeReport highest =
        nodes().stream()
            .filter(it -> isMember(it.key()))
            .max(Comparator.comparingLong(NodeReport::height))
            .orElseThrow();
    boolean fromBackups =
        stake(it -> it.safety() != Safety.LOST && it.state() != State.HELD) < third();
    List<String> ahead = keys(it -> it.height() > highest.height());
    if (fromBackups && !ahead.isEmpty()) {
      return Advice.about(Situation.LATER_BLOCKS, ahead);
    }
    if (fromBackups && highest.height() == 0) {
      return Advice.of(Situation.NO_BLOCKS);
    }
    if (fromBackups && stake(it -> it.safety() != Safety.LOST) >= third()) {
      // A held member reports no signing floor, so it is not yet known whether it is a survivor.
      return Advice.about(Situation.HELD, keys(it -> it.state() == State.HELD));
    }
    Plan plan = new Plan(fromBackups, highest.decided(), silent());
    List<String> toRestart = keys(it -> isMember(it.key()) && !plan.equals(it.plan()));
    if (toRestart.contains(directory.key().orElseThrow())) {
      return new Advice(
          fromBackups ? Situation.FROM_BACKUPS : Situation.JOINT_RECOVERY,
          toRestart,
          Optional.of(plan));
    }
    // A member that is behind is held only until it has caught up.
    List<String> held = keys(it -> it.state() == State.HELD && it.height() == highest.height());
    return held.isEmpty()
        ? new Advice(Situation.RECOVERING, toRestart, Optional.of(plan))
        : Advice.about(Situation.HELD, held);
  }

  boolean runs() {
    return directory.condition() == Condition.RUNNING;
  }

  boolean isOwn(NodeReport node) {
    return directory.key().equals(Optional.of(node.key()));
  }

  private Optional<NodeReport> own() {
    return nodes().stream().filter(this::isOwn).findFirst();
  }

  private boolean hasRecord() {
    return own().filter(it -> it.safety() != Safety.LOST).isPresent();
  }

  /**
   * Returns one report for each node's key, including the local node's stored state if it is
   * stopped. Of two answers with the same key, it takes the one with the better {@link Safety}.
   */
  List<NodeReport> nodes() {
    Map<String, NodeReport> byKey = new LinkedHashMap<>();
    answers.forEach(it ->
        byKey.merge(it.key(), it, BinaryOperator.minBy(Comparator.comparing(NodeReport::safety))));
    directory.stored().filter(_ -> !runs()).ifPresent(it -> byKey.putIfAbsent(it.key(), it));
    return List.copyOf(byKey.values());
  }

  /** Returns a report with the latest epoch, not counting the epochs of an abandoned chain. */
  Optional<NodeReport> latest() {
    List<NodeReport> active = answers.stream().filter(NodeReport::isActive).toList();
    return Stream.concat(
            directory.stored().filter(_ -> active.stream().noneMatch(this::differs)).stream(),
            answers.stream())
        .filter(it -> active.stream().noneMatch(other -> other.hasJumpedFrom(it)))
        .max(Comparator.comparingLong(NodeReport::epoch));
  }

  private List<Seat> members() {
    return latest().map(NodeReport::members).orElse(List.of());
  }

  boolean isMember(String key) {
    return members().stream().anyMatch(it -> it.key().equals(key));
  }

  /** Returns the keys of the members, other than the local node, that have sent no report. */
  List<String> silent() {
    List<String> known = keys(_ -> true);
    return members().stream()
        .map(Seat::key)
        .filter(it -> !known.contains(it) && !directory.key().equals(Optional.of(it)))
        .toList();
  }

  private List<String> unknown() {
    return silent().stream().filter(it -> !absent.contains(it)).toList();
  }

  private List<String> keys(Predicate<NodeReport> condition) {
    return nodes().stream().filter(condition).map(NodeReport::key).toList();
  }

  private long stake(Predicate<NodeReport> condition) {
    List<String> keys = keys(condition);
    return members().stream().filter(it -> keys.contains(it.key())).mapToLong(Seat::stake).sum();
  }

  private Committee committee() {
    return NodeReport.committee(members());
  }

  /** Returns the least stake that overlaps every quorum. */
  private long third() {
    return committee().totalStake() - committee().quorum() + 1;
  }
}
