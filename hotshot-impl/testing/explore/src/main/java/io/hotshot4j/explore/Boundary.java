package io.hotshot4j.explore;

import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Recovered;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A network whose first epoch may end in any view, with two committees of four. Each has three
 * honest members and a Byzantine one.
 */
final class Boundary implements Model {
  private final Bounds bounds;
  private final Change change;
  private final Evidence first;
  private final Leaves leaves;
  private final Ledger ledger;
  private final BoundaryStep step;
  private final BoundaryCanonicalizer canonicalizer;
  private final BoundarySuccessors successors;
  private final BoundaryProperties properties;

  Boundary(Bounds bounds, Change change) {
    if (bounds.mutant() != Mutant.NONE && !bounds.mutant().needsBoundary()) {
      throw new IllegalArgumentException("this mutant is for a single epoch; leave out next");
    }
    if (change.live() && bounds.wipes() > 0) {
      throw new IllegalArgumentException(
          "a lost record and a silent member are two faults, so live needs wipes=0");
    }
    this.bounds = bounds;
    this.change = change;
    first = Evidence.first(bounds);
    leaves = first.leaves;
    ledger = new Ledger(bounds.views(), change, leaves);
    step = new BoundaryStep(bounds, first);
    Commits commits = new Commits(bounds, leaves, step.complaints());
    canonicalizer = new BoundaryCanonicalizer(bounds, ledger, step, commits);
    successors = new BoundarySuccessors(bounds, ledger, step, commits, canonicalizer);
    properties = new BoundaryProperties(bounds, ledger, step, commits);
  }

  @Override
  public State initial() {
    State state = ledger.blank();
    for (int node = 0; node < (change.fresh() ? Evidence.HONEST : change.nodes()); node++) {
      state.setMember(node, step.packed(first.initial()));
    }
    boolean ready = !change.fresh() || bounds.mutant() == Mutant.NOBODY_IS_READY;
    ledger.setFacts(state, Leaves.GENESIS, bounds.wipes(), ready);
    canonicalizer.normalize(state);
    return state;
  }

  @Override
  public void successors(State state, Successors.Sink sink) {
    successors.of(state, sink);
  }

  @Override
  public int[] order() {
    return canonicalizer.order();
  }

  @Override
  public Optional<String> violation(State state) {
    return properties.violation(state);
  }

  @Override
  public Optional<String> violation(State before, int member, long act) {
    return properties.violation(before, member, act);
  }

  @Override
  public List<String> complaints() {
    return step.complaints();
  }

  @Override
  public int asked() {
    return step.asked();
  }

  @Override
  public String action(long act) {
    boolean wipe = Act.kind(act) == Act.RECOVERY && Act.view(act) == Act.WIPE;
    return (wipe ? "" : "in epoch " + Act.epoch(act) + " ") + Story.action(leaves, act);
  }

  @Override
  public String describe(State from, State next, int member, long act, boolean sent, String names) {
    StringBuilder text = new StringBuilder().append(names.charAt(member));
    text.append(standing(from.member(member))).append(action(act));
    text.append(sent ? "" : ", and crashes before sending");
    int epoch = Act.epoch(act);
    if (Act.kind(act) == Act.RECOVERY && Act.view(act) == Act.RETURN) {
      text.append(" with the reports of ");
      for (int seat = 0; seat < Evidence.HONEST; seat++) {
        if ((Act.other(act) >> seat & 1) != 0) {
          text.append(names.charAt(change.firstOf(epoch) + seat)).append(", ");
        }
      }
      text.append('D');
    } else if (Act.kind(act) == Act.VOTE && sent) {
      if (ledger.votes(from, epoch, Act.view(act), Act.slot(act)) == Ledger.QUORUM - 1) {
        text.append(" => QC(").append(leaves.label(Act.leaf(act))).append(')');
        int decided = step.outcome(Act.leaf(act), ledger.root(from)).decided();
        text.append(
            decided == BoundaryStep.NONE ? "" : ", " + leaves.label(decided) + " is decided");
      }
    } else if (Act.signs(act)
        && ledger.tc(from, epoch, Act.view(act)) == BoundaryStep.NONE
        && ledger.tc(next, epoch, Act.view(act)) != BoundaryStep.NONE) {
      text.append(" => TC(").append(Act.view(act)).append(')');
    }
    text.append(Commits.consequence(leaves, from, next));
    if (ledger.root(next) != ledger.root(from)) {
      text.append(", epoch 2 may begin on ").append(leaves.label(ledger.root(next)));
    }
    return text.toString();
  }

  private String standing(long node) {
    return NodeBits.epoch(node) == 0
        ? " (no record) "
        : " (record of epoch %d, view %d, lock %d, floor %d) "
            .formatted(
                NodeBits.epoch(node),
                NodeBits.view(node),
                leaves.view(NodeBits.lock(node)),
                NodeBits.floor(node));
  }

  /** Only nodes with a record of the second epoch know the end, and each has its lock's blocks. */
  @Override
  public Revival revival(State state) {
    int root = ledger.root(state);
    List<Recovered.Undecided> certified = new ArrayList<>();
    for (int leaf : ledger.certified(state)) {
      certified.addAll(step.epoch(leaves.epoch(leaf) == 1 ? Leaves.GENESIS : root).stored(leaf));
    }
    Revival revival =
        new Revival(
            bounds.mutant(),
            new View(change.views()),
            certified,
            Optional.of(change.due(bounds.version())));
    for (int node = 0; node < change.nodes(); node++) {
      long bits = state.member(node);
      Evidence epoch = NodeBits.epoch(bits) == 2 ? step.epoch(root) : first;
      revival.add(
          Evidence.nodeKey(node),
          epoch.membership,
          step.record(bits, root),
          epoch.rules,
          epoch.stored(NodeBits.lock(bits)),
          epoch == first ? Optional.empty() : Optional.of(step.end(root)));
    }
    return revival;
  }
}
