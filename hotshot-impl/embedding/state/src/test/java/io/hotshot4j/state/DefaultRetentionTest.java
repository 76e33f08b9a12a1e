package io.hotshot4j.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DefaultRetentionTest implements StateMachine<Long> {
  private final AtomicInteger initialized = new AtomicInteger();
  private final MemoryNetwork network = MemoryNetwork.create();
  private final Path directory;

  DefaultRetentionTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @Override
  public void genesis(Store state) {
    initialized.incrementAndGet();
    state.putLong("count", 1_000);
  }

  @Override
  public Outcome<Long> execute(Store state, Transaction call, BlockInfo block) {
    return Outcome.done(state.add("count", 1));
  }

  private StateBuilder<Long> node(String name) {
    var member = NodeHome.of(directory.resolve("member")).publicKey();
    return ReplicatedState.builder(this, Backend.memory())
        .home(directory.resolve(name))
        .genesis(Driver.withNewestRules(Genesis.of(Committee.ofEqualStake(List.of(member)))))
        .transport(node -> network.endpoint(node.id()));
  }

  private boolean hasSnapshot() throws IOException {
    try (var files = Files.list(directory.resolve("member"))) {
      return files.anyMatch(each -> Files.exists(each.resolve("snapshot")));
    }
  }

  private static long count(ReplicatedState<Long> node) {
    return node.read(Consistency.LINEARIZABLE, state -> state.getLong("count")).join();
  }

  @Test
  void largeBlocksBringASnapshotThatSparesARestartAndANewNodeTheGenesis() throws IOException {
    long count = 0;
    try (var member = node("member").start()) {
      for (int i = 0; !hasSnapshot(); i++) {
        assertTrue(i < 2_000, "no snapshot");
        Bytes call = Bytes.wrap(new byte[i < 70 ? 120 << 10 : 0]);
        count = member.execute(Transaction.of(call)).join().result();
      }
    }
    try (var member = node("member").start();
        var observer = node("observer").start()) {
      assertEquals(List.of(count, count), List.of(count(member), count(observer)));
      assertTrue(member.engine().decided(new BlockHeight(1)).isPresent());
      assertEquals(1, initialized.get());
    }
    try (var member = node("member").options(it -> it.withRetainedBlocks(10_000)).start()) {
      assertEquals(count, count(member));
      assertEquals(1, initialized.get(), "also with an explicit retention");
    }
    try (var member = node("member").options(it -> it.withSnapshotEvery(100)).start()) {
      assertEquals(count, count(member));
      assertEquals(1, initialized.get(), "and with an explicit interval");
    }
  }
}
