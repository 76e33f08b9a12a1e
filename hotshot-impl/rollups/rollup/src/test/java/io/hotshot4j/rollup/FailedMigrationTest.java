package io.hotshot4j.rollup;

import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailedMigrationTest {
  private record Faulty(int machineVersion) implements StateMachine<Long> {
    @Override
    public Outcome<Long> execute(Store state, Transaction call, BlockInfo block) {
      return Outcome.done(0L);
    }

    @Override
    public boolean migrate(Store state, BlockInfo block) {
      throw new IllegalStateException("a slip");
    }
  }

  @Test
  @Tag("slow")
  void isTheFirstProblem(@TempDir Path home) throws Exception {
    Genesis genesis = OneMember.genesis(home);
    var node =
        ReplicatedState.builder(new Faulty(2), Backend.memory())
            .home(home)
            .genesis(genesis)
            .transport(self -> MemoryNetwork.create().endpoint(self.id()));
    try (FakeBridge bridge = new FakeBridge(FakeBridge.genuine(genesis));
        Rollup<Long> rollup =
            Rollup.builder(node, bridge.address.toString(), bridge.url())
                .pollInterval(Duration.ofMillis(100))
                .start()) {
      Eventually.until(
          "the problem",
          () -> rollup.problem().orElse("").matches("the migration.*a slip.*"),
          rollup::problem);
    }
  }
}
