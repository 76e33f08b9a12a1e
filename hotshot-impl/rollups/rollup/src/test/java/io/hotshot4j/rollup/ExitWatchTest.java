package io.hotshot4j.rollup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotshot4j.api.HotShotException;
import io.hotshot4j.api.types.Genesis;
import io.hotshot4j.api.types.Membership;
import io.hotshot4j.harness.Eventually;
import io.hotshot4j.harness.FakeL1Provider.Behavior;
import io.hotshot4j.l1.internal.BridgeAnchor;
import io.hotshot4j.settlement.EthereumStatus.Cause;
import io.hotshot4j.settlement.internal.l1.BridgeKind;
import io.hotshot4j.settlement.types.ExitStatus;
import io.hotshot4j.state.Consistency;
import io.hotshot4j.state.request.RequestException;
import io.hotshot4j.state.typed.Account;
import io.hotshot4j.state.typed.Counters;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** A node's handling of its bridge's exit: the table, the warning, and the refusal of calls. */
class ExitWatchTest {
  private static final Counters<Account> CASH = OneMember.CASH;
  private static final Counters<Account> RENAMED = Counters.of("ether", Account.class);

  private final Path home;
  private final Genesis genesis;

  ExitWatchTest(@TempDir Path home) {
    this.home = home;
    genesis = OneMember.genesis(home);
  }

  private Rollup.Builder<Long> node(FakeBridge bridge) {
    return OneMember.rollup(home, genesis, bridge);
  }

  private static void assertFails(Class<? extends Exception> type, String text, Executable call) {
    String message = String.valueOf(assertThrows(type, call).getMessage());
    assertTrue(message.contains(text), message);
  }

  private static RequestException refusal(String text, CompletableFuture<?> call) {
    Throwable cause = assertThrows(CompletionException.class, call::join).getCause();
    RequestException refusal = assertInstanceOf(RequestException.class, cause);
    assertEquals(RequestException.Reason.UNAVAILABLE, refusal.reason());
    assertTrue(refusal.toString().contains(text), refusal::toString);
    return refusal;
  }

  /** Has the bridge become freezable in so many days, and waits until the node knows that. */
  private static void leave(int days, FakeBridge bridge, Rollup<?> node) {
    bridge.freezableAt =
        bridge.l1.finalized().timeSeconds() + Duration.ofDays(days).toSeconds() - 1;
    Eventually.until(
        days + " days",
        () -> node.status().exit().filter(it -> it.timeLeft().toDays() == days - 1).isPresent(),
        node::status);
  }

  @Test
  void aDeploymentMustChooseAnExit() {
    URI l1 = URI.create("http://127.0.0.1:1");
    Deployment bridge = Rollup.deployment(genesis);
    assertFails(IllegalStateException.class, "withoutExit", () -> bridge.deploy(l1, ""));
    for (Duration wrong : List.of(Duration.ofDays(14).minusSeconds(1), Duration.ofDays(181))) {
      assertFails(IllegalArgumentException.class, "14 to 180 days", () -> bridge.delay(wrong));
    }
    bridge.withoutExit().delay(Duration.ofDays(14));
    assertFails(IllegalStateException.class, "has no delay", () -> bridge.deploy(l1, ""));
  }

  @Test
  @Tag("slow")
  void aNodeStartsOnlyWithTheBridgesTableEvenIfL1IsUnreachable() throws IOException {
    try (FakeBridge bridge = new FakeBridge(FakeBridge.withExit(genesis))) {
      assertFails(HotShotException.class, "names no table", node(bridge)::start);
      String renamed = "pays the table 'cash', but this node names the table 'ether'";
      assertFails(HotShotException.class, renamed, node(bridge).balances(RENAMED)::start);

      bridge.behave(Behavior.DEAD);
      try (Rollup<Long> unchecked = node(bridge).balances(RENAMED).start()) {
        bridge.behave(Behavior.CORRECT);
        bridge.l1.finalizeAll();
        CompletableFuture<?> end = unchecked.state().ended().toCompletableFuture();
        Eventually.until("the node stops", end::isDone, unchecked::problem);
        assertFails(CompletionException.class, renamed, end::join);
      }

      try (Rollup<Long> node = node(bridge).balances(CASH).start()) {
        leave(14, bridge, node);
      }
      bridge.behave(Behavior.DEAD);
      assertFails(HotShotException.class, renamed, node(bridge).balances(RENAMED)::start);
    }
  }

  @Test
  @Tag("slow")
  void aTableFitsTheFirstVersionButNoBridgeThatWasDeployedWithoutAnExit() throws IOException {
    try (FakeBridge bridge = new FakeBridge(FakeBridge.genuine(genesis))) {
      assertFails(HotShotException.class, "without an exit", node(bridge).balances(CASH)::start);
    }
    BridgeKind first = BridgeKind.state(FakeBridge.CHAIN_ID).v1();
    try (FakeBridge bridge =
            new FakeBridge(first.startingWith(Membership.of(genesis), 1, FakeBridge.WINDOW));
        Rollup<Long> node = node(bridge).balances(CASH).start()) {
      bridge.l1.finalizeAll();
      OneMember.awaitDelivered(node, 1);
      Eventually.until("a check of the contracts", () -> bridge.calls.contains("withdrawals()"));
      assertEquals(Optional.empty(), node.status().exit());
      assertEquals(
          Long.MAX_VALUE, node.ethereum.find(BridgeAnchor.class).orElseThrow().finalizedHeight());
      assertFalse(bridge.calls.contains("delay()") || bridge.calls.contains("isFrozen()"));
    }
  }

  @Test
  @Tag("slow")
  void warnsThenRefusesCallsAndResumes() throws IOException {
    try (FakeBridge bridge = new FakeBridge(FakeBridge.withExit(genesis))) {
      bridge.anchorHeight = 1;
      bridge.l1.finalizeAll();
      try (Rollup<Long> node = node(bridge).balances(CASH).start()) {
        leave(8, bridge, node);
        Eventually.until(
            "the warning", () -> node.status().problems().containsKey(Cause.FREEZE_APPROACHING));
        node.state().execute(OneMember.OTHER).join();
        assertEquals(1, node.ethereum.find(BridgeAnchor.class).orElseThrow().finalizedHeight());

        leave(7, bridge, node);
        assertFalse(refusal("in 6 d 23 h", node.state().execute(OneMember.OTHER)).isInDoubt());
        refusal("takes no calls", node.state().execute(node.state().prepare(OneMember.OTHER)));
        node.state().read(Consistency.LINEARIZABLE, _ -> true).join();
        assertTrue(node.state().readiness().isReady());
      }

      bridge.behave(Behavior.DEAD);
      try (Rollup<Long> node = node(bridge).balances(CASH).start()) {
        refusal("takes no calls", node.state().execute(OneMember.OTHER));
        bridge.behave(Behavior.CORRECT);
        leave(14, bridge, node);
        node.state().execute(OneMember.OTHER).join();
        assertFalse(node.status().problems().containsKey(Cause.FREEZE_APPROACHING));

        bridge.isFrozen = true;
        Eventually.until(
            "only the freeze",
            () -> node.status().problems().keySet().equals(Set.of(Cause.BRIDGE_FROZEN)),
            node::status);
        assertEquals(
            Optional.of(new ExitStatus(Duration.ofDays(14), Duration.ZERO, true)),
            node.status().exit());
        refusal("has ended", node.state().execute(OneMember.OTHER));
      }
    }
  }
}
