package io.hotshot4j.program.internal.recovery;

import io.hotshot4j.program.internal.recovery.NodeReport.Plan;
import java.util.List;
import java.util.Optional;

/**
 * The result of a diagnosis.
 *
 * @param nodes the keys of the nodes that the situation is about
 * @param plan the joint recovery to take part in
 */
record Advice(Situation situation, List<String> nodes, Optional<Plan> plan) {
  static Advice of(Situation situation) {
    return about(situation, List.of());
  }

  static Advice about(Situation situation, List<String> nodes) {
    return new Advice(situation, nodes, Optional.empty());
  }
}
