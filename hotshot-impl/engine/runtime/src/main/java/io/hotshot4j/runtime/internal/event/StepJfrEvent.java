package io.hotshot4j.runtime.internal.event;

import io.hotshot4j.api.StepListener.Step;
import jdk.jfr.Category;
import jdk.jfr.Event;
import jdk.jfr.Label;
import jdk.jfr.Name;
import jdk.jfr.StackTrace;

/** The JFR event of a step. */
@Name("io.hotshot4j.Step")
@Label("Consensus Step")
@Category("HotShot")
@StackTrace(false)
final class StepJfrEvent extends Event {
  @Label("Node")
  String node = "";

  @Label("Step")
  String step = "";

  static boolean isWanted() {
    return new StepJfrEvent().isEnabled();
  }

  static StepTimer.Span start(String node, Step step) {
    StepJfrEvent event = new StepJfrEvent();
    event.node = node;
    event.step = step.name();
    event.begin();
    return event::commit;
  }
}
