package io.hotshot4j.bench.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.bench.Allocation;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.storage.MemoryStorage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How often a payload is copied into new memory, by all threads of all nodes together. */
@Tag("slow")
class CopyGuardTest {
  private static final int TRANSACTIONS = 4;
  private static final int BYTES = 500_000;
  private static final int WARM_UP = 10;
  private static final int VIEWS = 14;

  /**
   * The leader makes the transactions, the payload and the frame. Whoever receives it copies
   * nothing.
   */
  @ParameterizedTest
  @ValueSource(ints = {4, 7})
  void onlyTheLeaderCopiesAPayload(int nodes) {
    VirtualNetwork network =
        new VirtualNetwork(
            nodes,
            TRANSACTIONS,
            BYTES,
            new VirtualNetwork.Probe() {
              /** Large enough to use its chunks again. */
              @Override
              public ConsensusStorage storage(int node, Universe universe) {
                return MemoryStorage.create(8L * TRANSACTIONS * BYTES);
              }
            });
    network.runToHeight(WARM_UP);
    long before = Allocation.bytes();
    network.runToHeight(WARM_UP + VIEWS);
    double copies = (Allocation.bytes() - before) / (double) (VIEWS * TRANSACTIONS * BYTES);
    assertEquals(3, (int) copies, copies + " times the payload in a view");
  }
}
