package io.hotshot4j.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.storage.ConsensusStorage;
import io.hotshot4j.api.storage.ForwardingStorage;
import io.hotshot4j.api.storage.SnapshotStore;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.core.message.SnapshotRequest;
import io.hotshot4j.core.message.SnapshotResponse;
import io.hotshot4j.storage.MemoryStorage;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A new node whose storage stops at any step of a streamed join completes it at the next start. */
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
class StreamedJoinTest {
  private static final List<Integer> CHUNKS = List.of(300_000, 1);
  private static final int OBSERVER = 4;
  private static final int ANCHOR = 5;

  /** Three writes, the sync, the record and the first block. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5})
  void completesAfterACrash(int steps) throws IOException {
    var member = new StreamingNode(new VirtualScheduling(), new StreamedTally(CHUNKS));
    member.snapshotUpTo(ANCHOR).storage.close();
    List<ScriptedPeer<SnapshotRequest>> others = new ArrayList<>();
    try (TestNetwork network = TestNetwork.of(4)) {
      network.nodes.put(
          0, network.builder(0).application(member.tally).storage(member.storage).start());
      for (int index = 1; index < OBSERVER; index++) {
        others.add(
            new ScriptedPeer<>(
                network, index, SnapshotRequest.class, _ -> Optional.of(SnapshotResponse.NONE)));
      }
      StreamedTally tally = new StreamedTally(CHUNKS);
      MemoryStorage storage = MemoryStorage.create();
      NodeBuilder first =
          network.builder(OBSERVER).application(tally).storage(new Stopping(storage, steps));
      HotShotException failure = assertThrows(HotShotException.class, first::start);
      assertTrue(failure.toString().contains("power"), failure::toString);
      assertEquals(steps < 5 ? 0 : ANCHOR, tally.height, "only a recorded snapshot is restored");

      network.nodes.put(
          OBSERVER, network.builder(OBSERVER).application(tally).storage(storage).start());

      Await.until("it has caught up", () -> tally.height == StreamingNode.LENGTH);
      assertEquals(ANCHOR, tally.restoredAt);
      assertEquals(member.tally.state, tally.state);
      List<String> files = storage.snapshotStore().orElseThrow().names();
      assertEquals(1, files.stream().filter(name -> !name.startsWith("history-")).count());
    } finally {
      others.forEach(ScriptedPeer::close);
    }
  }

  /** Fails after so many changes to snapshots, or else at the first block. */
  private static final class Stopping extends ForwardingStorage {
    private final AtomicInteger left;
    private final SnapshotStore store;

    Stopping(ConsensusStorage storage, int steps) {
      super(new DyingStorage(storage));
      left = new AtomicInteger(steps);
      store = storage.snapshotStore().orElseThrow();
    }

    private void step() throws IOException {
      if (left.getAndDecrement() <= 0) {
        throw new IOException("the power fails");
      }
    }

    @Override
    public void keepSnapshot(Bytes snapshot) throws IOException {
      step();
      super.keepSnapshot(snapshot);
    }

    @Override
    public Optional<SnapshotStore> snapshotStore() {
      InvocationHandler counting =
          (_, method, arguments) -> {
            if (Set.of("write", "sync").contains(method.getName())) {
              step();
            }
            return method.invoke(store, arguments);
          };
      return Optional.of(
          (SnapshotStore)
              Proxy.newProxyInstance(
                  getClass().getClassLoader(), new Class<?>[] {SnapshotStore.class}, counting));
    }
  }
}
