package io.hotshot4j.state.internal.app;

import static io.hotshot4j.state.internal.app.Driver.mentions;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.l1.Withdrawal;
import io.hotshot4j.state.internal.exec.L1ProgressTable;
import io.hotshot4j.state.internal.exec.MemberUpgradeOrSkipConsent;
import io.hotshot4j.state.machine.StateView;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Messages that the operators fail. */
class FailedMessagesTest {
  private final L1Chain chain = new L1Chain(L1Chain.GENESIS);
  private final Driver node = chain.follower(0);
  private final L1EntrySelector l1 = node.application.l1();

  private void deposit(String... scripts) {
    for (String script : scripts) {
      chain.inbox.send(
          index -> new L1Message(index, Script.address(7), 0, 10 + index, Bytes.ofUtf8(script)));
    }
  }

  private void consent(long index, int... members) {
    node.next(node.declarations(MemberUpgradeOrSkipConsent.ofSkip(index), members));
    node.next();
  }

  private void switchRules() {
    node.application.switches().approve(3);
    node.next(node.declarations(MemberUpgradeOrSkipConsent.ofRules(3), 0, 1, 2));
    node.next();
    node.millis += 30_000;
  }

  private List<Long> refunds() {
    return node.application
        .decided()
        .read(it -> it.withdrawals(Script.address(7), 0).map(Withdrawal::gwei).toList());
  }

  @Test
  void aStuckNetworkSwitchesAndRefundsEachBadMessageOfABatchOnce() {
    deposit("add a 1", "assert", "add a 1", "overflow", "add a 1");
    consent(1, 0, 1, 2);
    mentions(l1.problem(), "approveRules(3) and then failL1Message(1)");
    switchRules();
    consent(1, 0, 1, 9);
    mentions(l1.problem(), "failL1Message(1)");
    consent(1, 3);
    mentions(l1.problem(), "calls failL1Message(3)");
    consent(3, 1, 2, 3);
    assertEquals(Optional.empty(), l1.problem());
    deposit("add a 1");
    consent(3, 0);
    assertEquals(4, node.get("a"));
    assertEquals(List.of(11L, 13L), refunds());
    assertEquals(10 + 12 + 14 + 15, node.application.decided().read(StateView::bridgedGwei));
    assertEquals(List.of(), L1ProgressTable.skips(node.application.decided().version().trie()));
  }

  @Test
  void onlyACertifiedMessageGetsConsentAndItsHandlerDoesNotRun() {
    switchRules();
    Committee members = chain.genesis.committee();
    mentions(
        assertThrows(IllegalStateException.class, () -> l1.consentToFail(0, members)),
        "no messages");
    deposit("add a 1");
    mentions(
        assertThrows(IllegalStateException.class, () -> l1.consentToFail(1, members)), "0 to 0");
    l1.consentToFail(0, members);
    consent(16, 0, 1, 2);
    mentions(l1.problem(), "has consented", "failL1Message(0)");
    assertEquals(List.of(), L1ProgressTable.skips(node.application.decided().version().trie()));
    consent(0, 0, 1, 2);
    assertEquals(List.of(10L), refunds());
    assertEquals(0, node.machine.executions.get());
    l1.consentToFail(0, members);
    assertEquals(List.of(), l1.openConsents());
    assertEquals(Optional.empty(), l1.problem());
  }
}
