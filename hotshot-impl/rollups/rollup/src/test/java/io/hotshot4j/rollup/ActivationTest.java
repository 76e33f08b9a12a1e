package io.hotshot4j.rollup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Epoch;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Member;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.crypto.Ed25519;
import io.hotshot4j.crypto.KeyPair;
import io.hotshot4j.ethereum.internal.http.JsonRpc;
import io.hotshot4j.ethereum.internal.l1.L1Client;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.FakeL1;
import io.hotshot4j.harness.FakeL1Provider;
import io.hotshot4j.harness.VirtualTime;
import io.hotshot4j.node.NodeHome;
import io.hotshot4j.node.members.Change;
import io.hotshot4j.node.members.ChangeException;
import io.hotshot4j.node.members.Members;
import io.hotshot4j.node.members.Seat;
import io.hotshot4j.settlement.Settlement;
import io.hotshot4j.settlement.internal.l1.BridgeCreation;
import io.hotshot4j.settlement.internal.l1.BridgeKind;
import io.hotshot4j.state.StateBuilder;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.support.internal.genesis.GenesisL1;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Which contracts a member follows, and a wallet trusts. */
class ActivationTest {
  private static final String SECRET = "%064x".formatted(1);
  private static final String OTHER_L1 = "chain id 1, but the genesis is for chain id 31337";

  private Path home;
  private Genesis genesis;

  @BeforeEach
  void createNetwork(@TempDir Path directory) {
    home = directory;
    genesis = OneMember.genesis(home);
  }

  private static void assertFails(Class<? extends Exception> type, String text, Executable call) {
    String message = String.valueOf(assertThrows(type, call).getMessage());
    assertTrue(message.contains(text), message);
    assertFalse(message.contains(FakeL1Provider.SECRET), message);
  }

  private static void awaitRefusal(Rollup<?> rollup, String text) {
    Eventually.until(text, () -> rollup.problem().orElse("").contains(text), rollup::problem);
    assertFalse(rollup.problem().orElse("").contains(FakeL1Provider.SECRET));
    rollup.state().execute(OneMember.OTHER).join();
    assertEquals(Optional.empty(), rollup.state().l1Status().position());
  }

  private static L1Wallet wallet(FakeBridge bridge) {
    return L1Wallet.connect(bridge.url(), bridge.address.toString(), SECRET);
  }

  @Test
  @Tag("slow")
  void startsWithoutAProviderAndBeginsWhenItReturns() throws Exception {
    try (FakeBridge bridge = new FakeBridge(FakeBridge.genuine(genesis));
        L1Wallet wallet = wallet(bridge)) {
      bridge.behave(FakeL1Provider.Behavior.DEAD);
      try (Rollup<Long> rollup = OneMember.rollup(home, genesis, bridge).start()) {
        awaitRefusal(rollup, "127.0.0.1");
        assertEquals(
            RequestException.Reason.UNAVAILABLE,
            assertThrows(RequestException.class, () -> rollup.claims(OneMember.BOB, 0)).reason());
        Eventually.until("ready", () -> rollup.state().readiness().isReady());
        bridge.behave(FakeL1Provider.Behavior.CORRECT);
        OneMember.awaitDelivered(rollup, 1);
        Eventually.until("following", () -> bridge.calls.contains("newest()"), rollup::problem);
        wallet.verify(genesis);
      }
    }
  }

  @Test
  void refusesALightClientWithOtherMembers() throws Exception {
    BridgeCreation backDoor =
        new BridgeCreation(
            BridgeKind.state(FakeBridge.CHAIN_ID),
            genesis.hash(),
            Epoch.FIRST,
            Hash.ZERO,
            1,
            FakeBridge.WINDOW);
    try (FakeBridge bridge = new FakeBridge(backDoor);
        L1Wallet wallet = wallet(bridge);
        Rollup<Long> rollup = OneMember.rollup(home, genesis, bridge).payer(SECRET).start()) {
      awaitRefusal(rollup, "use a bridge from Rollup.deployment");
      assertFalse(bridge.calls.contains("newest()"), "the payer has called the light client");
      assertFails(
          IOException.class, "the light client of the bridge", () -> wallet.verify(genesis));
    }
  }

  @Test
  @Tag("slow")
  void refusesTheBridgeOfAnEvmChain() throws Exception {
    Hash committee = FakeBridge.genuine(genesis).committee();
    try (FakeBridge bridge =
        new FakeBridge(
            new BridgeCreation(
                BridgeKind.EVM, genesis.hash(), Epoch.FIRST, committee, 1, FakeBridge.WINDOW))) {
      assertForged(bridge);
    }
  }

