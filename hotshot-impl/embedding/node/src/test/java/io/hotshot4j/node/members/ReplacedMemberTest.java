package io.hotshot4j.node.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.Role;
import io.hotshot4j.api.app.Application;
import io.hotshot4j.api.app.DecidedBlock;
import io.hotshot4j.api.app.ProposedBlock;
import io.hotshot4j.api.app.StateRef;
import io.hotshot4j.api.app.Verdict;
import io.hotshot4j.api.types.CanonicalWriter;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.PublicKey;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The members of a custom application replace one of them, through the exported API alone. */
@Timeout(120)
class ReplacedMemberTest {
  private final MemoryNetwork network = MemoryNetwork.create();
  private final List<Node> nodes = new ArrayList<>();
  private final List<Members> extensions = new ArrayList<>();
  private final List<NodeHome> homes;
  private final Genesis genesis;
  private final Path file;

  ReplacedMemberTest(@TempDir Path directory) {
    homes = IntStream.range(0, 5).mapToObj(i -> NodeHome.of(directory.resolve("n" + i))).toList();
    genesis = Genesis.of(Committee.ofEqualStake(keys(0, 4)));
    file = directory.resolve("change.json");
  }

  /** Its state changes in every block, also in the engine's fallback blocks. */
  private static final class HashChain implements Application {
    @Override
    public CompletionStage<Verdict> validate(ProposedBlock block) {
      CanonicalWriter state = new CanonicalWriter(64).hash(block.parentState().commitment());
      Hash next = state.hash(block.payload().merkleRoot()).sha256();
      return CompletableFuture.completedStage(Verdict.accept(StateRef.of(next)));
    }

    @Override
    public CompletionStage<Void> onDecide(DecidedBlock block) {
      return CompletableFuture.allOf();
    }
  }

  private List<PublicKey> keys(int from, int until) {
    return homes.subList(from, until).stream().map(NodeHome::publicKey).toList();
  }

  private Node.Builder builder(NodeHome home) {
    return Node.builder(home)
        .genesis(genesis)
        .application(_ -> new HashChain())
        .transport(run -> network.endpoint(run.id()));
  }

  private void start(NodeHome home) {
    Node.Builder builder = builder(home);
    // snippet:add
    Members members = Members.create();
    Node node = builder.with(members).start();
    // end:add
    extensions.add(members);
    nodes.add(node);
  }

  @AfterEach
  void stop() {
    nodes.forEach(Node::close);
  }

  private void approve(NodeHome home) {
    // snippet:approve
    ChangeFile.write(file, ChangeFile.read(file).approvedBy(Ed25519.signer(home.key())));
    // end:approve
  }

  private void decide(Node node, String text) {
    node.engine().submitForReceipt(Transaction.ofUtf8(text)).toCompletableFuture().join();
  }

  @Test
  @Tag("slow")
  void aQuorumReplacesAMemberAndFewerCannot() {
    homes.subList(0, 4).forEach(this::start);
    decide(nodes.get(0), "before");
    Members members = extensions.get(1);
    PublicKey leaver = homes.get(0).publicKey();
    Seat newcomer = Seat.of(homes.get(4).key());
    // snippet:propose
    Change change = members.propose(Duration.ofDays(7), next -> next.remove(leaver).add(newcomer));
    ChangeFile.write(file, change);
    // end:propose

    homes.subList(1, 3).forEach(this::approve);
    assertThrows(ChangeException.class, () -> approve(homes.get(4)));
    ChangeException refusal =
        assertThrows(ChangeException.class, () -> members.submit(ChangeFile.read(file)));
    assertEquals("too_few_approvals", refusal.code());
    decide(nodes.get(1), "unchanged");
    assertEquals(Optional.empty(), members.status().orElseThrow().held());
    assertEquals(0, members.status().orElseThrow().lastNumber());

    approve(homes.get(3));
    // snippet:submit
    members.submit(ChangeFile.read(file));
    // end:submit
    // The change becomes due on an idle network, and waits for the newcomer.
    Eventually.value("the change is due", () -> members.status().flatMap(ChangeStatus::due));
    assertEquals(Optional.of(change.expires()), members.status().flatMap(ChangeStatus::dueExpiry));
    nodes.get(1).close();
    start(homes.get(1));
    decide(nodes.get(4), "restarted");
    assertEquals(Optional.of(change.next()), extensions.get(4).status().orElseThrow().due());

    start(homes.get(4));
    Node joined = nodes.get(5);
    for (int i = 0; joined.engine().status().role() != Role.MEMBER; i++) {
      decide(joined, "meanwhile " + i);
    }
    nodes.get(0).close();
    decide(joined, "after");
    ChangeStatus status = extensions.get(5).status().orElseThrow();
    assertEquals(Committee.ofEqualStake(keys(1, 5)), status.membership().committee());
    assertEquals(change.next(), status.roster());
  }

  @Test
  void pruningNeedsSnapshots() {
    Node.Builder node = builder(homes.get(0)).options(it -> it.withRetainedBlocks(10));
    Exception refusal = assertThrows(HotShotException.class, node.with(Members.create())::start);
    assertTrue(String.valueOf(refusal.getMessage()).contains("Members always needs snapshots"));
  }
}
