package io.hotshot4j.sim.internal.fairness;

import io.hotshot4j.core.Effect;
import io.hotshot4j.core.Input;
import io.hotshot4j.sim.kit.VirtualTime;
import io.hotshot4j.sim.trace.Words;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Writes the lines that explain a run. */
final class RunLog {
  /** Each level includes the ones before it. */
  enum Detail {
    NOTHING,
    /** The start of each view and each decided block. */
    VIEWS,
    /** Each replica's statements, and when its application builds and validates. */
    STATEMENTS,
    /** Every input and effect. */
    STEPS
  }

  private final VirtualTime time;
  private final Detail detail;
  private final Consumer<String> lines;

  RunLog(VirtualTime time, Detail detail, Consumer<String> lines) {
    this.time = time;
    this.detail = detail;
    this.lines = lines;
  }

  void note(Supplier<String> line) {
    if (detail != Detail.NOTHING) {
      lines.accept(time.nowNanos() / 1_000 + " us " + line.get());
    }
  }

  void onInput(int member, Input input) {
    if (detail == Detail.STEPS) {
      note(() -> member + " <- " + Words.of(input));
    }
  }

  void onEffect(int member, Effect effect) {
    if (detail == Detail.STEPS
        || detail == Detail.STATEMENTS
            && (effect instanceof Effect.Attest
                || effect instanceof Effect.Build
                || effect instanceof Effect.Validate)) {
      note(() -> member + " -> " + Words.of(effect));
    }
  }
}
