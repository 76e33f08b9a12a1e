package io.hotshot4j.bench.traffic;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.bench.Allocation;
import io.hotshot4j.runtimesim.kit.Universe;
import io.hotshot4j.storage.MemoryStorage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * How often a payload is copied into new memory, by all threads of all nodes together.
 *
 * <p>Through the CDN, the code copies a transaction 7 times between its binary submission and the
 * log of another sequencer. The receiving node copies it into an array. The leader copies it into
 * the payload, a frame and the socket buffer. The CDN server uses one buffer for all receivers.
 * Each member copies it into a frame and the log buffer.
 *
 * <p>Forwarding it to the leader, at most 64 KiB per view, adds 6 copies: a list, a frame, the
 * socket buffer, the CDN server's buffer, a frame at the leader, and a separate array so that the
 * frame can be released.
 *
 * <p>These counts exclude the kernel, the JDK's channels and the database. The query database
 * copies the payloads that it stores once more. The mesh encrypts a large payload from its frame,
 * and decrypts it into the receiver's frame.
 */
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
