package io.hotshot4j.explore;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Tells how a state came about, in the words of the protocol. */
final class Story {
  private static final Pattern AFTER_ACTION =
      Pattern.compile("|( =>| from | with |, and |, epoch ).*");

  private final Leaves leaves;
  private final Canonicalizer canonicalizer;
  private final Properties properties;

  Story(Leaves leaves, Canonicalizer canonicalizer, Properties properties) {
    this.leaves = leaves;
    this.canonicalizer = canonicalizer;
    this.properties = properties;
  }

  /** Goes the way that these fingerprints are on and tells what happens. */
  static List<String> tell(Model model, List<Long> way) {
    List<String> lines = new ArrayList<>();
    State current = model.initial();
    String names = "ABCEF"; // D is the Byzantine member.
    for (long wanted : way) {
      State reached = current.blank();
      List<String> line = new ArrayList<>();
      State from = current;
      String before = names;
      StringBuilder after = new StringBuilder();
      model.successors(
          from,
          (next, member, act, sent) -> {
            if (line.isEmpty() && next.fingerprint() == wanted) {
              reached.set(next);
              for (int i : model.order()) {
                after.append(before.charAt(i));
              }
              line.add(model.describe(from, next, member, act, sent, before));
            }
          });
      lines.add(lines.size() + 1 + ". " + String.join("", line));
      current = reached;
      names = after.toString();
    }
    return lines;
  }

  /** Returns whether a line has this action, and not only one that begins with the same words. */
  static boolean names(String line, String action) {
    int at = line.indexOf(action);
    return at >= 0 && AFTER_ACTION.matcher(line.substring(at + action.length())).matches();
  }

  /** Describes a step within one epoch. */
  String describe(State from, State next, int member, long act, boolean sent, String names) {
    boolean report = Act.kind(act) == Act.RECOVERY && Act.view(act) == Act.REPORT;
    return names.charAt(member)
        + standing(from, member)
        + (Act.learnt(act) == 0 ? "" : "receives QC(" + leaves.label(Act.learnt(act) - 1) + "), ")
        + action(leaves, act)
        + (report ? " from " + names.charAt(Act.other(act)) : "")
        + (sent ? "" : ", and crashes before sending")
        + consequences(from, next)
        + Commits.consequence(leaves, from, next);
  }

  /** Describes an act without naming any honest member. */
  static String action(Leaves leaves, long act) {
    int view = Act.view(act);
    String timeout = "times out in view " + view;
    return switch (Act.kind(act)) {
      case Act.VOTE ->
          "votes in view %d for %s".formatted(view, leaves.label(Act.leaf(act)))
              + (Act.tcLeaf(act) == 0
                  ? ""
                  : ", proposed with %sTC(%d) whose highest certificate view is %d"
                      .formatted(
                          (act & Act.OLD_TC) == 0 ? "" : "the old ",
                          view - 1,
                          leaves.view(Act.tcLeaf(act) - 1)));
      case Act.COMMIT -> "casts a commit vote for " + leaves.label(Act.leaf(act));
      case Act.COMMIT_AFTER_QC ->
          "receives QC(" + leaves.label(Act.leaf(act)) + ") and casts a commit vote for it";
      case Act.TIMEOUT -> timeout;
      case Act.TIMEOUT_AFTER_QC ->
          "receives QC(" + leaves.label(Act.leaf(act)) + ") and " + timeout;
      case Act.TIMEOUT_AFTER_TC -> "receives TC(" + (view - 1) + ") and " + timeout;
      case Act.JOIN ->
          "receives a timeout of view " + Act.other(act) + " and one from D, and " + timeout;
      case Act.RESTATE -> "sends what it had not sent before the crash";
      case Act.CRASH -> "crashes and restarts";
      default ->
          switch (view) {
            case Act.WIPE -> "loses its disk";
            case Act.REPORT -> "receives a report";
            case Act.FOUND -> "bootstraps the network";
            default -> "rejoins";
          };
    };
  }

  private static String standing(State state, int member) {
    return " (in view %s, voted %s, timed out %s, lock %s) "
        .formatted(
            state.field(member, MemberBits.VIEW),
            state.field(member, MemberBits.VOTED),
            state.field(member, MemberBits.TIMEOUT),
            state.field(member, MemberBits.HIGH_QC));
  }

  private String consequences(State before, State after) {
    StringBuilder text = new StringBuilder();
    for (int view = 1; view <= after.views; view++) {
      for (int slot = 0; slot < State.SLOTS; slot++) {
        if (after.leaf(view, slot) == 0 || !canonicalizer.isCertified(after, view, slot)) {
          continue;
        }
        int leaf = after.leaf(view, slot) - 1;
        boolean known = false;
        for (int old = 0; old < State.SLOTS; old++) {
          known |=
              before.leaf(view, old) == leaf + 1 && canonicalizer.isCertified(before, view, old);
        }
        if (!known) {
          text.append(" => QC(").append(leaves.label(leaf)).append(')');
          if (properties.decidesParent(leaf)) {
            text.append(", ").append(leaves.label(leaves.parent(leaf))).append(" is decided");
          }
        }
      }
      if (canonicalizer.leastMaximum(before, view) != canonicalizer.leastMaximum(after, view)
          && canonicalizer.leastMaximum(after, view) >= 0) {
        text.append(" => TC(").append(view).append(")");
      }
    }
    return text.toString();
  }
}
