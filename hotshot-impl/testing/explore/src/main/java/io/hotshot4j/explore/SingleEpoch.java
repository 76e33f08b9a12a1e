package io.hotshot4j.explore;

import io.hotshot4j.api.types.View;
import io.hotshot4j.core.Recovered;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A network of four members that never changes. */
final class SingleEpoch implements Model {
  private final Bounds bounds;
  private final Evidence evidence;
  private final LocalStep local;
  private final Canonicalizer canonicalizer;
  private final Successors successors;
  private final Properties properties;
  private final Story story;

  SingleEpoch(Bounds bounds) {
    if (bounds.mutant().needsBoundary()) {
      throw new IllegalArgumentException("this mutant needs a second epoch; set next");
    }
    this.bounds = bounds;
    evidence = Evidence.first(bounds);
    local = new LocalStep(bounds.mutant(), evidence);
    Commits commits = new Commits(bounds, evidence.leaves, local.complaints());
    canonicalizer = new Canonicalizer(bounds, evidence, commits);
    successors = new Successors(bounds, evidence, local, canonicalizer, commits);
    properties = new Properties(bounds, evidence, canonicalizer, commits);
    story = new Story(evidence.leaves, canonicalizer, properties);
  }

  @Override
  public State initial() {
    State state = State.blank(bounds.views());
    for (int i = 0; i < Evidence.HONEST; i++) {
      state.setMember(i, MemberBits.fresh());
    }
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
    return local.complaints();
  }

  @Override
  public int asked() {
    return local.asked();
  }

  @Override
  public String action(long act) {
    return Story.action(evidence.leaves, act);
  }

  @Override
  public String describe(State from, State next, int member, long act, boolean sent, String names) {
    return story.describe(from, next, member, act, sent, names);
  }

  @Override
  public Revival revival(State state) {
    List<Recovered.Undecided> known = known(state);
    Revival revival = new Revival(evidence.mutant, new View(state.views), known, Optional.empty());
    for (int i = 0; i < Evidence.HONEST; i++) {
      int leaf = canonicalizer.certifiedLeaf(state, state.field(i, MemberBits.HIGH_QC));
      revival.add(
          evidence.key(i),
          evidence.membership,
          Optional.of(local.record(state.member(i), leaf)),
          local.resumingIn(state.field(i, MemberBits.VIEW)),
          known,
          Optional.empty());
    }
    return revival;
  }

  /** A certified block can be fetched from the honest ones that voted for it; all hold it here. */
  private List<Recovered.Undecided> known(State state) {
    Set<Recovered.Undecided> known = new LinkedHashSet<>();
    for (int leaf : canonicalizer.certified(state)) {
      known.addAll(evidence.stored(leaf));
    }
    return List.copyOf(known);
  }
}
