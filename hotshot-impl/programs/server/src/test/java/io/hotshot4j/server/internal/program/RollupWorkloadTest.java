package io.hotshot4j.server.internal.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.LocalNode;
import io.hotshot4j.api.Timing;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.program.internal.loopback.LoopbackClient;
import io.hotshot4j.server.internal.api.RollupApi;
import io.hotshot4j.state.Backend;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.state.StateBuilder;
import io.hotshot4j.state.StateRules;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.storage.internal.shared.StorageView;
import io.hotshot4j.support.internal.genesis.GenesisRulesAndMachineVersion;
import io.hotshot4j.support.internal.warmup.WarmUpWorkload;
import io.hotshot4j.transport.Transport;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class RollupWorkloadTest {
  @Test
  void theThrowawayServersRefuseRequestsWithoutTheToken(@TempDir Path home) throws Exception {
    var owned = new ArrayDeque<AutoCloseable>();
    Genesis genesis = Genesis.of(Committee.ofEqualStake(List.of(NodeHome.of(home).publicKey())));
    try {
      WarmUpWorkload.Client client =
          new RollupWorkload().start(new OneMember(List.of(home), genesis, owned));
      RollupApi api =
          (RollupApi) owned.stream().filter(RollupApi.class::isInstance).findAny().orElseThrow();
      try (var anonymous = new LoopbackClient(api.port())) {
        byte[] request =
            SampleMachine.request(StateRules.newest(genesis, new SampleMachine()), 0)
                .encoded()
                .toByteArray();
        assertEquals(Optional.empty(), anonymous.post("/v0/requests", request));
      }
      client.submit(0);
    } finally {
      for (AutoCloseable each : owned) {
        each.close();
      }
    }
  }

  private record OneMember(List<Path> homes, Genesis genesis, Deque<AutoCloseable> owned)
      implements WarmUpWorkload.Network {
    @Override
    public Transport connect(LocalNode member) {
      return MemoryNetwork.create().endpoint(member.id());
    }

    @Override
    public int startCdn(Timing timing) {
      throw new UnsupportedOperationException();
    }

    @Override
    public <T extends AutoCloseable> T own(T resource) {
      owned.push(resource);
      return resource;
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theWarmUpDecidesWithoutTheNodesMachine(boolean overHttp, @TempDir Path home) {
    AtomicInteger calls = new AtomicInteger();
    StateMachine<Integer> machine = (_, _, _) -> Outcome.done(calls.incrementAndGet());
    StateBuilder<Integer> builder =
        ReplicatedState.builder(machine, Backend.memory())
            .home(home)
            .genesis(
                GenesisRulesAndMachineVersion.newest(1)
                    .applyTo(
                        Genesis.of(Committee.ofEqualStake(List.of(NodeHome.of(home).publicKey())))))
            .transport(node -> MemoryNetwork.create().endpoint(node.id()))
            .warmUp();
    try (var node = (overHttp ? builder.with(new RollupWorkload()) : builder).start()) {
      Eventually.retryUntil(
          "the warm-up decides",
          () -> {
            try (StorageView view = StorageView.openInUse(home.resolve(".warm-up/a/consensus"))) {
              return view.state().lastDecided().orElseThrow().value() > 30;
            }
          });
      assertEquals(0, calls.get());
      assertTrue(node.readiness().isReady());
    }
    assertFalse(Files.exists(home.resolve(".warm-up")));
  }
}
