package io.hotshot4j.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.storage.StateBackend;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.node.NodeExtension;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.NodeRun;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.internal.app.StateApplication;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.storage.MemoryStorage;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The log may lose only those blocks that no start after a power failure needs. */
@Tag("slow")
@Timeout(value = 90, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PowerLossTest {
  private static final StateMachine<Long> COUNTER =
      (state, _, _) -> Outcome.done(state.add("n", 1));

  @TempDir private Path directory = Path.of(".");

  private StateBackend backend(String kind) {
    String sqlite = "jdbc:sqlite:" + directory.resolve("state.db") + "?journal_mode=WAL";
    return switch (kind) {
      case "memory" -> Backend.memory();
      case "H2" -> Backend.jdbc("jdbc:h2:" + directory.resolve("state") + ";WRITE_DELAY=0");
      default -> Backend.jdbc(sqlite + "&synchronous=" + kind);
    };
  }

  @ParameterizedTest
  @CsvSource({
    "NORMAL, 0, true, true",
    "OFF, 0, true, false",
    "H2, 0, true, false",
    "memory, 0, true, false",
    "memory, 0, false, true",
    "OFF, 1000, true, true"
  })
  void keepsBlocksUnlessAFlushIsDurableOrReplaceable(
      String kind, long snapshotEvery, boolean isLogOnDisk, boolean releasesBlocks) {
    NodeHome home = NodeHome.of(directory.resolve("home"));
    CompletableFuture<Application> application = new CompletableFuture<>();
    StateBuilder<Long> builder =
        ReplicatedState.builder(COUNTER, backend(kind))
            .home(home)
            .genesis(
                Driver.withNewestRules(
                    Genesis.of(Committee.ofEqualStake(List.of(home.publicKey())))))
            .options(it -> it.withSnapshotEvery(snapshotEvery).withRetainedBlocks(0))
            .transport(node -> MemoryNetwork.create().endpoint(node.id()))
            .with(
                new NodeExtension() {
                  @Override
                  public Application wrapApplication(NodeRun run, Application inner) {
                    application.complete(inner);
                    return inner;
                  }
                });
    if (!isLogOnDisk) {
      builder.storage(MemoryStorage.create());
    }
    try (ReplicatedState<Long> node = builder.start()) {
      node.execute(Transaction.ofUtf8("tick")).join();
      var state = (StateApplication<?>) application.join();
      state.decided().versions().flush();
      assertEquals(releasesBlocks, state.durableHeight().orElseThrow().value() > 0);
    }
  }
}
