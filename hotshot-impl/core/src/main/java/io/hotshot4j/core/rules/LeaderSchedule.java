package io.hotshot4j.core.rules;

import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.ProposerSchedule;
import io.hotshot4j.api.types.View;

/** Assigns a leader to each view, identically on every node. */
@FunctionalInterface
public interface LeaderSchedule {
  /** Returns the index of the member that leads a view. */
  int leader(View view);

  /** Returns the schedule that a genesis specifies. */
  static LeaderSchedule of(Genesis genesis) {
    ProposerSchedule schedule = ProposerSchedule.of(genesis);
    return view -> schedule.leader(Epoch.FIRST, view).index();
  }
}
