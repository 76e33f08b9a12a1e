package io.hotshot4j.state.internal.exec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotshot4j.api.types.Bytes;
import io.hotshot4j.api.types.Committee;
import io.hotshot4j.api.types.Hash;
import io.hotshot4j.api.types.Transaction;
import io.hotshot4j.l1.L1Batch;
import io.hotshot4j.l1.L1Block;
import io.hotshot4j.l1.L1Message;
import io.hotshot4j.state.internal.app.Driver;
import io.hotshot4j.state.internal.app.Script;
import io.hotshot4j.state.machine.BlockInfo;
import io.hotshot4j.state.machine.Outcome;
import io.hotshot4j.state.machine.StateMachine;
import io.hotshot4j.state.machine.StateView;
import io.hotshot4j.state.machine.Store;
import io.hotshot4j.state.machine.WorkLimits;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What state rules version 3 refuses and version 2 only counts. */
class RefusalsTest {
  private static final Bytes BRIDGE = Script.address(0xbb);
  private static final Committee OTHERS =
      Committee.ofEqualStake(List.of(Driver.signer(0).publicKey()));

  private static final class Machine implements StateMachine<Object> {
    @Override
    public Outcome<Object> execute(Store state, Transaction call, BlockInfo block) {
      switch (call.utf8()) {
        case "name" -> state.nameCommittee(OTHERS);
        case "approve" -> state.approveCommittee(OTHERS);
        case "stay" -> state.nameCommittee(block.committee());
        default -> state.withdraw(Bytes.ofHex(call.utf8()), 1);
      }
      return Outcome.done(true);
    }

    @Override
    public void onL1Message(Store state, L1Message message, BlockInfo block) {
      state.charge(Long.parseLong(message.data().utf8()));
    }

    @Override
    public WorkLimits workLimits(int version) {
      return WorkLimits.DEFAULT.withPerMessage(100);
    }
  }

  private final Chain second = new Chain(Chain.SECOND, new Machine());
  private final Chain third = new Chain(Chain.THIRD, new Machine());

  private static SpeculativeState<Object> calls(Chain chain, String... calls) {
    var deposit = new L1Message(0, Script.address(1), 0, 10, Bytes.ofUtf8("0"));
    var batch = new L1Batch(BRIDGE, new L1Block(1, Hash.ZERO, 0), 0, List.of(deposit));
    BlockExecutor<Object> run = chain.begin(() -> false);
    assertEquals(
        Optional.empty(), run.deliver(chain.inbox.signed(batch, chain.genesis.committee())));
    run.add(chain.signed(0, 0, Chain.EXPIRY, calls), _ -> false);
    return run.finish();
  }

  private static String statuses(SpeculativeState<Object> block) {
    return block.executed().getFirst().results().stream()
        .map(CallResult::status)
        .toList()
        .toString();
  }

  @Test
  void withdrawalsToTheBridge() {
    // Tests written for release 4 withdraw to low addresses.
    String[] to = {BRIDGE.toHex(), "%040x".formatted(1), "ff".repeat(20)};
    assertEquals("[THREW, DONE, DONE]", statuses(calls(third, to)));
    assertEquals(8, BridgeLedger.of(calls(third, to).trie()).held());
    assertEquals(7, BridgeLedger.of(calls(second, to).trie()).held());
    assertEquals(Map.of(OperationRefusedByRules3.RECIPIENT, 1), calls(second, to).tolerated());
  }

  @Test
  void committeesThatMembersOverrides() {
    String[] all = {"name", "approve", "stay"};
    assertEquals("[DONE, DONE, DONE]", statuses(calls(third, all)));
    second.hasMembers = true;
    third.hasMembers = true;
    assertEquals("[THREW, THREW, DONE]", statuses(calls(third, all)));
    assertEquals("[DONE, DONE, DONE]", statuses(calls(second, all)));
    assertEquals(Map.of(OperationRefusedByRules3.COMMITTEE, 2), calls(second, all).tolerated());
  }

  @Test
  void messagesAboveTheirOwnLimit() {
    for (Chain chain : List.of(second, third)) {
      chain.deposit(Script.address(1), 1, "90");
      chain.deposit(Script.address(1), 2, "91");
    }
    assertEquals(Map.of(OperationRefusedByRules3.MESSAGE_WORK, 1), second.block().tolerated());
    assertEquals(Map.of(), third.block().tolerated());
    assertEquals(3, second.read(StateView::bridgedGwei));
    assertEquals(1, third.read(StateView::bridgedGwei));
    assertThrows(IllegalArgumentException.class, () -> WorkLimits.DEFAULT.withPerMessage(0));
  }

  @Test
  void everyRequestLeavesAnEntryThatRelease4DoesNotCompute() {
    assertEquals(
        second.block(second.request()).trie().size() + 1,
        third.block(third.request()).trie().size());
  }
}