  @Test
  @Tag("slow")
  void refusesTheBridgeOfAnotherL1() throws Exception {
    genesis = GenesisL1.unnamed(genesis);
    try (FakeBridge bridge = new FakeBridge(FakeBridge.genuine(genesis))) {
      bridge.chainId = 1;
      assertForged(bridge);
    }
  }

  @Test
  void neitherDeploysNorStartsOnAnotherL1ThanTheGenesisNames() throws Exception {
    try (FakeBridge bridge = genuineOnMainNetwork()) {
      assertFails(
          IOException.class,
          OTHER_L1,
          () -> Rollup.deployment(genesis).withoutExit().deploy(bridge.url(), SECRET));
      assertFails(HotShotException.class, OTHER_L1, OneMember.rollup(home, genesis, bridge)::start);
      assertEquals(List.of(), bridge.calls);
      assertEquals(List.of(), bridge.sent);
    }
  }

  @Test
  @Tag("slow")
  void neverUsesAnotherL1WhoseProviderWasDownAtTheStart() throws Exception {
    try (FakeBridge bridge = genuineOnMainNetwork()) {
      bridge.behave(FakeL1Provider.Behavior.DEAD);
      try (Rollup<Long> rollup = OneMember.rollup(home, genesis, bridge).payer(SECRET).start()) {
        bridge.behave(FakeL1Provider.Behavior.CORRECT);
        awaitRefusal(rollup, OTHER_L1);
        assertEquals(List.of(), bridge.calls);
      }
    }
  }

  /** Returns the contracts that anybody could create for the genesis on the L1 with chain id 1. */
  private FakeBridge genuineOnMainNetwork() throws IOException {
    FakeBridge bridge =
        new FakeBridge(
            BridgeKind.state(1).startingWith(Membership.of(genesis), 1, FakeBridge.WINDOW));
    bridge.chainId = 1;
    return bridge;
  }

  private void assertForged(FakeBridge bridge) {
    String forged = "is not a StateBridge";
    assertFails(HotShotException.class, forged, OneMember.rollup(home, genesis, bridge)::start);
    try (L1Wallet wallet = wallet(bridge)) {
      assertFails(IOException.class, forged, () -> wallet.deposit(1, Bytes.ofUtf8("alice")));
    }
    // The failed start has released the home, and a late answer is checked too.
    bridge.behave(FakeL1Provider.Behavior.DEAD);
    try (Rollup<Long> rollup = OneMember.rollup(home, genesis, bridge).start()) {
      bridge.behave(FakeL1Provider.Behavior.CORRECT);
      awaitRefusal(rollup, forged);
    }
  }

  @Test
  void refusesTheBridgeOfAnotherNetwork() throws Exception {
    try (FakeBridge bridge = new FakeBridge(FakeBridge.genuine(OneMember.genesis(home)))) {
      assertFails(
          HotShotException.class,
          "belongs to the genesis",
          OneMember.rollup(home, genesis, bridge)::start);
    }
  }

  @Test
  void refusesAPlainInbox() {
    try (FakeL1 l1 = new FakeL1()) {
      l1.deploy(genesis.hash().toString(), 1);
      var rollup = Rollup.builder(OneMember.node(home, genesis), FakeL1.INBOX, l1.provider().url());
      assertFails(HotShotException.class, "is not a bridge", rollup::start);
    }
  }

  @Test
  void refusesABridgeThatAnotherChainOfItsGenesisHasOpened() throws Exception {
    try (FakeBridge bridge = new FakeBridge(FakeBridge.genuine(genesis))) {
      bridge.isOpen = true;
      try (Rollup<Long> rollup = OneMember.rollup(home, genesis, bridge).start()) {
        awaitRefusal(rollup, "started again from its genesis");
      }
    }
  }

  @Test
  @Tag("slow")
  void followsTheBridgeOfAnEarlierEpochOnlyIfThatIsTrusted() throws Exception {
    KeyPair key = NodeHome.of(home).key();
    try (FakeBridge bridge = new FakeBridge(FakeBridge.genuine(genesis))) {
      bridge.behave(FakeL1Provider.Behavior.DEAD);
      try (Rollup<Long> rollup = OneMember.rollup(home, genesis, bridge).start()) {
        Members members = rollup.members();
        Member richer = new Member(key.publicKey(), 2);
        Change change = members.propose(Duration.ofHours(1), next -> next.stake(richer));
        assertTrue(members.submit(change.approvedBy(Ed25519.signer(key))));
        Eventually.until("epoch 2", () -> members.roster(new Epoch(2)).isPresent());
        bridge.behave(FakeL1Provider.Behavior.CORRECT);
        awaitRefusal(rollup, "with Rollup.Builder.trustedEpoch(new Epoch(1))");
      }
      try (Rollup<Long> rollup =
          OneMember.rollup(home, genesis, bridge).trustedEpoch(Epoch.FIRST).start()) {
        OneMember.awaitDelivered(rollup, 1);
      }
    }
  }

