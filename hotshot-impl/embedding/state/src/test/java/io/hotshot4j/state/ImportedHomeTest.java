package io.hotshot4j.state;

import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.node.NodeException;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class ImportedHomeTest {
  private static ReplicatedState<Long> start(Path home, Genesis genesis) {
    StateMachine<Long> counter = (state, _, _) -> Outcome.done(state.add("n", 1));
    return ReplicatedState.builder(counter, Backend.jdbc("jdbc:sqlite:" + home + ".db"))
        .home(home)
        .genesis(genesis)
        .transport(local -> MemoryNetwork.create().endpoint(local.id()))
        .start();
  }

  @Test
  void anImportGetsANewKeyButARestoredMemberDoesNot(@TempDir Path directory) throws IOException {
    Path source = directory.resolve("source");
    Path target = directory.resolve("target");
    Path file = directory.resolve("chain");
    Genesis genesis =
        Driver.withNewestRules(
            Genesis.of(Committee.ofEqualStake(List.of(NodeHome.of(source).publicKey()))));
    try (ReplicatedState<Long> node = start(source, genesis)) {
      node.execute(Transaction.ofUtf8("+1")).join();
    }
    ReplicatedState.chainTools(source).export(file, OptionalLong.empty(), OptionalLong.empty());
    try (InputStream in = Files.newInputStream(file)) {
      ReplicatedState.chainTools(target).genesis(genesis).importChain(in, "chain");
    }
    start(target, genesis).close();
    assertNotEquals(NodeHome.of(source).publicKey(), NodeHome.of(target).publicKey());

    Path restored = directory.resolve("restored");
    ReplicatedState.chainTools(source).backup(directory.resolve("backup"));
    ReplicatedState.chainTools(restored).restore(directory.resolve("backup"));
    NodeException refusal = assertThrows(NodeException.class, () -> start(restored, genesis));
    assertTrue(refusal.toString().contains("Restore the key"), refusal::toString);
  }
}
