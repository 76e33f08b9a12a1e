package io.hotshot4j.explore;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Breadth first through every state within bounds, so that a counterexample is a shortest one. A
 * state is remembered by a fingerprint of 64 bits: with ten million states the chance that any two
 * share one is about one in four hundred thousand.
 */
public final class Explorer {
  private static final int LOOK_AT_CLOCK = 1 << 12;
  private static final long PROGRESS_NANOS = 10_000_000_000L;

  private final Bounds bounds;
  private final Consumer<String> progress;
  private final Model model;
  private final FingerprintSet seen = new FingerprintSet();
  private long[] fingerprints = new long[1 << 12];
  private int[] parents = new int[1 << 12];
  private int states;
  private long steps;
  private Optional<String> violation = Optional.empty();
  private final List<Long> way = new ArrayList<>();

  /** Within bounds; progress is a line every ten seconds. */
  public Explorer(Bounds bounds, Consumer<String> progress) {
    if (bounds.mutant().needsCommitVotes() && !bounds.hasCommitVotes(1)) {
      throw new IllegalArgumentException("this mutant needs commit votes; set version=2");
    }
    this.bounds = bounds;
    this.progress = progress;
    model =
        bounds.change().isPresent()
            ? new Boundary(bounds, bounds.change().get())
            : new SingleEpoch(bounds);
  }

  /** Explores. */
  public Report run() {
    return run(StateCheck.NONE);
  }

  /** Explores, and asks about every distinct state whether anything is wrong with it. */
  Report run(StateCheck check) {
    return run(check, (_, _) -> true);
  }

  /** Takes only the steps that a counterexample names, whichever member takes them. */
  Report replay(List<String> story, StateCheck check) {
    return run(
        check,
        (depth, act) -> depth < story.size() && Story.names(story.get(depth), model.action(act)));
  }

  private Report run(StateCheck check, StepFilter allowed) {
    long began = System.nanoTime();
    long told = began;
    State state = model.initial();
    Frontier frontier = new Frontier(state.cells.length);
    seen.add(state.fingerprint());
    record(state.fingerprint(), -1);
    frontier.add(state);
    int depth = 0;
    int lastOfDepth = 0;
    int at = 0;
    boolean complete = true;
    State current = state.blank();
    while (frontier.size() > 0 && violation.isEmpty()) {
      frontier.removeInto(current);
      Optional<String> wrong = check.violation(current);
      int index = at;
      int taken = depth;
      if (wrong.isPresent()) {
        violated(wrong.get(), index);
        break;
      }
      model.successors(
          current,
          (next, member, act, _) -> {
            if (!allowed.test(taken, act)) {
              return;
            }
            steps++;
            if (violation.isEmpty()) {
              model
                  .violation(current, member, act)
                  .ifPresent(what -> violated(what, index, next.fingerprint()));
            }
            if (violation.isEmpty() && seen.add(next.fingerprint())) {
              record(next.fingerprint(), index);
              frontier.add(next);
              model.violation(next).ifPresent(what -> violated(what, index, next.fingerprint()));
            }
          });
      if (violation.isEmpty() && !model.complaints().isEmpty()) {
        violated(model.complaints().getFirst(), index);
      }
      if (at == lastOfDepth && violation.isEmpty() && frontier.size() > 0) {
        depth++;
        lastOfDepth = states - 1;
      }
      at++;
      if (at % LOOK_AT_CLOCK == 0) {
        long now = System.nanoTime();
        if (now - told > PROGRESS_NANOS) {
          told = now;
          progress.accept(
              "depth " + depth + ", " + states + " states, " + frontier.size() + " waiting");
        }
        if (now - began > bounds.budget().seconds() * 1_000_000_000L) {
          complete = false;
          break;
        }
      }
      if (states >= bounds.budget().states()) {
        complete = false;
        break;
      }
    }
    double seconds = (System.nanoTime() - began) / 1e9;
    return new Report(
        bounds,
        complete && violation.isEmpty(),
        states,
        steps,
        depth,
        model.asked(),
        seconds,
        violation,
        violation.isEmpty() ? List.of() : Story.tell(model, way));
  }

  /** A property of states that is looked at for each distinct one. */
  interface StateCheck {
    /** Accepts every state. */
    StateCheck NONE = _ -> Optional.empty();

    /** Returns the violation, if any. The state is valid during the call only. */
    Optional<String> violation(State state);
  }

  private interface StepFilter {
    boolean test(int depth, long act);
  }

  /** Returns the model that interprets the states. */
  Model model() {
    return model;
  }

  private void record(long fingerprint, int parent) {
    if (states == parents.length) {
      fingerprints = Arrays.copyOf(fingerprints, 2 * states);
      parents = Arrays.copyOf(parents, 2 * states);
    }
    fingerprints[states] = fingerprint;
    parents[states] = parent;
    states++;
  }

  /** Keeps the way to a state and, if there is one, the step out of it that went wrong. */
  private void violated(String what, int index, long... last) {
    violation = Optional.of(what);
    way.clear();
    for (int at = index; parents[at] >= 0; at = parents[at]) {
      way.add(0, fingerprints[at]);
    }
    for (long fingerprint : last) {
      way.add(fingerprint);
    }
  }
}