  @Test
  void anIntervalAboveTheWindowGivesAWarning() throws Exception {
    PrintStream before = System.err;
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
    try (FakeBridge bridge = new FakeBridge(FakeBridge.genuine(genesis));
        Rollup<Long> rollup =
            OneMember.rollup(home, genesis, bridge).interval(Duration.ofDays(1)).start()) {
      String warning = "86400 s, exceeds the bridge's window of 43200 s";
      Eventually.until(warning, () -> log.toString(StandardCharsets.UTF_8).contains(warning));
      assertEquals(Optional.empty(), rollup.problem());
    } finally {
      System.setErr(before);
    }
  }

  @Test
  void everyMemberNeedsAnAddress() throws Exception {
    Seat without = Seat.of(new Member(Ed25519.insecureKeyPair(1).publicKey(), 1));
    assertFails(
        IllegalArgumentException.class,
        "Seat.of(KeyPair)",
        () -> Rollup.genesis(List.of(without), (_, _, _) -> Outcome.done(0), 1));
    try (FakeBridge bridge = new FakeBridge(FakeBridge.genuine(genesis));
        Rollup<Long> rollup = OneMember.rollup(home, genesis, bridge).start()) {
      assertFails(
          ChangeException.class,
          "needs an Ethereum address",
          () -> rollup.members().propose(Duration.ofHours(1), next -> next.add(without)));
    }
  }

  @Test
  void refusesBadArgumentsWithoutARequest() throws Exception {
    try (FakeBridge bridge = new FakeBridge(FakeBridge.genuine(genesis));
        L1Wallet wallet = wallet(bridge)) {
      Class<IllegalArgumentException> bad = IllegalArgumentException.class;
      Duration window = FakeBridge.WINDOW;
      assertFails(bad, "at least 1 gwei", () -> wallet.deposit(0, Bytes.ofUtf8("alice")));
      assertFails(bad, "1 to 4,096 bytes", () -> wallet.deposit(1, Bytes.EMPTY));
      assertFails(bad, "1 to 4,096 bytes", () -> wallet.deposit(1, Bytes.wrap(new byte[4097])));
      assertFails(
          bad,
          "step",
          () ->
              Rollup.deployment(genesis)
                  .withoutExit()
                  .step(0)
                  .window(window)
                  .deploy(bridge.url(), SECRET));
      assertFails(
          bad,
          "window",
          () ->
              Rollup.deployment(genesis)
                  .withoutExit()
                  .step(1)
                  .window(Duration.ZERO)
                  .deploy(bridge.url(), SECRET));
      for (StateBuilder<Long> node :
          List.of(
              OneMember.node(home, genesis).with(Members.create()),
              OneMember.node(home, genesis).with(Settlement.builder().build()),
              OneMember.node(home, genesis).followL1(OneMember.BOB, bridge.url()))) {
        var twice = Rollup.builder(node, bridge.address.toString(), bridge.url());
        assertFails(IllegalStateException.class, "a Rollup adds its own", twice::start);
      }
      assertEquals(List.of(), bridge.calls);
      assertFails(
          IOException.class,
          "deployment proxy",
          () -> Rollup.deployment(genesis).withoutExit().deploy(bridge.url(), SECRET));
    }
  }

  @Test
  @Tag("slow")
  void aRepeatedDepositIsTheSameTransaction() throws Exception {
    try (FakeBridge bridge = new FakeBridge(FakeBridge.genuine(genesis));
        L1Wallet wallet = walletInVirtualTime(bridge)) {
      bridge.takesTransactions = true;
      for (int i = 0; i < 2; i++) {
        assertFails(
            IOException.class,
            "nonce 0 and the hash 0x",
            () -> wallet.deposit(5, Bytes.ofUtf8("alice")));
      }
      assertEquals(1, bridge.sent.stream().distinct().count());
    }
  }

  /** A wallet waits for minutes before it gives up. */
  private static L1Wallet walletInVirtualTime(FakeBridge bridge) {
    JsonRpc provider = new JsonRpc(bridge.url(), Duration.ofSeconds(20));
    L1Client l1 = new L1Client(List.of(provider), new VirtualTime(0));
    return L1Wallet.connect(l1, bridge.address.toString(), SECRET);
  }
}
