package io.hotshot4j.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.DivergenceException;
import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.internal.app.TestBackend;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node that postpones {@code genesis} fails its start as a founder does. */
@Tag("slow")
@Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ObserverStartTest {
  private final Path directory;
  private final Genesis genesis;

  ObserverStartTest(@TempDir Path directory) {
    this.directory = directory;
    var member = NodeHome.of(directory.resolve("member")).publicKey();
    genesis = Driver.withNewestRules(Genesis.of(Committee.ofEqualStake(List.of(member))));
  }

  private void start(Genesis chain, StateBackend backend) {
    ReplicatedState.builder((_, _, _) -> Outcome.done(""), backend)
        .home(directory.resolve("observer"))
        .genesis(chain)
        .transport(node -> MemoryNetwork.create().endpoint(node.id()))
        .start()
        .close();
  }

  @Test
  void aBackendThatHasNeverTakenAWriteIsNotWaitedFor() {
    TestBackend backend = new TestBackend();
    backend.writesLeft = 0;
    var failure = assertThrows(HotShotException.class, () -> start(genesis, backend));
    assertTrue(failure.toString().contains("disk full"), failure::toString);
  }

  @Test
  void anotherInitialStateIsADivergence() {
    Genesis other = genesis.withInitialState(genesis.hash());
    var failure = assertThrows(DivergenceException.class, () -> start(other, Backend.memory()));
    assertEquals(BlockHeight.GENESIS, failure.height());
  }
}
