package io.hotshot4j.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotshot4j.api.types.BlockHeight;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.harness.Founders;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.light.CertifiedStateProof;
import io.hotshot4j.light.FinalityVerifier;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.internal.app.Script;
import io.hotshot4j.state.internal.app.SimulatedL1Inbox;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.receipt.BlockReceipt;
import io.hotshot4j.state.receipt.CallReceipt;
import io.hotshot4j.state.receipt.MessageReceipt;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Messages from L1 in receipts, the history and proofs, across a restart on each backend. */
@Timeout(120)
class L1BackendsTest {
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
        .with(Members.create())
        .crypto(Ed25519.suite(KEY))
        .transport(node -> MemoryNetwork.create().endpoint(node.id()));
  }

  @ParameterizedTest
  @Tag("slow")
  @ValueSource(strings = {"", "jdbc:sqlite:%s", "jdbc:h2:%s;WRITE_DELAY=0"})
  void aNodeWithoutAFollowerRestartsWithEverything(String backend) throws Exception {
    BlockHeight height;
    try (var node = builder(backend).l1Source(inbox).start()) {
      node.execute(Transaction.ofUtf8("add b 1")).join();
      for (String script : List.of("emit e lost; keep; boom", "add a 5; emit e paid")) {
        inbox.send(
            index -> new L1Message(index, Bytes.wrap(new byte[20]), 0, 0, Bytes.ofUtf8(script)));
      }
      height = node.execute(Transaction.ofUtf8("await a; emit e call; add b 1")).join().height();
    }
    try (var node = builder(backend).start()) {
      BlockingQueue<BlockReceipt> blocks = new LinkedBlockingQueue<>();
      node.subscribe(BlockHeight.GENESIS, blocks::add);
      List<MessageReceipt> messages = new ArrayList<>();
      List<String> events = new ArrayList<>();
      for (long left = height.value(); left > 0; left--) {
        BlockReceipt block = blocks.take();
        messages.addAll(block.l1Messages());
        block.events().forEach(event -> events.add(event.data().utf8()));
        block.calls().forEach(call -> assertEquals(CallReceipt.Status.DONE, call.status()));
      }
      assertEquals(List.of("paid", "call"), events);
      assertEquals(
          List.of(Optional.of("java.io.IOException: unknown command boom"), Optional.empty()),
          messages.stream().map(MessageReceipt::failure).toList());

      BlockHeight failed =
          node.read(Consistency.LINEARIZABLE, it -> it.l1Failure(0)).join().orElseThrow();
      Consistency before = Consistency.at(new BlockHeight(failed.value() - 1));
      assertEquals(Optional.empty(), node.read(before, StateView::l1Position).join());
      assertEquals(2, node.l1Status().position().orElseThrow().next());

      var verifier = new FinalityVerifier(GENESIS, Ed25519.quorumScheme());
      for (String key : List.of("a", "absent")) {
        CertifiedStateProof proof = node.prove(Consistency.LINEARIZABLE, key).join();
        assertEquals(
            key.equals("a") ? Optional.of(5L) : Optional.empty(),
            proof.verify(verifier, Bytes.ofUtf8(key)).map(Bytes::toLong));
      }
    }
  }
}
