package io.hotshot4j.state;

import io.hotshot4j.api.StartMode;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.state.internal.warmup.SampleMachine;
import io.hotshot4j.support.internal.warmup.Workload;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Warms up the engine and the state layer, with calls that nodes and wallets sign, and reads. */
final class StateWorkload implements Workload, NodeExtension {
  @Override
  public Client start(Network network) {
    Genesis genesis = StateRules.third(network.genesis(), 1);
    List<ReplicatedState<String>> members = new ArrayList<>();
    for (Path home : network.homes()) {
      members.add(
          network.own(
              ReplicatedState.builder(new SampleMachine(), Backend.memory())
                  .home(home)
                  .genesis(genesis)
                  .transport(network::connect)
                  .options(it -> it.withStartMode(StartMode.FOUNDING))
                  .start()));
    }
    return number -> {
      ReplicatedState<String> member = Workload.choose(members, number);
      Workload.await(
          number % 2 == 0
              ? member.execute(SampleMachine.call(number))
              : member.execute(SampleMachine.request(genesis, number)));
      Workload.await(
          member.read(
              Consistency.LOCAL,
              state -> SampleMachine.TOTALS.value(state, number % SampleMachine.ROWS)));
    };
  }
}
