package io.hotshot4j.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A state machine with Members restarts after its blocks were pruned. */
@Tag("slow")
@Timeout(60)
class PrunedMembersTest {
  private static final StateMachine<Long> COUNTER =
      (state, _, _) -> Outcome.done(state.add("n", 1));

  private final NodeHome founder;
  private final Genesis genesis;
  private final MemoryNetwork network = MemoryNetwork.create();

  PrunedMembersTest(@TempDir Path directory) {
    founder = NodeHome.of(directory.resolve("founder"));
    genesis =
        Driver.withNewestRules(Genesis.of(Committee.ofEqualStake(List.of(founder.publicKey()))));
  }

  private ReplicatedState<Long> start(String database, Members members) {
    return start(founder, database, members);
  }

  private ReplicatedState<Long> start(NodeHome home, String database, Members members) {
    return ReplicatedState.builder(
            COUNTER, Backend.jdbc("jdbc:sqlite:" + founder.path().resolve(database)))
        .home(home)
        .genesis(genesis)
        .transport(local -> network.endpoint(local.id()))
        .options(options -> options.withSnapshotEvery(10).withRetainedBlocks(5))
        .with(members)
        .start();
  }

  private static long add(ReplicatedState<Long> node) {
    node.execute(Transaction.ofUtf8("+1")).join();
    return node.read(Consistency.LINEARIZABLE, state -> state.getLong("n")).join();
  }

  private static void pruneAllSoFar(ReplicatedState<Long> node) {
    BlockHeight now = node.summary().height().next();
    do {
      add(node);
      add(node);
    } while (node.engine().decided(now).isPresent());
  }

  /** Later headers still link to the block of the withdrawal. */
  @Test
  void restartsAfterAWithdrawal() {
    Members members = Members.create();
    long count;
    try (ReplicatedState<Long> node = start("state.db", members)) {
      add(node);
      Change withdrawal = members.propose(Duration.ofHours(1), _ -> {});
      members.submit(withdrawal.approvedBy(Ed25519.signer(founder.key())));
      while (members.status().orElseThrow().lastNumber() == 0) {
        add(node);
      }
      pruneAllSoFar(node);
      count = add(node);
    }
    try (ReplicatedState<Long> node = start("state.db", Members.create())) {
      assertEquals(count + 1, add(node));
    }
  }

  @Test
  void aPendingChangeSurvivesPruningRestartsAndJoins(@TempDir Path other) {
    Members members = Members.create();
    try (ReplicatedState<Long> node = start("state.db", members)) {
      add(node);
      Change change =
          members.propose(
              Duration.ofHours(1),
              next ->
                  next.add(
                      new Seat(
                          new Member(Ed25519.insecureKeyPair(9).publicKey(), 1),
                          Optional.empty())));
      members.submit(change.approvedBy(Ed25519.signer(founder.key())));
      while (members.status().orElseThrow().lastNumber() == 0) {
        add(node);
      }
      pruneAllSoFar(node);
    }
    // Each header repeats the hash of the change, so a node without it could not follow.
    try (ReplicatedState<Long> node = start("state.db", Members.create());
        ReplicatedState<Long> joined = start(NodeHome.of(other), "joined.db", Members.create())) {
      assertEquals(add(node) + 1, add(joined));
    }
    assertEquals(List.of(), ReplicatedState.chainTools(other).unknownFiles());
  }

  @Test
  void startsOnAnOlderDatabase() {
    try (ReplicatedState<Long> node = start("old.db", Members.create())) {
      add(node);
    }
    long count;
    try (ReplicatedState<Long> node = start("new.db", Members.create())) {
      add(node);
      pruneAllSoFar(node);
      count = add(node);
    }
    try (ReplicatedState<Long> node = start("old.db", Members.create())) {
      assertEquals(count + 1, add(node));
    }
  }
}
