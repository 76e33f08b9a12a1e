package io.hotshot4j.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.Role;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.testkit.FreePorts;
import io.hotshot4j.transport.tcp.MeshOptions;
import io.hotshot4j.transport.tcp.MeshTransport;
import io.hotshot4j.transport.tcp.PeerAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A state machine that prunes its blocks gains a member by approval, on the mesh. */
@Tag("slow")
@Timeout(180)
class ApprovedMembersTest {
  private static final StateMachine<Long> COUNTER =
      (state, _, _) -> Outcome.done(state.add("n", 1));

  private final PeerAddress first = new PeerAddress("127.0.0.1", FreePorts.next());
  private final NodeHome founder;
  private final NodeHome newcomer;
  private final Genesis genesis;

  ApprovedMembersTest(@TempDir Path directory) {
    founder = NodeHome.of(directory.resolve("founder"));
    newcomer = NodeHome.of(directory.resolve("newcomer"));
    genesis =
        Driver.withNewestRules(Genesis.of(Committee.ofEqualStake(List.of(founder.publicKey()))));
  }

  private ReplicatedState<Long> start(NodeHome home, int port, Members members) {
    return ReplicatedState.builder(
            COUNTER, Backend.jdbc("jdbc:sqlite:" + home.path().resolve("state.db")))
        .home(home)
        .genesis(genesis)
        .transport(local ->
            MeshTransport.open(
                MeshOptions.of(local)
                    .withHost("127.0.0.1")
                    .withPort(port)
                    .withPeers(List.of(first))))
        .options(options -> options.withSnapshotEvery(10).withRetainedBlocks(5))
        .with(members)
        .start();
  }

  private static long add(ReplicatedState<Long> node) {
    node.execute(Transaction.ofUtf8("+1")).join();
    return node.read(Consistency.LINEARIZABLE, state -> state.getLong("n")).join();
  }

  @Test
  void aNewcomerIsAdmittedAndStartsFromASnapshot() {
    Members members = Members.create();
    Change change;
    try (ReplicatedState<Long> node = start(founder, first.port(), members)) {
      do {
        add(node);
      } while (node.engine().decided(new BlockHeight(1)).isPresent());
      change = members.propose(Duration.ofHours(1), next -> next.add(Seat.of(newcomer.key())));
      members.submit(change.approvedBy(Ed25519.signer(founder.key())));
      // Several snapshots fall due meanwhile, and must not let the node prune the change.
      for (int i = 0; i < 40; i++) {
        add(node);
      }
    }
    try (ReplicatedState<Long> node = start(founder, first.port(), Members.create());
        ReplicatedState<Long> joined = start(newcomer, FreePorts.next(), Members.create())) {
      long count;
      do {
        count = add(node);
      } while (joined.engine().status().role() != Role.MEMBER);
      assertEquals(count + 1, add(joined));
      assertEquals(
          change.next().committee(), joined.engine().epochStatus().membership().committee());
    }
  }
}
