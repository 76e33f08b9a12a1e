package io.hotshot4j.state;

import static io.hotshot4j.state.internal.app.Script.address;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.types.Block;
import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.CanonicalReader;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.DecodeException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Sha256;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.harness.Founders;
import io.hotshot4j.l1.Claim;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.Withdrawal;
import io.hotshot4j.l1.internal.BridgeAccess;
import io.hotshot4j.light.BlockTree;
import io.hotshot4j.light.MerklePath;
import io.hotshot4j.light.StateProof;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.internal.app.Script;
import io.hotshot4j.state.internal.app.SimulatedL1Inbox;
import io.hotshot4j.state.internal.bridge.BridgeReads;
import io.hotshot4j.state.internal.front.ConsistentReads;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.receipt.MessageReceipt;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Refunds, proofs and claims on running nodes. */
@Timeout(120)
class BridgeAccessTest {
  private static final KeyPair KEY = Ed25519.insecureKeyPair(0);
  private static final Genesis GENESIS =
      Driver.withNewestRules(Genesis.of(Committee.ofEqualStake(Ed25519.publicKeys(List.of(KEY)))));

  private final SimulatedL1Inbox inbox =
      new SimulatedL1Inbox(GENESIS, List.of(Ed25519.signer(KEY)));

  @TempDir private Path directory = Path.of(".");

  private StateBuilder<String> builder(String backend) {
    return ReplicatedState.builder(
            new Script(0),
            backend.isEmpty()
                ? Backend.memory()
                : Backend.jdbc(backend.formatted(directory.resolve("db"))))
        .home(Founders.home(directory.resolve("home"), KEY.publicKey()))
        .genesis(GENESIS)
        .history(0, 0)
        .crypto(Ed25519.suite(KEY))
        .transport(node -> MemoryNetwork.create().endpoint(node.id()));
  }

  /** Checks the hashes from the header down to a leaf with this key, and returns its value. */
  private static Bytes proved(Block block, Bytes encoded, int key) throws DecodeException {
    StateProof proof = StateProof.read(new CanonicalReader(encoded));
    assertEquals(1, proof.machineVersion(block.header()));
    List<Bytes> nodes = proof.nodes();
    assertEquals(proof.regime().getFirst(), nodes.getFirst());
    for (int i = 1; i < nodes.size(); i++) {
      String child = Bytes.wrap(Sha256.hash(nodes.get(i)).toByteArray()).toHex();
      assertTrue(nodes.get(i - 1).toHex().contains(child));
    }
    CanonicalReader leaf = new CanonicalReader(nodes.getLast());
    assertEquals(List.of(0, 1, key), List.of(leaf.u8(), leaf.i32(), leaf.u8()));
    return leaf.bytes(100, "value");
  }

  private static long check(BridgeAccess access) throws DecodeException {
    BridgeAccess.Account account = access.proveLatest().join();
    assertEquals(
        account.position().orElseThrow().encoded(),
        proved(account.block(), account.positionProof(), 5));
    Bytes value = proved(account.block(), account.accountProof(), 7);
    long count = account.withdrawals();
    assertEquals(count, value.slice(8, 8).toLong());
    Claim claim = access.claims(address(count == 1 ? 7 : 1), count - 1, count, 1).join().getFirst();
    Hash leaf = BlockTree.leafHash(claim.withdrawal().commitment());
    assertEquals(
        Optional.of(Hash.of(value.slice(16, 32).toByteArray())),
        MerklePath.root(leaf, count - 1, count, claim.path()));
    return count;
  }

  @ParameterizedTest
  @Tag("slow")
  @ValueSource(strings = {"", "jdbc:sqlite:%s", "jdbc:h2:%s;WRITE_DELAY=0"})
  void aNodeWithoutHistoryProvesAMovingChainAndAfterARestart(String backend) throws Exception {
    inbox.send(index -> new L1Message(index, address(7), 0, 3, Bytes.ofUtf8("boom")));
    inbox.send(index -> new L1Message(index, address(7), 0, 100, Bytes.ofUtf8("add a 1")));
    try (var node = builder(backend).l1Source(inbox).start()) {
      BlockHeight first = node.execute(Transaction.ofUtf8("await a")).join().height();
      CompletableFuture<?> load = CompletableFuture.completedFuture("");
      for (int i = 0; i < 10; i++) {
        load = load.thenCompose(_ -> node.execute(Transaction.ofUtf8("pay 1 1")));
      }
      do {
        check(new BridgeReads((ConsistentReads.Source) node));
      } while (!load.isDone());
      load.join();
      var old = new BridgeReads((ConsistentReads.Source) node).proveAt(first);
      Driver.mentions(assertThrows(RuntimeException.class, old::join), "is not retained");
    }
    try (var node = builder(backend).start()) {
      node.execute(Transaction.ofUtf8("pay 1 1")).join();
      assertEquals(12, check(new BridgeReads((ConsistentReads.Source) node)));
      BlockingQueue<MessageReceipt> messages = new LinkedBlockingQueue<>();
      node.subscribe(BlockHeight.GENESIS, block -> messages.addAll(block.l1Messages()));
      assertEquals(3, messages.take().refund().orElseThrow().gwei());
    }
  }

  @Test
  void aLocalClusterTakesDepositsAndShowsRefunds() {
    try (var cluster = LocalCluster.start(1, new Script(0))) {
      MessageReceipt done = cluster.deposit(address(7), 5, Bytes.ofUtf8("emit refund x"));
      assertEquals(Optional.empty(), done.refund());
      assertEquals(1, done.events().size());

      MessageReceipt failed = cluster.deposit(address(7), 3, Bytes.ofUtf8("emit e x; keep; boom"));
      assertEquals(
          Optional.of(new Withdrawal(0, address(7), 3, OptionalLong.of(1))), failed.refund());
      assertEquals(List.of(), failed.events());

      Bytes boom = Bytes.ofUtf8("boom");
      assertEquals(Optional.empty(), cluster.deliverL1Message(address(7), 0, boom).refund());
      assertThrows(IllegalArgumentException.class, () -> cluster.deposit(address(7), 0, boom));
      assertEquals(
          5, cluster.node(0).read(Consistency.LINEARIZABLE, StateView::bridgedGwei).join());
    }
  }
}
