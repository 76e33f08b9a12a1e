package io.hotshot4j.server.internal.program;

import io.hotshot4j.node.members.Members;
import io.hotshot4j.rollup.Rollup;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.StateBuilder;
import java.util.Optional;

/**
 * A running state machine whose operators can change its members.
 *
 * @param rollup empty in a program without L1
 */
record StartedNode(ReplicatedState<?> state, Members members, Optional<Rollup<?>> rollup)
    implements AutoCloseable {
  static StartedNode onL1(Rollup.Builder<?> builder) {
    Rollup<?> rollup = builder.start();
    return new StartedNode(rollup.state(), rollup.members(), Optional.of(rollup));
  }

  static StartedNode withoutL1(StateBuilder<?> builder) {
    Members members = Members.create();
    return new StartedNode(builder.with(members).start(), members, Optional.empty());
  }

  @Override
  public void close() {
    rollup.ifPresentOrElse(Rollup::close, state::close);
  }
}
