package io.hotshot4j.program.internal.recovery;

import io.hotshot4j.program.internal.recovery.NodeReport.Plan;
import java.util.List;
import java.util.Optional;

/**
 * The result of a {@link Diagnosis}: the situation that a node is in, which determines the
 * operator's next recovery step.
 *
 * @param nodes the keys of the nodes that the situation is about
 * @param plan the options with which all members must restart to recover together, if they need to
 */
record Advice(Situation situation, List<String> nodes, Optional<Plan> plan) {
  static Advice of(Situation situation) {
    return about(situation, List.of());
  }

  static Advice about(Situation situation, List<String> nodes) {
    return new Advice(situation, nodes, Optional.empty());
  }
}
