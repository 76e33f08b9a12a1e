package io.hotshot4j.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A home that is older than its database may lack votes, so its member must not sign. */
@Tag("slow")
@Timeout(90)
class RolledBackHomeTest {
  private static final StateMachine<Long> COUNTER =
      (state, _, _) -> Outcome.done(state.add("n", 1));

  @TempDir private Path directory = Path.of(".");

  private ReplicatedState<Long> start(Path home, String database) {
    return ReplicatedState.builder(
            COUNTER, Backend.jdbc("jdbc:sqlite:" + directory.resolve(database)))
        .home(home)
        .transport(node -> MemoryNetwork.create().endpoint(node.id()))
        .start();
  }

  private void count(Path home, long expected) {
    try (var node = start(home, "state.db")) {
      assertEquals(expected, node.execute(Transaction.ofUtf8("")).join().result());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theSafetyRecordIsInDoubtWithThatDatabaseAndWithAnyOther(boolean hasSnapshotInBetween)
      throws IOException {
    Path home = directory.resolve("home");
    Path older = directory.resolve("older");
    Committee only = Committee.ofEqualStake(List.of(NodeHome.of(home).publicKey()));
    NodeHome.of(home).store(Driver.withNewestRules(Genesis.of(only)));
    count(home, 1);
    try (Stream<Path> files = Files.walk(home)) {
      for (Path file : files.toList()) {
        Files.copy(file, older.resolve(home.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
    count(home, 2);
    if (hasSnapshotInBetween) {
      try (var node = start(home, "state.db")) {
        node.read(Consistency.LINEARIZABLE, _ -> true).join();
        node.engine().takeSnapshot().toCompletableFuture().join();
      }
      try (var files = Files.newDirectoryStream(home.resolve("consensus"), "snapshot*")) {
        for (Path file : files) {
          Files.copy(
              file, older.resolve(home.relativize(file)), StandardCopyOption.REPLACE_EXISTING);
        }
      }
    }
    count(home, 3);
    for (String database : List.of("state.db", "empty.db")) {
      try (var node = start(older, database)) {
        assertTrue(node.engine().status().rejoining().isPresent(), database);
      }
    }
  }
}
