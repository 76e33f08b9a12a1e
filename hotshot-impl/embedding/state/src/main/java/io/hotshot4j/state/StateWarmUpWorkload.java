package io.hotshot4j.state;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.support.internal.warmup.WarmUpWorkload;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Warms up the engine and the state layer, with calls that add to counters, and reads. */
final class StateWarmUpWorkload implements WarmUpWorkload, NodeExtension {
  private static final int COUNTERS = 500;

  @Override
  public Client start(Network network) {
    StateMachine<Long> machine = (state, call, _) -> Outcome.done(state.add(call.utf8(), 1));
    Genesis genesis = StateRules.newest(network.genesis(), machine);
    List<ReplicatedState<Long>> members = new ArrayList<>();
    for (Path home : network.homes()) {
      members.add(
          network.own(
              ReplicatedState.builder(machine, Backend.memory())
                  .home(home)
                  .genesis(genesis)
                  .transport(network::connect)
                  .start()));
    }
    return number -> {
      ReplicatedState<Long> member = WarmUpWorkload.choose(members, number);
      String key = "counter/" + number % COUNTERS;
      WarmUpWorkload.await(member.execute(Transaction.ofUtf8(key)));
      WarmUpWorkload.await(member.read(Consistency.LOCAL, state -> state.getLong(key)));
    };
  }
}
