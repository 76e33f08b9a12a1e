package io.hotshot4j.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.StartMode;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.storage.GenesisFile;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class RecommendedNetworkTest {
  @Test
  @Tag("slow")
  @Timeout(120)
  void oneCallSelectsTheVersionTheRulesAndCommitVotes(@TempDir Path directory) {
    List<Path> homes = IntStream.range(0, 4).mapToObj(i -> directory.resolve("node" + i)).toList();
    List<PublicKey> keys = homes.stream().map(home -> NodeHome.of(home).publicKey()).toList();
    Genesis plain = Genesis.of(Committee.ofEqualStake(keys));
    Genesis expected = StateRules.third(plain.withProtocolVersion(2), 1);
    StateMachine<Long> counter = (state, call, block) -> Outcome.done(state.add("n", 1));
    MemoryNetwork network = MemoryNetwork.create();
    List<ReplicatedState<Long>> nodes = new ArrayList<>();
    try {
      for (Path home : homes) {
        nodes.add(
            ReplicatedState.builder(counter, Backend.memory())
                .home(home)
                .recommended(nodes.isEmpty() ? expected : plain)
                .options(options -> options.withStartMode(StartMode.FOUNDING))
                .transport(run -> network.endpoint(run.id()))
                .start());
        assertEquals(expected, GenesisFile.read(home.resolve("genesis.json")));
      }
      ReplicatedState<Long> node = nodes.get(0);
      for (int i = 0; node.engine().epochStatus().decidedByCommitVotes() == 0; i++) {
        assertTrue(i < 50, "no block was decided by commit votes");
        node.execute(Transaction.ofUtf8("call")).join();
      }
    } finally {
      nodes.forEach(ReplicatedState::close);
    }
  }
}
