package io.hotshot4j.rollup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.crypto.Secp256k1;
import io.hotshot4j.crypto.Secp256k1Key;
import io.hotshot4j.ethereum.L1Connection;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.FakeL1Provider;
import io.hotshot4j.l1.L1Follower;
import io.hotshot4j.node.Node;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.settlement.Ethereum;
import io.hotshot4j.settlement.L1Contracts;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.settlement.StakedMembers;
import io.hotshot4j.state.ReplicatedState;
import io.hotshot4j.transport.memory.MemoryNetwork;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** How {@link Ethereum} joins a node. */
class EthereumTest {
  private static final List<URI> UNUSED = List.of(URI.create("http://127.0.0.1:1"));

  private static void assertFails(Class<? extends Exception> type, String text, Executable call) {
    String message = String.valueOf(assertThrows(type, call).getMessage());
    assertTrue(message.contains(text), message);
  }

  @Test
  @Tag("slow")
  void aStateMachineFollowsItsBridgeThroughTheSecondProvider(@TempDir Path home) throws Exception {
    Genesis genesis = OneMember.genesis(home);
    try (FakeBridge dead = new FakeBridge(FakeBridge.genuine(genesis));
        FakeBridge bridge = new FakeBridge(FakeBridge.genuine(genesis))) {
      dead.behave(FakeL1Provider.Behavior.DEAD);
      Ethereum ethereum =
          Ethereum.builder(List.of(dead.url(), bridge.url()))
              .bridge(bridge.address.toString())
              .build();
      assertEquals(Map.of(), ethereum.status().problems());
      try (ReplicatedState<Long> node = OneMember.node(home, genesis).with(ethereum).start()) {
        Eventually.until("a batch", () -> node.l1Status().position().isPresent(), ethereum::status);
        assertTrue(ethereum.find(Members.class).orElseThrow().committee().isPresent());
      }
      assertFails(
          IllegalStateException.class,
          "build one for each start",
          OneMember.node(home, genesis).with(ethereum)::start);
    }
  }

  @Test
  void onlyItsOwnerClosesASharedConnection(@TempDir Path home) throws Exception {
    Genesis genesis = OneMember.genesis(home);
    try (FakeBridge bridge = new FakeBridge(FakeBridge.genuine(genesis))) {
      String address = bridge.address.toString();
      L1Follower follower;
      try (L1Contracts owner = L1Contracts.connect(List.of(bridge.url()))) {
        L1Connection l1 = owner.connection();
        follower = L1Follower.builder(address, l1).build();
        L1Contracts.connect(l1).close();
        L1Wallet.connect(l1, address, "11".repeat(32)).close();
        Rollup.builder(OneMember.node(home, genesis), address, l1).start().close();
        assertTrue(follower.readBridge().isPresent());
      }
      assertFails(IOException.class, "closed", follower::readBridge);
    }
    assertFails(
        IllegalArgumentException.class,
        "L1Contracts.connection()",
        () -> L1Contracts.connect(new L1Connection() {}));
  }

  @Test
  void refusesANodeThatWouldLockTheFunds(@TempDir Path home) {
    Genesis genesis = OneMember.genesis(home);
    Ethereum.Builder ethereum = Ethereum.builder(UNUSED).bridge(OneMember.BOB);
    Class<IllegalStateException> bad = IllegalStateException.class;
    assertFails(
        bad,
        "Settlement.Builder.members",
        OneMember.node(home, genesis).with(ethereum.build()).with(Settlement.builder().build())
            ::start);
    Members members = Members.create();
    Settlement rooted = Settlement.builder().members(members).root(_ -> Optional.empty()).build();
    assertFails(
        bad,
        "the default root",
        OneMember.node(home, genesis).with(members).with(rooted).with(ethereum.build())::start);
    Node.Builder plain =
        Node.builder(NodeHome.of(home))
            .genesis(genesis)
            .transport(run -> MemoryNetwork.create().endpoint(run.id()))
            .application(_ -> fail("the node must not start"));
    assertFails(bad, "could not pay out", plain.with(ethereum.build())::start);
  }

  @Test
  @SuppressWarnings("NullAway") // As from an environment variable that is not set.
  void namesWhatIsMissing() {
    Class<IllegalArgumentException> bad = IllegalArgumentException.class;
    Ethereum.Builder builder = Ethereum.builder(UNUSED);
    assertFails(bad, "provider", () -> Ethereum.builder((List<URI>) null));
    assertFails(bad, "provider", () -> Ethereum.builder(Collections.singletonList(null)));
    assertFails(bad, "the bridge", () -> builder.bridge(null));
    assertFails(bad, "the stake table", () -> builder.stakeTable(null));
    assertFails(bad, "payer", () -> builder.payer(null));
    assertFails(IllegalStateException.class, "set a bridge", builder::build);
    assertFails(
        IllegalStateException.class, "needs a bridge", builder.stakeTable(OneMember.BOB)::build);
  }

  @Test
  void anotherSignatureSchemeIsRefusedByName(@TempDir Path home) {
    Secp256k1Key key = Secp256k1Key.generate();
    Genesis genesis = Genesis.of(Committee.ofEqualStake(List.of(key.publicKey())));
    L1Follower follower = L1Follower.builder(OneMember.BOB, UNUSED.getFirst()).build();
    Map.of(
            "settlement",
            Settlement.builder().build(),
            "a stake table",
            StakedMembers.builder(OneMember.BOB, UNUSED.getFirst(), Members.create(), follower)
                .build())
        .forEach((name, extension) ->
            assertFails(
                RuntimeException.class,
                name + " supports only Ed25519",
                OneMember.node(home.resolve(name), genesis)
                        .crypto(Secp256k1.suite(key))
                        .with(extension)
                    ::start));
    assertFails(
        IllegalArgumentException.class,
        "only Ed25519",
        () -> RollupClient.builder(genesis, UNUSED));
  }
}
